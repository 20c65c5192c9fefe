using System.CommandLine;
using System.Text.RegularExpressions;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary><c>mkctl create container</c>: an image or a Compose file, with an address and a volume.</summary>
internal sealed partial class CreateContainerCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of the group. Its resources are NAME-ip and NAME-app.",
    };

    private readonly Argument<string> _address = new("ADDRESS")
    {
        Description = "Address that clients use, such as 10.1.4.150/24.",
    };

    private readonly Option<string?> _image = Text("--image", "IMAGE", "The image, which each host must have.");

    private readonly Option<string?> _compose =
        Text("--compose", "FILE", "A Compose file instead, which Docker runs. Every viewer can read it.");

    private readonly Option<string?> _engine =
        Text("--engine", "ENGINE", "podman or docker. Default: the one that has the image.");

    private readonly Option<string?> _volume = Text(
        "--volume", "VOLUME",
        "POOL:SIZE for a new volume, or an existing volume or Filesystem. The data is in its directory NAME.");

    private readonly Option<string?> _data = Text("--data", "PATH", "Where the container of an image sees that data.");

    private readonly Option<string[]> _ports = new("--publish")
    {
        Description = "Publish a port at the address, such as 80:8080. Default: the container uses the host's network.",
        HelpName = "PORTS",
    };

    private readonly Option<string[]> _runOptions = new("--run-option")
    {
        Description = "A further option for the engine, as in --run-option=--memory=2g. Repeat it for more.",
        HelpName = "OPTION",
    };

    private readonly Option<string?> _environment = Text(
        "--env-file", "FILE", "The container's environment, or the Compose file's variables. It becomes a Secret.");

    private readonly Option<string?> _check =
        Text("--check", "CHECK", "Count it as down while this fails: a URL, a TCP port, or a shell command.");

    private readonly Option<bool> _disabled = new("--disabled")
    {
        Description = "Do not start it before 'mkctl enable', so that you can copy its data to the volume.",
    };

    /// <summary>Creates the command.</summary>
    public CreateContainerCommand(CommandEnvironment environment)
        : base("container", "Run an image or a Compose file with an address and a volume.", environment)
    {
        Add(_name);
        Add(_address);
        Option[] options = [_image, _compose, _engine, _volume, _data, _ports, _runOptions, _environment, _check];
        Array.ForEach(options, Add);
        Add(_disabled);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create container wiki 10.1.4.5 --image wiki:1 --volume data --data /data",
            "One container, with its data on an existing volume."),
        ("mkctl create container shop 10.1.4.6 --compose shop.yaml --volume fast:20G",
            "The file's relative paths, such as ./db, are on the volume."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        if (session.Value(_image) is null == session.Value(_compose) is null)
        {
            throw CommandFailure.Usage(_image.Name, null, "give either --image or --compose");
        }

        var recipe = new ContainerRecipe
        {
            Name = session.Value(_name),
            Address = session.Value(_address),
            Engine = session.Value(_engine) ?? "",
            Volume = session.Value(_volume) ?? "",
            Data = session.Value(_data) ?? "",
            Ports = { session.Value(_ports) ?? [] },
            RunOptions = { session.Value(_runOptions) ?? [] },
            Disabled = session.Value(_disabled),
            Environment = await ReadAsync(session, _environment, cancellation) ?? "",
        };
        session.IfGiven(_image, image => recipe.Image = image);
        session.IfGiven(_check, check => recipe.Check = OperationOptions.WithTarget(new(), check));
        if (await ReadAsync(session, _compose, cancellation) is { } compose)
        {
            recipe.Compose = compose;
            RequireNothingBeside(session.Value(_compose)!, recipe);
        }

        return await RecipeCalls.ExpandAsync(session, new() { Container = recipe }, OptionOf, cancellation);
    }

    /// <inheritdoc/>
    protected override Task<GoalTracker?> PursueAsync(
        CommandSession session, IReadOnlyList<V1.Object> changed, CancellationToken cancellation) =>
        session.Value(_disabled)
            ? Task.FromResult<GoalTracker?>(null)
            : base.PursueAsync(session, changed, cancellation);

    /// <summary>An installation that has run here would start again without its settings and its data.</summary>
    private static void RequireNothingBeside(string path, ContainerRecipe recipe)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        var beside = RelativePath().Matches(recipe.Compose).Select(match => match.Value)
            .Concat(recipe.Environment.Length == 0 ? [".env"] : []).Distinct()
            .Where(name => Path.Exists(Path.Combine(folder, name))).ToList();
        if (beside.Count > 0 && !recipe.Disabled)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{path} uses {string.Join(", ", beside)}, which the cluster would not have.",
                $"Add --disabled, copy that to the directory on the volume, and run 'mkctl enable {recipe.Name}'.");
        }
    }

    [GeneratedRegex(@"(?<![\w./])\.(/[\w.+/-]+|(?=/?:/))")]
    private static partial Regex RelativePath();

    private static Option<string?> Text(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };

    private static async Task<string?> ReadAsync(
        CommandSession session, Option<string?> option, CancellationToken cancellation)
    {
        if (session.Value(option) is not { } path)
        {
            return null;
        }

        var file = await LocalFile.ReadAsync(session.Terminal.In, path, cancellation, option.Name);
        using var reader = new StreamReader(new MemoryStream(file.Content));
        return (await reader.ReadToEndAsync(cancellation)).ReplaceLineEndings("\n");
    }

    private string OptionOf(string field) => field switch
    {
        "name" => _name.Name,
        "address" => _address.Name,
        "pool" or "size" or "directory" => _volume.Name,
        "ports" => _ports.Name,
        "run_options" => _runOptions.Name,
        _ => $"--{field}",
    };
}
