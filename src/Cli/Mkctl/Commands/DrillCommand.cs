using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Drills;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl drill</c>: whether a failover would work now; with <c>--real</c> it is tried.</summary>
internal sealed class DrillCommand : ClusterCommand
{
    private readonly Option<string?> _real = new("--real")
    {
        Description = "Fence this host for real, and measure the outage. Run it on another host.",
        HelpName = "NODE",
    };

    private readonly Option<string?> _probe = new("--probe")
    {
        Description = "With --real: also measure the outage as a client of http://, https:// or tcp://HOST:PORT.",
        HelpName = "URL",
    };

    private readonly Option<bool> _force =
        new("--force") { Description = "With --real: also where the drill says that it would fail." };

    private readonly Option<bool> _yes = new("--yes",
        "-y")
    { Description = "With --real: do not ask; needed where there is no terminal." };

    /// <summary>Creates the command.</summary>
    public DrillCommand(CommandEnvironment environment)
        : base(
            "drill", "Check whether the cluster would survive the loss of each host, without touching a service.",
            environment)
    {
        Add(_real);
        Add(_probe);
        Add(_force);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl drill", "Exit code 0: no obstacle; 10: warnings, or not known; 11: would fail."),
        ("mkctl drill -o json | jq .findings", "For scripts; the exit code is then 0 whenever there is an answer."),
        ("mkctl drill --real vapp1 --probe http://10.1.4.152/", "Cuts the power of vapp1, and measures what a client sees."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(30);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_real) is { } node)
        {
            return await RunRealAsync(session, node, cancellation);
        }

        if (session.Value(_probe) is not null || session.Value(_force) || session.Value(_yes))
        {
            throw CommandFailure.Usage("--real", null, "missing: --probe, --force and --yes are for a real drill");
        }

        var report = await DrillCalls.RunAsync(session, cancellation);
        session.Print(
            report, report.Findings.Select(finding => $"{finding.About.Kind}/{finding.About.Name}").Distinct(),
            () => DrillView.Write(session, report));
        return !session.IsForPeople || report.Findings.Count == 0 ? ExitCodes.Ok
            : report.Verdict() == DrillVerdict.Fails ? ExitCodes.Critical
            : ExitCodes.Warnings;
    }

    private async Task<int> RunRealAsync(CommandSession session, string node, CancellationToken cancellation)
    {
        using var probe = session.Value(_probe) is { } url
            ? new ClientProbe(ClientProbe.Parse(url), session.Terminal.Time)
            : null;
        var loss = await CheckAsync(session, node, cancellation);
        var interrupted = loss.Moves.Count == 0
            ? string.Empty
            : $", which interrupts {StatusView.Repetition.Names([.. loss.Moves.Select(move => move.Resource)])}";
        if (!session.Value(_yes) && !Confirmation.Confirms(
            session, $"{node} loses its power or storage at once{interrupted}. Type its name to do it: ", node,
            "--yes"))
        {
            session.Remark("Nothing was done.");
            return ExitCodes.Failed;
        }

        if (probe is not null && await probe.AskAsync(cancellation) is { } silence)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"--probe: '{session.Value(_probe)}': {silence}; nothing was done.",
                "Name a service that answers now.");
        }

        var report = await RealDrill.RunAsync(session, loss, probe, cancellation);
        session.Print(report, [$"Node/{node}"], () => DrillView.Write(session, report, probe is not null));
        session.Remark("A host that fails unannounced may take heartbeatTimeout and an election longer.");
        session.Remark($"Power {node} on, unless its level has powerOn; it joins by itself.");
        return report.Survived ? ExitCodes.Ok : ExitCodes.Failed;
    }

    /// <summary>Returns what the loss of the node is expected to lead to.</summary>
    /// <exception cref="CommandFailure">It could not be measured from here, or would fail.</exception>
    private async Task<DrillLoss> CheckAsync(CommandSession session, string node, CancellationToken cancellation)
    {
        await session.AvoidAsync(node, cancellation);
        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        if (DrillCalls.NodeOf(status, node).Witness)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{node} is a witness, which is never fenced; nothing was done.",
                "Switch it off by hand.");
        }

        if (status.Node == node || await DrillCalls.OwnNodeAsync(session, status, cancellation) == node)
        {
            throw new CommandFailure(
                ExitCodes.Refused,
                $"This command or its server runs on {node}, and would go down with it; nothing was done.",
                "Run it on another host, against another node.");
        }

        var report = await DrillCalls.RunAsync(session, cancellation);
        var loss = report.Losses.FirstOrDefault(one => one.Node == node)
            ?? throw new CommandFailure(
                ExitCodes.Refused, $"{node} is not online; nothing was done.", "See 'mkctl status'.");
        var findings = WarningLines.Few(report.Findings.Where(finding => finding.Losses.Count == 0
            || finding.Losses.Contains(node)).Select(finding => finding.Message));
        if (loss.Verdict == DrillVerdict.Fails && !session.Value(_force))
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"The cluster would not survive the loss of {node}; nothing was done.",
                "Fix what is named above and repeat, or add --force.", findings);
        }

        WarningLines.Warn(session, findings);
        return loss;
    }
}
