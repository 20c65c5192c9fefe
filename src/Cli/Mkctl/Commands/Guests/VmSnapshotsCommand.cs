using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm snapshots</c>.</summary>
internal sealed class VmSnapshotsCommand : ClusterCommand
{
    private readonly Argument<string?> _name = new("GUEST")
    {
        Description = "Name of a guest. Default: all.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    /// <summary>Creates the command.</summary>
    public VmSnapshotsCommand(CommandEnvironment environment)
        : base("snapshots", "List the snapshots of guests.", environment)
    {
        Add(_name);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm snapshots web", "'mkctl volume list' shows the sizes of their volumes."),
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var guests = (await VmListCommand.ListAsync(session, cancellation)).Guests
            .Where(guest => name is null || guest.Name == name).ToList();
        if (name is not null && guests is [])
        {
            throw new CommandFailure(ExitCodes.NotFound, $"There is no guest named '{name}'.", "See 'mkctl vm list'.");
        }

        var rows =
            from guest in guests
            from one in guest.Snapshots
            let time = $"{one.Time?.ToDateTime():s}Z"
            select new object?[] { guest.Name, one.Name, time, string.Join(',', one.Volumes) };
        return Listing.Print(session, ["guest", "snapshot", "time", "volumes"], [.. rows]);
    }
}
