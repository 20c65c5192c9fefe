using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>Finds out which resources lie on which replicated disks, by the devices that they name.</summary>
public static class DiskUsers
{
    /// <summary>Returns each resource that names a DRBD device, with the resources that may provide it.</summary>
    public static IEnumerable<(V1.Object User, string Device, IReadOnlyList<V1.Object> Disks)> Find(
        IEnumerable<V1.Object> objects) => Find(objects, new StorageLayers());

    /// <summary>The same, also through the layers in between.</summary>
    internal static IEnumerable<(V1.Object User, string Device, IReadOnlyList<V1.Object> Disks)> Find(
        IEnumerable<V1.Object> objects, StorageLayers layers)
    {
        var resources = objects.Where(one => one.Resource is not null).ToList();
        var disks = resources.FindAll(one => NameOf(one.Resource) is not null);
        var withUnknownDevices = disks.FindAll(disk => !DevicesOf(disk.Resource).Any());
        foreach (var user in resources.Where(one => NameOf(one.Resource) is null))
        {
            foreach (var device in layers.Below(user.Resource).Where(IsDevice))
            {
                var known = disks.FindAll(disk => Provides(disk.Resource, device));
                yield return (user, device, known.Count > 0 ? known : withUnknownDevices);
            }
        }
    }

    private static bool IsDevice(string value) => value.StartsWith("/dev/drbd", StringComparison.Ordinal);

    private static string? NameOf(ResourceSpec disk) => disk.Agent switch
    {
        NativeResource.Drbd => disk.Parameters.GetValueOrDefault("resource"),
        "ocf:linbit:drbd" or "ocf:heartbeat:drbd" => disk.Parameters.GetValueOrDefault("drbd_resource"),
        _ => null,
    };

    private static bool Provides(ResourceSpec disk, string device) =>
        device.Split('/') is ["", "dev", "drbd", "by-res", var name, ..]
            ? name == NameOf(disk)
            : DevicesOf(disk).Contains(device);

    private static IEnumerable<string> DevicesOf(ResourceSpec disk) => disk.Parameters
        .Where(pair => pair.Key.EndsWith(".device", StringComparison.Ordinal))
        .SelectMany(pair => pair.Value.Split(' ') is [var path, "minor", var minor]
            ? [path, $"/dev/drbd{minor}"]
            : new[] { pair.Value });
}
