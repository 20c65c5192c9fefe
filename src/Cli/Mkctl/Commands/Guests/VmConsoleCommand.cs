using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Rpc;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm console</c>.</summary>
internal sealed class VmConsoleCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    /// <summary>Creates the command.</summary>
    public VmConsoleCommand(CommandEnvironment environment)
        : base("console", "Connect to a guest's serial console. Only administrators may.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm console web", "Press Ctrl+] to leave."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var guest = storage.Find("guest", GuestObjects.Agent, session.Value(_name));
        var name = guest.Name();
        var node = StorageCalls.NodeOf(storage, name);
        using var tunnel = new Tunnel();
        var request = new InstructResourceRequest { Node = node, Resource = name, Command = "admin-console" };
        request.Arguments["fingerprint"] = tunnel.Fingerprint;
        var answer = await StorageCalls.InstructAsync(session, request, cancellation);
        var offer = TunnelAddress.From(answer.Results, answer.Reason);
        var hosts = storage.Status.Nodes.First(one => one.Name == node).Addresses
            .Select(address => new Uri($"https://{address}").IdnHost).Union(offer.Hosts);
        try
        {
            await using var line = await tunnel.ConnectAsync(hosts, offer.Port, offer.Fingerprint, cancellation);
            session.Remark($"Connected to {name} on {node}. Press Ctrl+] to leave.");
            await SerialTerminal.RunAsync(line, cancellation);
            return ExitCodes.Ok;
        }
        catch (IOException e)
        {
            throw new CommandFailure(
                ExitCodes.Unreachable, $"The console of {name} on {node}: {e.Message}",
                $"Allow that port, or run the command on {node}.");
        }
    }
}
