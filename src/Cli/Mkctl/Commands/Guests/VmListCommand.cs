using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm list</c>.</summary>
internal sealed class VmListCommand : ClusterCommand
{
    /// <summary>Creates the command.</summary>
    public VmListCommand(CommandEnvironment environment)
        : base("list", "List the guests with their hosts, states, addresses and last good backups.", environment)
    {
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm list", "A guest's address is best known if it runs qemu-guest-agent."),
    ];

    /// <summary>Asks the core for the guests.</summary>
    public static Task<ListGuestsResponse> ListAsync(CommandSession session, CancellationToken cancellation) =>
        session.ReadAsync(
            "Reading", (via, options) => new GuestService.GuestServiceClient(via).ListGuestsAsync(new(), options),
            cancellation);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var list = await ListAsync(session, cancellation);
        var table = new TextTable("GUEST", "HOST", "STATE", "ADDRESS", "LAST GOOD BACKUP");
        foreach (var guest in list.Guests)
        {
            var state = guest is { State: RunState.Stopped, Disabled: true } ? "disabled" : $"{guest.State}";
            table.Add(
                guest.Name, guest.Node is [_, ..] node ? node : "-", state.ToLowerInvariant(),
                string.Join(',', guest.Addresses.DefaultIfEmpty("-")),
                guest.LastBackup is { } time ? $"{time.ToDateTime():s}Z" : "-");
        }

        session.Print(
            list, list.Guests.Select(guest => $"Resource/{guest.Name}"),
            () => table.Write(session.Out, session.Style, session.TableWidth));
        return ExitCodes.Ok;
    }
}
