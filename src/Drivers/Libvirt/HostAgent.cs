using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Drivers.Libvirt.Migration;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Stands for a host on which guests can run. It neither starts nor stops libvirt.</summary>
internal sealed class HostAgent(
    GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, StoppedGuests stopped, GuestCheck check)
    : IResourceAgent
{
    private const string Uuid = "libvirt-host-uuid";

    /// <summary>Read once: a monitor that failed to read it would stop all guests.</summary>
    private long? _memoryMiB;

    public string Name => LibvirtCatalogue.Host.Name;

    public bool ChecksItself => true;

    /// <summary>libvirt takes the UUID from the firmware, and refuses to migrate "to the same host". Pure.</summary>
    public static ResourceProblem? SharedUuid(string? uuid, string node, IEnumerable<NodeFacts> nodes) =>
        uuid is not null && nodes.Any(one => one.Name != node && one.Attributes.GetValueOrDefault(Uuid) == uuid)
            ? new(
                "MK-GUEST-HOST-UUID", $"Several hosts have the UUID {uuid}, so libvirt refuses to migrate guests.",
                "Set host_uuid_source = \"machine-id\" in libvirtd.conf or virtqemud.conf, and restart that daemon.")
            : null;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(LibvirtCatalogue.Host);

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<ParameterProblem>>(
        [
            .. from given in parameters.Values
               where AgentSize.ParseMiB(given.Value) is null
               select new ParameterProblem
               {
                   Parameter = given.Key,
                   Message = $"got \"{given.Value}\", expected {AgentSize.Expected}",
               },
        ]);

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var mark = files.MarkOf(operation.Resource);
        switch (operation.Action)
        {
            case ResourceAction.Monitor when !File.Exists(mark):
                return new(Outcome.NotRunning, ResourceState.Stopped);
            case ResourceAction.Stop:
                if (File.Exists(mark))
                {
                    File.Delete(mark);
                }

                return new(Outcome.Ok, ResourceState.Stopped)
                {
                    Attributes = [ResourceProblem.Attribute(operation.Resource, null), new() { Name = Uuid }],
                };
            case ResourceAction.Start:
                await hypervisor.VirshAsync(cancellationToken, "version");
                files.Write(mark, []);
                break;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == IncomingMigration.Command:
                // Nothing changes on this host until the source connects.
                var receive = new IncomingMigration(files, volumes, hypervisor, TimeProvider.System)
                    .Expect(operation.Meta);
                var memory = MemoryChannel.Accept(operation.Meta);
                var offer = TunnelOffer.Make(
                    operation, Connections.Count(memory), streams => receive(Connections.Of(streams, memory)));
                return memory is null ? offer : offer with
                {
                    Reason = $"{MemoryChannel.Name} {offer.Reason}",
                    Results = new Dictionary<string, string>(offer.Results) { [MemoryChannel.Name] = "true" },
                };
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-backup":
                var backup = await stopped.RequestAsync(
                    operation.Meta.GetValueOrDefault("guest", ""), operation.Meta.GetValueOrDefault("directory"),
                    cancellationToken);
                return CommandAnswer.Of(ResourceState.Started, "backup", backup);
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-export":
                var export = operation.Meta.GetValueOrDefault("id", "");
                await stopped.ExportAsync(operation.Meta.GetValueOrDefault("guest", ""), export, cancellationToken);
                return CommandAnswer.Of(ResourceState.Started, "export", export);
            default:
                break;
        }

        _memoryMiB ??= await hypervisor.MemoryMiBAsync(cancellationToken);
        var totalMiB = _memoryMiB.Value;
        var reserved = new ParameterReader(operation.Parameters, operation.Node).Text("reserved-memory");
        var freeMiB = Math.Max(0, totalMiB - (AgentSize.ParseMiB(reserved) ?? (totalMiB / 8)));
        var uuid = check.Hardware.HostUuid;
        return new(Outcome.Ok, ResourceState.Started)
        {
            Attributes =
            [
                new() { Name = $"capacity:{LibvirtCatalogue.Memory}", Value = $"{freeMiB}" },
                new() { Name = Uuid, Value = uuid ?? "" },
                ResourceProblem.Attribute(
                    operation.Resource, LeftOriginal() ?? SharedUuid(uuid, operation.Node, operation.Nodes)),
            ],
        };
    }

    /// <summary>An adopted guest is recognized by the name of its first volume, wherever it runs.</summary>
    private ResourceProblem? LeftOriginal() =>
        hypervisor.OwnGuests.FirstOrDefault(name => volumes.Exists($"{name}-disk0")) is not { } guest ? null : new(
            "MK-GUEST-STATE", $"libvirt has its own {guest}, which it could start next to the cluster's.",
            $"On that host: virsh undefine {guest}")
        { IsCritical = true };
}
