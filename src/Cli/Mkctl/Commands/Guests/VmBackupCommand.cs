using System.CommandLine;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;

namespace Microkernel.Cli.Commands.Guests;

/// <summary><c>mkctl vm backup</c>.</summary>
internal sealed class VmBackupCommand : ClusterCommand
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(1);

    /// <summary>How long the status may say nothing of the backup before it counts as lost.</summary>
    private static readonly TimeSpan ReportTimeout = TimeSpan.FromSeconds(30);

    private readonly Argument<string> _name = new("GUEST") { Description = "Name of the guest." };

    private readonly Option<string?> _to = new("--to")
    {
        Description = "An existing directory on the guest's host. Default: its parameter backup-directory.",
        HelpName = "DIRECTORY",
    };

    /// <summary>Creates the command.</summary>
    public VmBackupCommand(CommandEnvironment environment)
        : base("backup", "Back up a guest now. If you interrupt this, the backup continues.", environment)
    {
        Add(_name);
        Add(_to);
    }

    /// <inheritdoc/>
    public override IReadOnlyList<(string Line, string Remark)> Examples =>
    [
        ("mkctl vm backup web --to /backup", "For one every night: mkctl set web backup-directory=/backup"),
    ];

    /// <inheritdoc/>
    protected override TimeSpan DefaultTimeout => TimeSpan.FromMinutes(2);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(CommandSession session, CancellationToken cancellation)
    {
        var storage = await StorageCalls.ReadAsync(session, cancellation);
        var guest = storage.Find("guest", GuestObjects.Agent, session.Value(_name));
        var name = guest.Name();
        var request = RequestFor(guest, storage);
        var node = request.Node;
        if (LocalFiles.PathOf(session, _to) is { } directory)
        {
            request.Arguments["directory"] = directory;
        }

        var id = (await StorageCalls.InstructAsync(session, request, cancellation)).Reason;
        var path = id.Length > 0
            ? await WaitAsync(session, guest, node, id, cancellation)
            : throw new CommandFailure(
                ExitCodes.Refused, $"The libvirt driver of {node} cannot back up a stopped guest.", "Upgrade it.");
        session.Print(
            new Struct { Fields = { ["node"] = Value.ForString(node), ["path"] = Value.ForString(path) } },
            [$"Resource/{name}"], () => session.Out.WriteLine($"{name} is backed up to {path} on {node}."));
        return ExitCodes.Ok;
    }

    /// <summary>A stopped guest is backed up by the first host that has current copies of its volumes.</summary>
    private static InstructResourceRequest RequestFor(V1.Object guest, Storage storage)
    {
        var request = new InstructResourceRequest { Resource = guest.Name(), Command = "admin-backup" };
        if (storage.Status.Of([guest.Name()]).Any(one => one.Nodes.Count > 0))
        {
            return new(request) { Node = StorageCalls.NodeOf(storage, guest.Name()) };
        }

        var host = guest.Resource.Parameters.GetValueOrDefault("host", "libvirt");
        var node = storage.Status.Nodes.IntersectBy(storage.Status.Of([host]).SelectMany(one => one.Nodes), n => n.Name)
            .Where(one => GuestVolumes.Of(guest).All(name => one.Attributes.ContainsKey($"promotion:{name}")))
            .Select(one => one.Name).Order(StringComparer.Ordinal).FirstOrDefault()
            ?? throw new CommandFailure(
                ExitCodes.Refused, $"No host has current copies of the volumes of {guest.Name()}.",
                "They must run, although the guest does not: see 'mkctl volume list'.");
        return new(request) { Node = node, Resource = host, Arguments = { ["guest"] = guest.InstanceName() } };
    }

    private static async Task<string> WaitAsync(
        CommandSession session, V1.Object guest, string node, string id, CancellationToken cancellation)
    {
        var (time, doing) = (session.Terminal.Time, $"Backing up {guest.Name()}");
        using var progress = new Progress(session, doing);
        var begun = time.GetTimestamp();
        for (var heard = begun; time.GetElapsedTime(heard) < ReportTimeout;)
        {
            var host = (await WaitOption.TryStatusAsync(session, cancellation))?.Nodes.FirstOrDefault(IsHost);
            var report = host?.Attributes.GetValueOrDefault($"backup:{guest.InstanceName()}")?.Split(' ', 3);
            switch (report?[0] == id ? report : null)
            {
                case [_, "done", var path]:
                    return path;
                case [_, "failed", var reason]:
                    throw new CommandFailure(ExitCodes.Failed, $"{doing} failed: {reason}", "Fix that and repeat.");
                case [_, _, var percent] when time.GetElapsedTime(begun) > session.GivenTimeout:
                    throw WaitOption.TooLong(doing, session.GivenTimeout!.Value, $"{percent}% are copied", []);
                case [_, _, var percent]:
                    progress.Show($"{percent}%");
                    heard = time.GetTimestamp();
                    break;
                default:
                    break;
            }

            await Task.Delay(LookInterval, time, cancellation);
        }

        throw new CommandFailure(
            ExitCodes.Failed, $"{node} no longer reports the backup.", "See 'mkctl vm backups' for whether it ended.");

        bool IsHost(NodeStatus one) => one.Name == node && one.IsPresent();
    }
}
