using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl volume grow</c>.</summary>
internal sealed class VolumeGrowCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("VOLUME") { Description = "Name of the volume." };

    private readonly Argument<string> _size = new("SIZE") { Description = "The new size, such as 40G." };

    /// <summary>Creates the command.</summary>
    public VolumeGrowCommand(CommandEnvironment environment)
        : base("grow", "Enlarge a volume while it is in use, with its file system or guest disk.", environment)
    {
        Add(_name);
        Add(_size);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl volume grow data 40G", "A volume cannot shrink again."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var recipe = new V1.GrownVolumeRecipe { Name = session.Value(_name), Size = session.Value(_size) };
        return await RecipeCalls.ExpandAsync(session, new() { GrownVolume = recipe }, _ => _size.Name, cancellation);
    }

    /// <inheritdoc/>
    protected override async Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation)
    {
        var status = await session.ReadStatusAsync("Reading", cancellation);
        if (Storage.CopiesOf(status, session.Value(_name)).Exists(copy => copy.IsInUse))
        {
            return await base.PursueAsync(session, changed, cancellation);
        }

        session.Remark($"{session.Value(_name)} is not in use, and grows when it is next used.");
        return null;
    }
}
