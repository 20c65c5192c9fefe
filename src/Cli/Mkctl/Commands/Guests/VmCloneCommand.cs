using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm clone</c>.</summary>
internal sealed class VmCloneCommand : GuestJobCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "Name of the copy." };

    private readonly NetworkOptions _network = new();

    /// <summary>Creates the command.</summary>
    public VmCloneCommand(CommandEnvironment environment)
        : base("clone", "Copy a guest, which keeps running, and start the copy.", environment)
    {
        Add(Guest);
        Add(_name);
        _network.AddTo(this);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm clone web web-test", "The copy has no network card, so it can run beside web."),
        ("mkctl vm clone web web2 --bridge br0 --address 10.1.4.21/24", "cloud-init sets the copy up again."),
    ];

    /// <inheritdoc/>
    protected override JobSpec SpecOf(CommandSession session) => new()
    {
        CloneGuest = new()
        {
            Guest = session.Value(Guest),
            Name = session.Value(_name),
            Bridges = { _network.Bridges(session) },
            Network = _network.Read(session),
        },
    };

    /// <inheritdoc/>
    protected override string OutcomeOf(JobSpec spec) =>
        $"{spec.CloneGuest.Name} runs as a copy of {spec.CloneGuest.Guest}.";
}
