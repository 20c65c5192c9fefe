using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Output;
using Microkernel.Model;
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
        var table = new TextTable("GUEST", "HOST", "STATE", "ADDRESS", "LAST GOOD BACKUP", "RESTORE PROVEN");
        foreach (var guest in list.Guests)
        {
            var backup = guest.Follows.Length > 0 ? guest.CopyTime : guest.LastBackup;
            var proof = guest.LastProvenRestore is { } day ? $"{day.ToDateTime():yyyy-MM-dd}" : "-";
            table.Add(
                guest.Name, guest.Node is [_, ..] node ? node : "-", StateOf(guest, session.Terminal.Time.GetUtcNow()),
                string.Join(',', guest.Addresses.DefaultIfEmpty("-")),
                backup is null ? "-" : $"{backup.ToDateTime():s}Z",
                guest.RestoreTest is { Failure: [_, ..] } failed ? $"{proof} (job {failed.Id} failed)" : proof);
        }

        session.Print(
            list, list.Guests.Select(guest => $"Resource/{guest.Name}"),
            () => table.Write(session.Out, session.Style, session.TableWidth));
        return ExitCodes.Ok;
    }

    private static string StateOf(Guest guest, DateTimeOffset now) => guest switch
    {
        { CopyTime: { } copied } => $"standby, {AgeOf(now - copied.ToDateTimeOffset())} old",
        { State: RunState.Stopped, Disabled: true } => "disabled",
        _ => $"{guest.State}".ToLowerInvariant(),
    };

    private static string AgeOf(TimeSpan age) =>
        DurationText.Format(TimeSpan.FromMinutes(Math.Max(1, Math.Ceiling(age.TotalMinutes))));
}
