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
        Description = "Check it and show what the cluster would do; nothing is changed.",
    };

    private readonly Option<bool?> _overwrite = new("--overwrite")
    {
        Description =
            "Apply also objects that were changed or deleted since 'get' printed them. Default: only for what 'get all' printed.",
    };

    /// <summary>Creates the command.</summary>
    public ApplyCommand(CommandEnvironment environment)
        : base("apply", "Declare or replace the objects of manifests, all or none.", environment)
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
        ("mkctl apply -f web.yaml", "Makes or changes what the file declares."),
        ("mkctl apply -f site/ --dry-run", "Checks every manifest of a folder against the cluster."),
        ("mkctl apply -f site/ --prune -l source=git --wait", "Also deletes what has left the folder, and ends when all runs."),
        ("mkctl get group web -o yaml | sed s/Started/Stopped/ | mkctl apply -f -", "Reads, changes, applies."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var (manifests, pruned) = await _manifests.ReadAsync(session, session.Value(_overwrite), cancellation);
        var (objects, dryRun) = (manifests.Select(m => m.Object).ToList(), session.Value(_dryRun));
        var waits = _wait.IsGiven(session) && !dryRun;
        var answer = await ManifestApplier.ApplyAsync(session, manifests, dryRun, cancellation, pruned: pruned);
        await ManifestApplier.PrintAsync(session, objects, answer, dryRun, cancellation, warns: !waits);
        if (pruned.Count > 0 && !answer.Results.Any(result => result.Change == V1.ApplyResult.Types.Change.Deleted))
        {
            throw new CommandFailure(
                ExitCodes.Failed, "The core is of an earlier version: it took the manifests, and prunes nothing.",
                "Delete these with 'mkctl delete'.", [.. pruned.Select(o => o.Title())]);
        }

        if (waits)
        {
            var goal = new AppliedGoal(objects, pruned) { Undo = string.Empty };
            await new GoalTracker(session, goal) { Waits = true }.FinishAsync(cancellation);
        }

        return ExitCodes.Ok;
    }
}
