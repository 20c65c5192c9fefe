using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Jobs;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl volume destroy</c>.</summary>
internal sealed class VolumeDestroyCommand : ClusterCommand
{
    private readonly Argument<string> _name = new("VOLUME") { Description = "Name of the volume." };

    private readonly Option<bool> _yes = new("--yes") { Description = "Do not ask." };

    /// <summary>Creates the command.</summary>
    public VolumeDestroyCommand(CommandEnvironment environment)
        : base("destroy", "Remove a volume and its data from both hosts, for good.", environment)
    {
        Add(_name);
        Add(_yes);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl volume destroy data", "Asks first. No other command removes the data of a volume."),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(5);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var name = session.Value(_name);
        var destruction = VolumeDestruction.Of(await StorageCalls.ReadAsync(session, cancellation), name);
        var pool = destruction.Pool;
        pool.RequireWhole();
        var users = destruction.Resources.Where(resource => resource != name).ToList();
        var question = $"All data of {name} on {string.Join(" and ", pool.Nodes)} will be lost"
            + (users.Count > 0 ? $", and {string.Join(", ", users)} will be deleted" : "")
            + ". Type its name to confirm: ";
        if (!session.Value(_yes) && !Confirmation.Confirms(session, question, name, _yes.Name))
        {
            throw new CommandFailure(ExitCodes.Refused, "That is not its name; nothing was changed.");
        }

        var spec = new JobSpec { DestroyVolume = new DestroyVolumeJob { Volume = name } };
        var job = await new JobClient(session).RunAsync(spec, cancellation);
        session.Print(job.Destroyed, [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is destroyed."));
        return ExitCodes.Ok;
    }
}
