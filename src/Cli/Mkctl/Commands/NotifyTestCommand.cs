using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Commands;

/// <summary>
/// <c>mkctl notify test</c>: has nodes send a test message, since any of them may be the one that is left.
/// </summary>
internal sealed class NotifyTestCommand : ClusterCommand
{
    private readonly Argument<string[]> _alerts = new("ALERT")
    {
        Description = "Alerts to try. Default: all.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<string?> _node = new("--node")
    {
        Description = "Only from this node. Default: from every online node.",
        HelpName = "NODE",
    };

    /// <summary>Creates the command.</summary>
    public NotifyTestCommand(CommandEnvironment environment)
        : base(
            "test", "Send a test message to each Alert from each node, and show what the receivers answer.",
            environment)
    {
        Add(_alerts);
        Add(_node);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl notify test", "Exit code 0 only if every message was delivered."),
        ("mkctl notify test mail --node vapp2", "One message."),
        ("mkctl explain alert", "How an Alert is declared."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(1);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var alerts = await AlertsAsync(session, cancellation);
        var nodes = await NodesAsync(session, cancellation);
        var all = new TestAlertResponse();
        foreach (var alert in alerts)
        {
            all.Tests.Add(await Progress.ShowAsync(
                session, $"Sending to {alert}",
                Task.WhenAll(nodes.Select(node => TestAsync(session, alert, node, cancellation)))));
        }

        session.Print(all, alerts.Select(alert => $"Alert/{alert}"), () => Show(session, all));
        var failed = all.Tests.Count(test => test.Failure.Length > 0);
        return failed == 0 ? ExitCodes.Ok : throw new CommandFailure(
            ExitCodes.Failed, $"{failed} of {all.Tests.Count} test messages were not delivered.",
            "Fix the receiver, or the Alert by 'mkctl edit alert NAME', then repeat.");
    }

    private async Task<string[]> AlertsAsync(CommandSession session, CancellationToken cancellation)
    {
        string[] declared = [.. (await DeclaredObjects.ListAsync(session, null, cancellation))
            .Where(o => o.Alert is not null).Select(o => o.Name())];
        if (declared.Length == 0)
        {
            throw new CommandFailure(
                ExitCodes.NotFound, "No Alert is declared: nobody is notified.",
                "Apply one; 'mkctl explain alert' lists its fields.");
        }

        var named = session.OptionalValue(_alerts) ?? [];
        return named.Except(declared).FirstOrDefault() is { } unknown
            ? throw new CommandFailure(
                ExitCodes.NotFound, $"No Alert is named '{unknown}'; nothing was sent.",
                $"There are: {string.Join(", ", declared)}.")
            : named.Length > 0 ? named : declared;
    }

    private async Task<string[]> NodesAsync(CommandSession session, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Asking for the nodes", cancellation);
        if (session.Value(_node) is not { } named)
        {
            return [.. status.Nodes.Where(node => node.Name == status.Node
                || (status.Quorate && node.IsPresent()))
                .Select(node => node.Name)];
        }

        return status.Nodes.Any(node => node.Name == named) ? [named] : throw new CommandFailure(
            ExitCodes.NotFound, $"No Node is named '{named}'; nothing was sent.",
            $"There are: {string.Join(", ", status.Nodes.Select(node => node.Name))}.");
    }

    private static async Task<AlertTest> TestAsync(
        CommandSession session, string alert, string node, CancellationToken cancellation)
    {
        try
        {
            var answer = await session.Cluster.CallAsync(
                (invoker, options) => new NodeDriverService.NodeDriverServiceClient(invoker)
                    .TestAlertAsync(new TestAlertRequest { Alert = alert, Node = node }, options),
                cancellation);
            return answer.Tests[0];
        }
        catch (CommandFailure e)
        {
            return new AlertTest { Alert = alert, Node = node, Failure = e.Message };
        }
    }

    private static void Show(CommandSession session, TestAlertResponse all)
    {
        var table = new TextTable(["ALERT", "FROM", "RESULT"]);
        foreach (var test in all.Tests)
        {
            table.Add(test.Alert, test.Node, test.Failure.Length > 0
                ? new Cell("FAILED", Tone.Bad)
                : new Cell("sent", Tone.Good));
            table.AddNote(test.Failure + test.Answer);
        }

        table.Write(session.Out, session.Style, session.TableWidth);
    }
}
