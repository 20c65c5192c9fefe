using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Fencing;

/// <summary>What a check asks about: a node on one of its devices, or, with no node, the device alone. Pure.</summary>
internal sealed record CheckTarget(ClusterSnapshot Snapshot, string Node, FencingStep Step, string Level, uint Index)
{
    public string Device => Step.Device;

    /// <summary>Equal for the same step in two levels.</summary>
    public (string Node, FencingStep Step) Key => (Node, Step);

    public FenceDeviceSpec Spec => Snapshot.Find(Kind.FenceDevice, Device)?.FenceDevice ?? new();

    public DeviceAddress Address => DeviceAddress.Of(Snapshot, Node, Step);

    public TimeSpan Interval => EffectiveFenceDevice.Of(Spec).MonitorInterval;

    public long DeviceRevision => RevisionOf(Kind.FenceDevice, Device);

    /// <summary>The revision of the last change to the device, the level or one of their secrets.</summary>
    public long Revision => Spec.SecretParameters.Values.Concat(Step.SecretParameters.Values)
        .Select(value => RevisionOf(Kind.Secret, value.Secret))
        .Append(DeviceRevision).Append(RevisionOf(Kind.FencingLevel, Level)).Max();

    /// <summary>A node that has joined again may be another machine.</summary>
    public string? Incarnation => Snapshot.Members.GetValueOrDefault(Node)?.Incarnation;

    /// <summary>Whether the device must say "on". A running node can be cut off from its storage.</summary>
    public bool MustBeOn => IsOnline(Snapshot, Node) && !UnfencingPolicy.IsNeeded(Snapshot, Device);

    /// <exception cref="RpcException">NOT_FOUND: there is no such step.</exception>
    public static CheckTarget Of(ClusterSnapshot snapshot, string level, uint index) =>
        snapshot.Find(Kind.FencingLevel, level)?.FencingLevel is { } spec && index < spec.Devices.Count
            ? new(snapshot, spec.Node, spec.Devices[(int)index], level, index)
            : throw new RpcException(
                new Status(StatusCode.NotFound, $"device {index} of level {level} is not declared"));

    /// <summary>The steps of the nodes that are online, and each other device that has an agent.</summary>
    public static List<CheckTarget> All(ClusterSnapshot snapshot)
    {
        var steps = (
            from level in snapshot.OfKind(Kind.FencingLevel)
            where IsOnline(snapshot, level.FencingLevel.Node)
            from step in level.FencingLevel.Devices.Index()
            select Of(snapshot, level.Name(), (uint)step.Index)).OrderByDescending(one => one.Revision)
            .DistinctBy(one => one.Key).ToLookup(one => one.Device);
        return
        [
            .. from device in snapshot.OfKind(Kind.FenceDevice).Select(one => one.Name())
               where !WatchdogFence.IsDevice(snapshot, device)
               from target in steps[device].DefaultIfEmpty(new(snapshot, "", new() { Device = device }, "", 0))
               select target,
        ];
    }

    public static bool IsOnline(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Online;

    public bool IsChangedIn(ClusterSnapshot later) => (this with { Snapshot = later }).Revision != Revision;

    private long RevisionOf(Kind kind, string name) => Snapshot.Find(kind, name)?.Metadata.Revision ?? 0;
}
