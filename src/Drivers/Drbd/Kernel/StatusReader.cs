using System.Text.Json;

namespace Microkernel.Drivers.Drbd.Kernel;

/// <summary>Reads what <c>drbdsetup status --json</c> prints, which DRBD 9 has.</summary>
internal static class StatusReader
{
    private const int BytesPerUnit = 1024;
    private static readonly string[] Causes = ["user", "no-data", "fencing", "quorum"];

    /// <summary>Reads how a resource stands; null when there is none of that name.</summary>
    /// <returns>
    /// False when it is no JSON: drbd-utils before 9.15 write <c>-nan</c> of a node without a disk.
    /// </returns>
    public static bool TryRead(string text, string resource, out DrbdState? state)
    {
        state = null;
        try
        {
            using var document = JsonDocument.Parse(text);
            var found = document.RootElement.EnumerateArray().FirstOrDefault(r => Text(r, "name") == resource);
            state = found.ValueKind == JsonValueKind.Object ? Read(found) : null;
            return true;
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return false;
        }
    }

    private static DrbdState Read(JsonElement resource)
    {
        var disks = resource.GetProperty("devices").EnumerateArray().Select(disk => new DrbdDisk(
            Number(disk, "volume"), Text(disk, "disk-state"), Number(disk, "size") * BytesPerUnit)
        {
            IsClient = Flag(disk, "client"),
            HasQuorum = Flag(disk, "quorum", otherwise: true),
            PendingRequests = Number(disk, "lower-pending"),
            TransferredKiB = Number(disk, "read") + Number(disk, "written"),
        }).ToList();
        var connections = resource.GetProperty("connections").EnumerateArray().ToList();
        var causes = Causes.Where(cause => Flag(resource, $"suspended-{cause}")).ToList();
        return new DrbdState(
            Text(resource, "role"),
            causes.Count == 0 && Flag(resource, "suspended") ? ["unknown"] : causes,
            disks,
            [.. connections.Select(peer => new DrbdConnection(
                Number(peer, "peer-node-id"), Text(peer, "connection-state"), Text(peer, "peer-role")))],
            [.. from connection in connections
                from volume in connection.GetProperty("peer_devices").EnumerateArray()
                select new DrbdReplication(
                    Number(connection, "peer-node-id"), Number(volume, "volume"), Text(volume, "replication-state"),
                    Text(volume, "peer-disk-state"), Number(volume, "out-of-sync") * BytesPerUnit,
                    disks.Find(disk => disk.Volume == Number(volume, "volume"))?.SizeBytes ?? 0)
                {
                    IsClient = Flag(volume, "peer-client"),
                }]);
    }

    private static string Text(JsonElement from, string name) => from.GetProperty(name).GetString() ?? "";

    private static long Number(JsonElement from, string name) =>
        from.TryGetProperty(name, out var value) && value.TryGetInt64(out var number) ? number : 0;

    private static bool Flag(JsonElement from, string name, bool otherwise = false) =>
        from.TryGetProperty(name, out var value) ? value.GetBoolean() : otherwise;
}
