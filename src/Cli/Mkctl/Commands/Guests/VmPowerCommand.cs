using System.CommandLine;
using Google.Protobuf;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm power-off</c> and <c>mkctl vm reset</c>.</summary>
internal sealed class VmPowerCommand : ClusterCommand
{
    private const string PowerOffName = "power-off";

    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };
    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };
    private readonly string _remark;

    private VmPowerCommand(string name, string description, string remark, CommandEnvironment environment)
        : base(name, description, environment)
    {
        _remark = remark;
        Add(_name);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples => [($"mkctl vm {Name} web", _remark)];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(1);

    public static VmPowerCommand PowerOff(CommandEnvironment environment) => new(
        PowerOffName, "Cut a guest's power at once. It stays off until it is enabled.",
        "For a clean shutdown, use 'mkctl disable web'.", environment);

    public static VmPowerCommand Reset(CommandEnvironment environment) => new(
        "reset", "Press the reset button of a KVM guest.", "For a clean shutdown first, use 'mkctl restart web'.",
        environment);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var question = $"{name} will lose what it has not written to its disks. Type its name to confirm: ";
        await FindAsync(session, name, cancellation);
        if (!session.Value(_yes) && !Confirmation.Confirms(session, question, name, _yes.Name))
        {
            throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
        }

        // It may have moved during the question.
        var guest = await FindAsync(session, name, cancellation);
        IMessage answer = Name == PowerOffName
            ? await session.CallAsync(
                $"Powering {name} off",
                (via, options) => new GuestService.GuestServiceClient(via)
                    .PowerOffGuestAsync(new() { Node = guest.Node, Guest = guest.Domain }, options),
                cancellation)
            : await session.CallAsync(
                $"Resetting {name}",
                (via, options) => new GuestService.GuestServiceClient(via)
                    .ResetGuestAsync(new() { Node = guest.Node, Guest = guest.Domain }, options),
                cancellation);
        var done = Name == PowerOffName ? $"off. To start it: mkctl enable {name}" : "reset.";
        session.Print(answer, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is {done}"));
        return ExitCodes.Ok;
    }

    private static async Task<Guest> FindAsync(CommandSession session, string name, CancellationToken cancellation) =>
        (await VmListCommand.ListAsync(session, cancellation)).Guests.FirstOrDefault(one => one.Name == name) switch
        {
            null => throw new CommandFailure(
                ExitCodes.NotFound, $"There is no guest named '{name}'.", "See 'mkctl vm list'."),
            { Node: "" } => throw new CommandFailure(
                ExitCodes.Refused, $"{name} is not running.", $"See 'mkctl why {name}'."),
            var guest => guest,
        };
}
