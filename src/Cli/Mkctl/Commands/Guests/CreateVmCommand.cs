using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Create;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Driver;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl create vm</c>.</summary>
internal sealed class CreateVmCommand : StorageChangeCommand
{
    private readonly Argument<string> _name = new("NAME")
    {
        Description = "Name of the guest. Its volumes are NAME-disk0 and so on.",
    };

    private readonly Option<string> _memory = new("--memory")
    {
        Description = "Its memory, such as 2G.",
        HelpName = "SIZE",
        Required = true,
    };

    private readonly Option<int?> _cpus = new("--cpus")
    {
        Description = "Number of virtual CPUs. Default: 1.",
        HelpName = "N",
    };

    private readonly Option<string?> _cpuModel = new("--cpu-model")
    {
        Description = "A CPU model of QEMU that both hosts support. Default: that of the host on which it boots.",
        HelpName = "MODEL",
    };

    private readonly Option<string[]> _disks = new("--disk")
    {
        Description = "A new volume, such as fast:20G. Repeat it for more; the guest boots from the first.",
        HelpName = "POOL:SIZE",
        Required = true,
    };

    private readonly Option<string?> _image = new("--image")
    {
        Description = "A raw or qcow2 image on one of the pool's hosts, which is copied to the first disk.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _iso = new("--iso")
    {
        Description = "A CD image to install from, at the same path on both hosts.",
        HelpName = "FILE",
    };

    private readonly Option<string[]> _bridges = new("--bridge")
    {
        Description = "A bridge of the hosts, on which the guest gets a network card. Repeat it for more.",
        HelpName = "BRIDGE",
    };

    private readonly Option<string?> _keys = new("--ssh-keys")
    {
        Description = "A local file of public keys for cloud-init.",
        HelpName = "FILE",
    };

    private readonly Option<string?> _userData = new("--user-data")
    {
        Description = "A local file of user data for cloud-init. It is stored as a Secret.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _emulate = new("--emulate")
    {
        Description = "Emulate the CPU, for hosts without KVM. This is slow.",
    };

    private readonly Option<bool> _reuse = ReuseOption();

    /// <summary>Creates the command.</summary>
    public CreateVmCommand(CommandEnvironment environment)
        : base("vm", "Make a KVM or Xen guest on replicated volumes, and start it.", environment)
    {
        Add(_name);
        Add(_memory);
        Add(_cpus);
        Add(_cpuModel);
        Add(_disks);
        Add(_image);
        Add(_iso);
        Add(_bridges);
        Add(_keys);
        Add(_userData);
        Add(_emulate);
        Add(_reuse);
        AddCommonOptions();
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl create vm web --memory 2G --disk fast:20G --image web.qcow2 --bridge br0",
            "Afterwards 'mkctl move web' migrates it live."),
    ];

    /// <inheritdoc/>
    protected override async Task<IReadOnlyList<V1.Object>> ChangeAsync(
        CommandSession session, CancellationToken cancellation)
    {
        var name = Storage.CheckName(session.Value(_name));
        var disks = session.Value(_disks)!.Select(text => Storage.ParseSpace(_disks.Name, text)).ToList();
        disks.ForEach(disk => disk["promoted-by"] = "guest");
        var volumes = disks.Select((_, index) => $"{name}-disk{index}").ToList();
        var objects = GuestObjects.Guest(name, await ParametersAsync(session, volumes, cancellation)).ToList();
        if (await ReadAsync(session, _userData, cancellation) is { } userData)
        {
            var secret = GuestObjects.SecretOf(name);
            objects.Add(SecretOption.Create(secret, new Dictionary<string, string> { ["user-data"] = userData }));
            objects[0].Resource.SecretParameters["user-data"] = new() { Secret = secret, Key = "user-data" };
        }

        var storage = await Storage.ReadAsync(session, cancellation);
        var nodes = GuestObjects.NodesOf(storage, disks.Select(disk => disk["pool"]));
        storage.RequireDriver("libvirt", nodes);
        objects.AddRange(GuestObjects.Hosts(storage.All, nodes));
        objects.AddRange(volumes.Zip(disks, StorageObjects.Volume).SelectMany(made => made));
        storage.RequireNew(objects, session.Value(_reuse));
        storage.RequireRoom(objects);

        var first = objects.First(o => o.Name() == volumes[0]);
        var files = new HostImages(session, storage.PoolNamed(Storage.PoolOf(first)));
        if (PathOf(session, _iso) is { } iso)
        {
            await files.RequireEverywhereAsync(iso, cancellation);
        }

        if (PathOf(session, _image) is { } image)
        {
            first.Resource.Parameters["image"] = image;
            first.Resource.Parameters["source"] = await files.FindAsync(image, Storage.SizeOf(first), cancellation);
        }

        return objects;
    }

    private static string? PathOf(CommandSession session, Option<string?> option) => session.Value(option) switch
    {
        null => null,
        "" => throw CommandFailure.Usage(option.Name, "", "the path of a file"),
        var path => Path.GetFullPath(path),
    };

    private static async Task<string?> ReadAsync(
        CommandSession session, Option<string?> option, CancellationToken cancellation)
    {
        try
        {
            return PathOf(session, option) is { } path ? await File.ReadAllTextAsync(path, cancellation) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw CommandFailure.Usage(option.Name, session.Value(option), $"a file that can be read: {e.Message}");
        }
    }

    private async Task<Dictionary<string, string>> ParametersAsync(
        CommandSession session, List<string> volumes, CancellationToken cancellation)
    {
        var memory = session.Value(_memory);
        if (AgentSize.ParseMiB(memory) is null)
        {
            throw CommandFailure.Usage(_memory.Name, memory, AgentSize.Expected);
        }

        if (session.Value(_cpus) is < 1 or > 255)
        {
            throw CommandFailure.Usage(_cpus.Name, $"{session.Value(_cpus)}", "1 to 255");
        }

        var keys = await ReadAsync(session, _keys, cancellation) ?? "";
        if (keys.Contains("PRIVATE KEY", StringComparison.Ordinal))
        {
            throw CommandFailure.Usage(_keys.Name, session.Value(_keys), "public keys, but this is a private key");
        }

        return new Dictionary<string, string>
        {
            ["memory"] = memory!,
            ["cpus"] = $"{session.Value(_cpus)}",
            ["cpu-model"] = session.Value(_cpuModel) ?? "",
            ["volumes"] = string.Join(',', volumes),
            ["bridges"] = string.Join(',', session.Value(_bridges) ?? []),
            ["iso"] = PathOf(session, _iso) ?? "",
            ["ssh-keys"] = keys.Trim(),
            ["accelerator"] = session.Value(_emulate) ? "tcg" : "",
        }.Where(pair => pair.Value.Length > 0).ToDictionary();
    }
}
