using System.Globalization;
using Google.Protobuf.WellKnownTypes;

namespace Microkernel.Model;

/// <summary>A snapshot, with the parameters that put its guest on its volumes. An empty value removes one.</summary>
public sealed record StoredSnapshot(string Guest, string Name, Timestamp? Time, Dictionary<string, string> Parameters)
{
    public string[] Volumes => GuestVolumes.Of(Parameters);
}

/// <summary>The annotations of the volumes that hold snapshots and standby copies (ADR 0069). Pure.</summary>
public static class GuestCopies
{
    /// <summary>The parameter of a standby copy.</summary>
    public const string Follows = "follows";

    /// <summary>No guest may run on a volume that has this annotation. Its value says what the volume is.</summary>
    private const string Sealed = "sealed";

    private const string Moment = "moment", SnapshotOf = "snapshot-of", Snapshot = "snapshot", Prefix = "snapshot.";

    public static string? FollowedBy(V1.Object guest) =>
        guest.Resource.Parameters.GetValueOrDefault(Follows) is [_, ..] place ? place : null;

    public static string? SealOf(V1.Object volume) => volume.Metadata.Annotations.GetValueOrDefault(Sealed);

    public static Timestamp? MomentOf(V1.Object? volume) => DateTimeOffset.TryParse(
        volume?.Metadata.Annotations.GetValueOrDefault(Moment), CultureInfo.InvariantCulture, out var moment)
        ? moment.ToTimestamp()
        : null;

    public static void Seal(V1.Object volume, string what, Timestamp moment)
    {
        volume.Metadata.Annotations[Sealed] = what;
        volume.Metadata.Annotations[Moment] = $"{moment.ToDateTime():s}Z";
    }

    public static void Unseal(V1.Object volume)
    {
        var annotations = volume.Metadata.Annotations;
        foreach (var name in annotations.Keys.Where(IsOurs).ToList())
        {
            annotations.Remove(name);
        }

        static bool IsOurs(string name) =>
            name is Sealed or Moment or SnapshotOf or Snapshot || name.StartsWith(Prefix, StringComparison.Ordinal);
    }

    /// <summary>Makes complete volumes a snapshot. The first one has its record.</summary>
    public static void Record(StoredSnapshot snapshot, IReadOnlyList<V1.Object> volumes)
    {
        foreach (var volume in volumes)
        {
            Seal(volume, SealFor(snapshot), snapshot.Time!);
        }

        var record = volumes[0].Metadata.Annotations;
        (record[SnapshotOf], record[Snapshot]) = (snapshot.Guest, snapshot.Name);
        record.MergeFrom(snapshot.Parameters.ToDictionary(one => Prefix + one.Key, one => one.Value));
    }

    /// <summary>Returns the snapshots that still have all their volumes, by guest, the oldest first.</summary>
    public static ILookup<string, StoredSnapshot> Snapshots(IEnumerable<V1.Object> objects)
    {
        var volumes = objects.Where(one => one.Resource is not null && SealOf(one) is not null).ToList();
        var seals = volumes.ToDictionary(one => one.Name(), SealOf);
        return volumes.Select(Read).OfType<StoredSnapshot>()
            .Where(one => one.Volumes.Select(seals.GetValueOrDefault).Distinct().SequenceEqual([SealFor(one)]))
            .OrderBy(one => one.Time).ToLookup(one => one.Guest);
    }

    private static string SealFor(StoredSnapshot snapshot) => $"the snapshot {snapshot.Name} of {snapshot.Guest}";

    private static StoredSnapshot? Read(V1.Object volume) => volume.Metadata.Annotations is var record
        && record.TryGetValue(SnapshotOf, out var guest) && record.TryGetValue(Snapshot, out var name)
            ? new(
                guest, name, MomentOf(volume),
                record.Where(one => one.Key.StartsWith(Prefix, StringComparison.Ordinal))
                    .ToDictionary(one => one.Key[Prefix.Length..], one => one.Value))
            : null;
}
