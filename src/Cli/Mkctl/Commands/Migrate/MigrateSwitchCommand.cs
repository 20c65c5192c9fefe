using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Migration;
using Microkernel.Cli.Output;

namespace Microkernel.Cli.Commands.Migrate;

/// <summary><c>mkctl migrate take-over|roll-back</c>: changes who manages the resources.</summary>
internal sealed class MigrateSwitchCommand : ClusterCommand
{
    private readonly Option<bool> _accept = new("--accept-differences")
    {
        Description =
            "Continue even if the new manager would move a resource, does not know one, or would not survive the "
            + "loss of a host.",
    };

    private readonly Option<bool> _dryRun =
        new("--dry-run") { Description = "List the steps that are left, and change nothing." };

    private readonly Option<bool> _yes = new("--yes",
        "-y")
    { Description = "Do not ask for confirmation. Required without a terminal." };

    private readonly bool _takesOver;

    /// <summary>Creates <c>take-over</c> or <c>roll-back</c>.</summary>
    public MigrateSwitchCommand(bool takesOver, CommandEnvironment environment)
        : base(
            takesOver ? "take-over" : "roll-back",
            takesOver
                ? "Put Pacemaker into maintenance, adopt its running resources, and then stop and disable it. Also "
                + "resumes an interrupted take-over."
                : "Start Pacemaker and hand the running resources back to it. Also undoes an interrupted take-over.",
            environment)
    {
        _takesOver = takesOver;
        Add(_accept);
        Add(_dryRun);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ($"mkctl migrate {Name} --dry-run", "Shows what it would do."),
        ($"mkctl migrate {Name}", "Resources keep running, but are not recovered during the switch."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var cutOver = await CutOver.OpenAsync(session, cancellation);
        if (cutOver.Step == MigrationStep.None)
        {
            throw new CommandFailure(
                ExitCodes.Refused, "No cut-over has begun.",
                "Begin with 'mkctl migrate check' and 'mkctl migrate shadow'.");
        }

        var isDone = cutOver.Step == (_takesOver ? MigrationStep.TakenOver : MigrationStep.Shadow);
        var obstacles = isDone ? [] : _takesOver ? cutOver.ObstaclesForward : cutOver.ObstaclesBack;
        if (session.Value(_dryRun))
        {
            var steps = isDone ? [] : _takesOver ? cutOver.StepsForward : cutOver.StepsBack;
            MigrationView.Print(
                session, await cutOver.DescribeAsync(cancellation), obstacles.Count > 0 ? obstacles : null, steps);
            return MigrationView.ExitCodeOf(obstacles);
        }

        try
        {
            Judge(session, obstacles);
            if (!isDone && !await SwitchAsync(session, cutOver, cancellation))
            {
                session.Remark("Nothing was done.");
                return ExitCodes.Failed;
            }
        }
        catch (CommandFailure e)
        {
            throw cutOver.WithSituation(e);
        }
        catch (OperationCanceledException)
        {
            session.Remark(
                "Interrupted. 'mkctl migrate status' shows who manages; the same command again continues.",
                Tone.Warning);
            throw;
        }

        MigrationView.Print(session, await cutOver.DescribeAsync(cancellation));
        return ExitCodes.Ok;
    }

    private async Task<bool> SwitchAsync(CommandSession session, CutOver cutOver, CancellationToken cancellation)
    {
        var (from, to) = _takesOver ? (Differences.Theirs, Differences.Ours) : (Differences.Ours, Differences.Theirs);
        if (!session.Value(_yes) && !Confirmation.Confirms(
            session, $"{to} takes the resources from {from}; meanwhile none is recovered. Begin? [y/N] ", "y", "--yes"))
        {
            return false;
        }

        await cutOver.ClaimAsync(cancellation);
        if (!_takesOver)
        {
            await cutOver.RollBackAsync(findings => Judge(session, findings), cancellation);
            return true;
        }

        if (cutOver.Step == MigrationStep.Shadow)
        {
            Judge(session, await cutOver.Shadowing.CompareAsync(cancellation));
        }

        await cutOver.TakeOverAsync(findings => Judge(session, findings), cancellation);
        return true;
    }

    /// <exception cref="CommandFailure">There is an obstacle, or a difference that is not accepted.</exception>
    private void Judge(CommandSession session, IReadOnlyList<MigrationFinding> findings)
    {
        var code = MigrationView.ExitCodeOf(findings);
        var lines = findings.Where(finding => finding.Weight != FindingWeight.Warning)
            .OrderBy(finding => finding.Weight)
            .Select(finding =>
                $"{finding.Word}: {finding.Message}{(finding.Remedy.Length > 0 ? $". Next: {finding.Remedy}" : string.Empty)}")
            .ToList();
        if (code == ExitCodes.Refused || (code == ExitCodes.Different && !session.Value(_accept)))
        {
            throw new CommandFailure(
                code,
                code == ExitCodes.Refused
                    ? $"The {Name} cannot continue."
                    : $"The {Name} would change something; --accept-differences allows that.",
                details: lines);
        }

        lines.ForEach(line => session.Remark($"accepted {line}", Tone.Warning));
    }
}
