using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Pools;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>What the other host of a pool had reported when the last operation began.</summary>
internal sealed class PeerCopy(IEnumerable<NodeFacts> nodes, string peer)
{
    public static PeerCopy Of(DrbdResource resource) =>
        new(resource.Nodes, resource.Spec.PeersOf(resource.Node).Single().Node);

    /// <summary>The attribute without which a driver of 0.4.0 on the other host fills no new volume.</summary>
    public static AttributeChange Erases(string pool) => new() { Name = $"erases:{pool}", Value = "true" };

    /// <summary>The attribute of a pool without its disk: "disk", then the volumes that it vouches for.</summary>
    public static AttributeChange Lost(string pool, IEnumerable<string>? mirrored) =>
        new() { Name = $"lost:{pool}", Value = mirrored is null ? "" : string.Join(' ', mirrored.Prepend("disk")) };

    /// <summary>Whether the peer runs the pool and has no copy of a volume, so that it cannot write to it.</summary>
    public bool IsGone(VolumeSpec volume) =>
        nodes.Any(node => node.Name == peer && node.Online) && DeviceMiB(volume.Name) is null
        && (StoredIn(volume.Pool) is { } stored ? !stored.ContainsKey(volume.Name) : LossOf(volume.Pool).Length > 0);

    /// <summary>Whether the peer has lost its disk, and knows that it had no write which this host lacks.</summary>
    public bool VouchesFor(VolumeSpec volume) => IsGone(volume) && LossOf(volume.Pool).Skip(1).Contains(volume.Name);

    /// <summary>Returns the size for a new copy. Space beyond the peer's would be neither erased nor copied.</summary>
    /// <returns>Null if the peer does not report its pool.</returns>
    public long? SizeOfNewCopy(VolumeSpec volume) =>
        DeviceMiB(volume.Name) ?? StoredIn(volume.Pool)?.GetValueOrDefault(volume.Name, volume.SizeMiB);

    /// <summary>Returns the volumes that the peer stores and does not run, which nothing would copy.</summary>
    public IEnumerable<string> StoppedIn(string pool) =>
        StoredIn(pool)?.Keys.Where(volume => DeviceMiB(volume) is null) ?? [];

    private string[] LossOf(string pool) =>
        Reported(Lost(pool, null).Name)?.Split(' ', StringSplitOptions.RemoveEmptyEntries) ?? [];

    private Dictionary<string, long>? StoredIn(string pool) =>
        Reported($"pool:{pool}") is [_, ..] text ? PoolContents.VolumesIn(text) : null;

    /// <summary>Returns the size of the volume's device; null where it does not run.</summary>
    private long? DeviceMiB(string volume) =>
        long.TryParse(Reported($"volume:{volume}")?.Split(' ')[0], out var size) && size > 0 ? size : null;

    private string? Reported(string attribute) =>
        nodes.FirstOrDefault(node => node.Name == peer)?.Attributes.GetValueOrDefault(attribute);
}
