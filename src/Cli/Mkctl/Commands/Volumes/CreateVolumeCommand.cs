using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Commands.Volumes;

/// <summary><c>mkctl create volume</c>.</summary>
internal sealed class CreateVolumeCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Its name; the device is /dev/microkernel/NAME.",
    };

    private readonly Argument<string> _space = new("POOL:SIZE")
    {
        Description = "Its pool and size, such as fast:20G.",
    };

    private readonly Option<string?> _directory = new("--directory")
    {
        Description = "Create an ext4 file system on it, and mount it here as the resource NAME-files.",
        HelpName = "DIR",
    };

    private readonly Option<bool> _reuse = ReuseOption();

    /// <summary>Creates the command.</summary>
    public CreateVolumeCommand(CommandEnvironment environment)
        : base("volume", "Make a replicated disk in a pool.", environment)
    {
        Add(_name);
        Add(_space);
        Add(_directory);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create volume data fast:20G --directory /srv/data", "A file system that fails over."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = Storage.CheckName(session.Value(_name));
        var parameters = Storage.ParseSpace(_space.Name, session.Value(_space));
        V1.Object[] users = [];
        if (session.Value(_directory) is { } directory)
        {
            parameters["file-system"] = "ext4";
            users = directory is ['/', _, ..]
                ? StorageObjects.Mount(name, directory)
                : throw CommandFailure.Usage(_directory.Name, directory, "an absolute path other than /");
        }

        V1.Object[] objects = [.. StorageObjects.Volume(name, parameters), .. users];
        var storage = await Storage.ReadAsync(session, cancellation);
        storage.RequireNew(objects, session.Value(_reuse));
        storage.RequireRoom(objects);
        return objects;
    }
}
