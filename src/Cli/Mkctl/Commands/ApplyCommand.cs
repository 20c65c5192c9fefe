using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Manifests;
using Microkernel.Model;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl apply</c>: makes or changes what is declared.</summary>
internal sealed class ApplyCommand : ClusterCommand
{
    private readonly ManifestOptions _manifests = new(isRequired: true);
    private readonly WaitOption _wait = new();

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Validate the change and show what the cluster would do, without changing anything.",
    };

    private readonly Option<bool?> _overwrite = new("--overwrite")
    {
        Description =
            "Apply objects even if they were changed or deleted after 'get' printed them. Default: only for the "
            + "output of 'get all'.",
    };

    /// <summary>Creates the command.</summary>
    public ApplyCommand(CommandEnvironment environment)
        : base("apply", "Create or replace the objects in manifests, in one transaction.", environment)
    {
        _manifests.AddTo(this);
        Add(_overwrite);
        _wait.AddTo(this);
        AddForce();
        Add(_dryRun);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl apply -f web.yaml", "Creates or updates the objects in the file."),
        ("mkctl apply -f site/ --dry-run", "Checks every manifest in a directory against the cluster."),
        ("mkctl apply -f site/ --prune -l source=git --wait",
            "Also deletes objects that were removed from the directory, and waits."),
        ("mkctl get group web -o yaml | sed s/Started/Stopped/ | mkctl apply -f -", "Reads, changes, applies."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (manifests, pruned, warnings) =
            await _manifests.ReadAsync(session, session.Value(_overwrite), cancellation);
        var (objects, dryRun) = (manifests.Select(m => m.Object).ToList(), session.Value(_dryRun));
        var waits = _wait.IsGiven(session) && !dryRun;
        var answer = await ManifestApplier.ApplyAsync(session, manifests, dryRun, cancellation, pruned: pruned);
        if (!session.IsForPeople)
        {
            answer.Warnings.Add(warnings);
            answer.FieldWarnings.Add(warnings.Select(warning => new V1.FieldWarning { Message = warning }));
        }

        await ManifestApplier.PrintAsync(session, objects, answer, dryRun, cancellation, warns: !waits);
        if (waits)
        {
            var goal = Goal.OfApplied([.. objects, .. pruned]);
            goal.TouchesAll &= answer.Revision > 0;
            await new GoalTracker(session, "Applying the manifests", goal) { Waits = true }
                .FinishAsync(answer.Revision, cancellation);
        }

        if (_wait.IsGiven(session))
        {
            RequireEnabled(answer);
        }

        return ExitCodes.Ok;
    }

    private static void RequireEnabled(V1.ApplyResponse answer)
    {
        if (answer.Results.Where(one => one.StaysDisabled).Select(one => one.Object.Name).ToList() is [_, ..] names)
        {
            throw new CommandFailure(
                ExitCodes.Failed, $"The manifests are accepted, but a command has disabled {string.Join(", ", names)}.",
                $"Run 'mkctl enable {string.Join(' ', names)}', or give targetRole a value in the manifest. "
                + "If its group or a member is disabled, the warning above names that.");
        }
    }
}
