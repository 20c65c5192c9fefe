using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm follow</c>.</summary>
internal sealed class VmFollowCommand : GuestJobCommand
{
    private readonly Argument<string> _backups = new("BACKUPS")
    {
        Description = "The path of the guest's backups, such as nas:office/web.",
    };

    private readonly Option<string?> _pool = new("--pool")
    {
        Description = "The pool for its volumes, which needs room for two copies. Required for a new guest.",
        HelpName = "POOL",
    };

    private readonly Option<string[]> _bridges = new("--bridge")
    {
        Description = "The bridge here for each of its network cards, in order. Default: the original's.",
        HelpName = "BRIDGE",
    };

    /// <summary>Creates the command.</summary>
    public VmFollowCommand(CommandEnvironment environment)
        : base("follow", "Keep a disabled copy of another cluster's guest, from its backups.", environment)
    {
        Add(_backups);
        Add(_pool);
        Add(_bridges);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm follow nas:office/web --pool fast", "Each newer backup is then copied by itself."),
    ];

    /// <inheritdoc/>
    protected override string GuestOf(CommandSession session) => Path.GetFileName(session.Value(_backups).TrimEnd('/'));

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) => new()
    {
        FollowGuest = new()
        {
            Guest = GuestOf(session),
            Backups = LocalFiles.PlaceOf(session.Value(_backups)),
            Pool = session.Value(_pool) ?? "",
            Bridges = { session.Value(_bridges) ?? [] },
        },
    };

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"{spec.FollowGuest.Guest} is a standby copy. If its original is lost: mkctl vm take-over";
}
