using System.Text.RegularExpressions;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>The recipe for a group of an address and a container or Compose project, run by the stock agents.</summary>
internal sealed partial class NewContainer(ContainerRecipe recipe, ContainerData? data)
{
    /// <summary>Without its file, the Compose agent kills the containers that are named after this folder.</summary>
    private string Folder => $"/etc/microkernel-container-{recipe.Name}";

    private string Address => $"{RecipeAddresses.OfService(recipe.Address).Address}";

    public static async Task<(List<Object> Objects, List<string> Notes)> ExpandAsync(
        ContainerRecipe recipe, IReadOnlyList<Object> all, IClusterReader cluster, CancellationToken ct)
    {
        if (!NameForm().IsMatch(recipe.Name))
        {
            throw Mistakes.Invalid("name", recipe.Name, "1 to 27 lower-case letters, digits and dashes");
        }

        var address = NewAddress.ReadAddress(recipe.Address);
        var status = await cluster.GetStatusAsync(ct);
        var data = ContainerData.Of(recipe, all, status);
        var made = new NewContainer(recipe, data);
        var (app, files) = recipe.HasCompose
            ? made.OfCompose()
            : (made.OfImage(await HostedImage.FindAsync(recipe, status, cluster, ct)), []);
        files.AddRange(made.EnvironmentFile());
        app.Files.Add(files.Where(one => one.File is not null).Select(one => one.Name()));
        app.Check = made.Check();
        string[] members = [$"{recipe.Name}-ip", $"{recipe.Name}-app"];
        var role = recipe.Disabled ? TargetRole.Stopped : TargetRole.Unspecified;
        var group = new GroupSpec { Members = { members }, TargetRole = role };
        List<Object> objects =
        [
            new() { Metadata = new() { Name = recipe.Name }, Group = group },
            new() { Metadata = new() { Name = members[0] }, Resource = address },
            new() { Metadata = new() { Name = members[1] }, Resource = app },
            .. files,
            .. data?.ObjectsFor(recipe.Name, all) ?? [],
        ];
        NewNames.Require(all, objects);
        return (objects, data is null ? [] : [$"The data of {recipe.Name} is in {data.Directory}."]);
    }

    private ResourceSpec OfImage(HostedImage image)
    {
        List<string> options = [.. recipe.Ports.Select(Published), .. recipe.RunOptions.Select(Checked)];
        if (recipe.Ports.Count == 0 && !options.Exists(one => one.StartsWith("--net", StringComparison.Ordinal)))
        {
            options.Insert(0, "--network=host");
        }

        var app = new ResourceSpec { Agent = $"ocf:heartbeat:{image.Engine}" };
        app.Parameters["image"] = recipe.Image;
        if (data is not null)
        {
            app.Parameters["mount_points"] = data.Directory;
            options.Add(ContainerData.IsPlainPath(recipe.Data)
                ? $"--volume={data.Directory}:{recipe.Data}"
                : throw Mistakes.Invalid("data", recipe.Data, "the path at which the container sees the volume"));
        }
        else if (recipe.Data.Length > 0)
        {
            throw Mistakes.Invalid("volume", null, "a volume for the data");
        }

        options.AddRange(recipe.Environment.Length > 0 ? [$"--env-file={Folder}/environment"] : []);
        image.RequireMounted(options);
        app.Parameters["run_opts"] = string.Join(' ', options);
        return app;
    }

    private (ResourceSpec App, List<Object> Files) OfCompose()
    {
        if (recipe is not { Engine: "" or "docker", Data: "", Ports: [], RunOptions: [] })
        {
            throw Mistakes.Invalid("compose", null, "Docker, and the ports, mounts and options in the file itself");
        }

        using var template = new StreamReader(typeof(NewContainer).Assembly.GetManifestResourceStream("compose.sh")!);
        var script = template.ReadToEnd().Replace("@PROJECT@", $"microkernel-{recipe.Name}")
            .Replace("@DIRECTORY@", data?.Directory ?? Folder);
        var app = new ResourceSpec
        {
            Agent = "ocf:heartbeat:docker-compose",
            Parameters = { ["dirpath"] = Folder, ["ymlfile"] = "compose.yaml", ["binpath"] = $"{Folder}/compose" },
            // The agent recommends seconds, but a project starts and stops its containers one after the other.
            Operations = { Limit(Operation.Start, 5), Limit(Operation.Stop, 5), Limit(Operation.Monitor, 1) },
        };
        return (app, [
            File("compose.yaml", "compose", new() { Text = recipe.Compose, OnChange = OnChange.Restart }),
            File("compose", "script", new() { Text = script, Mode = "0755" }),
        ]);
    }

    private static OperationSpec Limit(Operation operation, int minutes) =>
        new() { Operation = operation, Timeout = TimeSpan.FromMinutes(minutes).ToDuration() };

    private Object[] EnvironmentFile()
    {
        var secret = new SecretReference { Secret = $"{recipe.Name}-environment", Key = "content" };
        return recipe.Environment.Length == 0 ? [] :
        [
            StorageObjects.Secret(secret.Secret, secret.Key, recipe.Environment),
            File("environment", "environment", new() { Secret = secret, OnChange = OnChange.Restart }),
        ];
    }

    private Object File(string name, string suffix, FileSpec file) =>
        new() { Metadata = new() { Name = $"{recipe.Name}-{suffix}" }, File = new(file) { Path = $"{Folder}/{name}" } };

    /// <summary>A published port is open only at the address.</summary>
    private CheckSpec? Check() => recipe is { Ports.Count: > 0, Check: { HasCommand: false, Host: "" } }
        ? new(recipe.Check) { Host = Address }
        : recipe.Check;

    private string Published(string port) => PortForm().IsMatch(port)
        ? $"--publish={(Address.Contains(':') ? $"[{Address}]" : Address)}:{port}"
        : throw Mistakes.Invalid("ports", port, "PORT:CONTAINER_PORT, such as 80:8080");

    /// <summary>The agents split their options at blanks.</summary>
    private static string Checked(string option) =>
        option is not ['-', ..] || option.Any(sign => sign <= ' ')
            ? throw Mistakes.Invalid("run_options", option, "one option without blanks, such as --memory=2g")
        : option.Split('=')[0] is "--restart" or "--rm" or "--name"
            ? throw Mistakes.Invalid("run_options", option, "another: the cluster names, restarts and removes it")
        : option;

    [GeneratedRegex(@"^[a-z0-9][a-z0-9-]{0,26}\z")]
    private static partial Regex NameForm();

    [GeneratedRegex(@"^[0-9]{1,5}:[0-9]{1,5}(/(tcp|udp))?\z")]
    private static partial Regex PortForm();
}
