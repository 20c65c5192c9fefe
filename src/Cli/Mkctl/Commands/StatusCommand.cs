using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Cli.StatusView;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary><c>mkctl status</c>: the state of the cluster on one screen.</summary>
internal sealed class StatusCommand(CommandEnvironment environment)
    : WatchableCommand(
        "status", "Show the state of the cluster: quorum, problems, nodes, resources, rings.", environment)
{
    private const uint EventsShown = 8;

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl status", "Exit code 0: all is well; 10: warnings; 11: critical problems."),
        ("mkctl status --watch", "The same as a live screen, with the last events."),
        ("mkctl status -o wide", "Also every resource, every peer on every ring, every driver."),
        ("mkctl status -o json | jq .leader", "For scripts; the exit code is then 0 whenever there is an answer."),
        ("mkctl status -o nagios", "As a monitoring plugin: 0 OK, 1 WARNING, 2 CRITICAL, 3 UNKNOWN."),
        ("mkctl status --server node1:7400,node2:7400", "From another host: the first server that answers is used."),
    ];

    /// <inheritdoc/>
    protected override bool IsNagiosPlugin => true;

    /// <inheritdoc/>
    protected override async Task<int> ShowAsync(CommandSession session, CancellationToken cancellation)
    {
        if (session.Format == OutputFormat.Nagios)
        {
            return await CheckAsync(session, cancellation);
        }

        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        var events = session is { IsLive: true, IsForPeople: true } ? await LastEventsAsync(session, cancellation) : [];
        session.Print(status, Names(status), () => StatusScreen.Write(session, status, events));
        return session.IsForPeople ? ExitCode(status) : ExitCodes.Ok;
    }

    private static async Task<int> CheckAsync(CommandSession session, CancellationToken cancellation)
    {
        try
        {
            return NagiosReport.Write(
                session.Out, await session.ReadStatusAsync("Asking for the status", cancellation));
        }
        catch (CommandFailure e)
        {
            return NagiosReport.WriteUnknown(session.Out, e.Message);
        }
    }

    private static async Task<List<Event>> LastEventsAsync(CommandSession session, CancellationToken cancellation)
    {
        var events = new List<Event>();
        await session.Cluster.ReadAsync(
            (invoker, options) => new EventService.EventServiceClient(invoker).ListEvents(
                new ListEventsRequest { Limit = EventsShown }, options),
            answer => events.Add(answer.Event),
            cancellation);
        return events;
    }

    private static IEnumerable<string> Names(GetStatusResponse status) =>
        status.Nodes.Select(n => $"Node/{n.Name}")
            .Concat(status.Rings.Select(r => $"Ring/{r.Name}"))
            .Concat(status.Resources.Select(r => $"Resource/{r.Name}"))
            .Concat(status.FenceDevices.Select(d => $"FenceDevice/{d.Name}"));

    /// <summary>Returns the exit code that a status is shown to people with.</summary>
    public static int ExitCode(GetStatusResponse status) => status.EffectiveHealth().Severity switch
    {
        Severity.Info => ExitCodes.Ok,
        Severity.Warning => ExitCodes.Warnings,
        _ => ExitCodes.Critical,
    };
}
