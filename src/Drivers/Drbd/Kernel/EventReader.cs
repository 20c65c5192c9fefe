using System.Globalization;

namespace Microkernel.Drivers.Drbd.Kernel;

/// <summary>Reads what <c>drbdsetup events2 --now --statistics</c> prints, drbdsetup(8): all that 8.4 has.</summary>
internal static class EventReader
{
    private const int BytesPerUnit = 1024;

    /// <summary>Returns how a resource stands; null when there is none of that name.</summary>
    public static DrbdState? Read(string text, string resource)
    {
        // "exists device name:r0 volume:0 minor:0 disk:UpToDate size:131032 read:0 ..."
        var objects = text.Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words.Length > 2 && words.Contains($"name:{resource}"))
            .Select(words => (Kind: words[1], Fields: new EventFields(words.Skip(2))))
            .ToLookup(found => found.Kind, found => found.Fields);
        if (objects["resource"].FirstOrDefault() is not { } own)
        {
            return null;
        }

        var disks = objects["device"].Select(disk => new DrbdDisk(
            disk.Number("volume"), disk["disk"], disk.Number("size") * BytesPerUnit)
        {
            IsClient = disk["client"] == "yes",
            HasQuorum = disk["quorum"] != "no",
            PendingRequests = disk.Number("lower-pending"),
            TransferredKiB = disk.Number("read") + disk.Number("written"),
        }).ToList();
        return new DrbdState(
            own["role"],
            own["suspended"] is "no" or EventFields.Unknown ? [] : own["suspended"].Split(','),
            disks,
            [.. objects["connection"].Select(peer => new DrbdConnection(
                peer.Number("peer-node-id"), peer["connection"], peer["role"]))],
            [.. objects["peer-device"].Select(peer => new DrbdReplication(
                peer.Number("peer-node-id"), peer.Number("volume"), peer["replication"], peer["peer-disk"],
                peer.Number("out-of-sync") * BytesPerUnit,
                disks.Find(disk => disk.Volume == peer.Number("volume"))?.SizeBytes ?? 0)
            {
                IsClient = peer["peer-client"] == "yes",
            })]);
    }

    private sealed class EventFields(IEnumerable<string> words)
    {
        public const string Unknown = "Unknown";

        private readonly Dictionary<string, string> _values = words
            .Select(word => word.Split(':', 2)).Where(pair => pair.Length == 2)
            .DistinctBy(pair => pair[0]).ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);

        public string this[string name] => _values.GetValueOrDefault(name, Unknown);

        public long Number(string name) =>
            long.TryParse(this[name], NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
    }
}
