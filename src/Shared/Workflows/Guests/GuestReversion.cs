using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>What puts a guest back to a backup.</summary>
/// <param name="Backup">Its path.</param>
/// <param name="Volumes">New volumes that are filled from it, with their constraints.</param>
/// <param name="Parameters">Those of the guest that change; an empty value removes one.</param>
internal sealed record GuestReversion(string Backup, List<V1.Object> Volumes, Dictionary<string, string> Parameters)
{
    /// <summary>What the disks and the saved state cannot boot without.</summary>
    private static readonly string[] OfDisks = ["firmware", "tpm", "disk-buses"];

    /// <exception cref="MistakeException">The backup is another guest's, is damaged, or does not fit.</exception>
    public static async Task<GuestReversion> PlanAsync(
        V1.Object guest, string path, Storage storage, IClusterReader cluster)
    {
        var pools = GuestVolumes.Of(guest).Select(name => storage.PoolOfVolume(name).RequireServing()).ToList();
        var (node, backup) = await GuestBackups.FindAsync(path, pools[0], cluster, CancellationToken.None);
        if (backup.Guest != guest.InstanceName())
        {
            throw Mistakes.Refused(
                "backup", $"{backup.Path} is a backup of {backup.Guest}, and not of {guest.Name()}",
                "To make another guest from it, use 'mkctl vm restore --name'.");
        }

        var saved = GuestVolumes.Of(backup.Parameters);
        var names = FreeNames(guest.InstanceName(), backup.Parameters, storage);
        var volumes = new List<V1.Object>();
        foreach (var (index, name) in names.Index())
        {
            var image = GuestBackups.ImageOf(backup, saved[index]);
            volumes.AddRange(await new HostImages(cluster, pools.ElementAtOrDefault(index) ?? pools[0])
                .VolumeFromAsync(name, "backup", node, image, CancellationToken.None));
        }

        storage.RequireNew(volumes, mayReuse: false);
        storage.Accommodate(volumes, "backup");
        return new(backup.Path, volumes, Renewed(OnVolumes(backup.Parameters, names)));
    }

    /// <summary>Returns the parameters that change for a rollback.</summary>
    /// <exception cref="MistakeException">There is no such snapshot, or no host could use it.</exception>
    public static Dictionary<string, string> ToSnapshot(V1.Object guest, RevertGuestJob revert, Storage storage)
    {
        if (revert.Backup.Length > 0)
        {
            throw Mistakes.Invalid("backup", revert.Backup, "none together with a snapshot");
        }

        var snapshot = SnapshotSteps.Find(guest, revert.Snapshot, storage);
        return storage.Status.Nodes.Any(node => node.IsPresent() && snapshot.Volumes.All(node.MayPromote))
            ? Renewed(snapshot.Parameters)
            : throw Mistakes.Refused(
                "snapshot", $"No host has a usable copy of {string.Join(", ", snapshot.Volumes)}",
                "See 'mkctl volume list'.");
    }

    /// <summary>Returns the parameters that put a guest on copies of the volumes that it has had.</summary>
    public static Dictionary<string, string> OnVolumes(IReadOnlyDictionary<string, string> had, string[] copies)
    {
        var disks = GuestVolumes.DisksOf(had).Length;
        return new(OfDisks.ToDictionary(name => name, name => had.GetValueOrDefault(name, "")))
        {
            ["volumes"] = string.Join(',', copies[..disks]),
            ["state-volume"] = copies.ElementAtOrDefault(disks) ?? "",
        };
    }

    private static Dictionary<string, string> Renewed(Dictionary<string, string> parameters) => new(parameters)
    {
        ["generation-id"] = $"{Guid.NewGuid()}",
        ["next.generation-id"] = "",
        ["next.disk-buses"] = "",
        [GuestVolumes.Added] = "",
    };

    /// <summary>Returns the constraints that tie a guest to some volumes.</summary>
    public static List<V1.Object> Ties(IEnumerable<V1.Object> all, string guest, IEnumerable<string> volumes) =>
    [
        .. StorageObjects.WithConstraints(all, guest).Where(one => volumes.Any(volume =>
            one.Colocation?.With == volume || one.Order?.First == volume
            || one.Location?.Rules is [{ When.Terms: [{ Attribute: { } test }] }]
                && test.Attribute == $"promotion:{volume}")),
    ];

    /// <summary>Returns names such as web-disk0b, with the first letter that no volume or kept data has.</summary>
    public static string[] FreeNames(string guest, IReadOnlyDictionary<string, string> parameters, Storage storage)
    {
        var disks = GuestVolumes.DisksOf(parameters).Length;
        string[] state = GuestVolumes.Of(parameters).Length > disks ? ["state-"] : [];
        string[] stems = [.. Enumerable.Range(0, disks).Select(n => $"disk{n}"), .. state];
        var taken = storage.All.Select(one => one.Name()).Concat(storage.Pools.SelectMany(pool => pool.Stored));
        return "bcdefghijklmnopqrstuvwxyz".Select(letter => Array.ConvertAll(stems, stem => $"{guest}-{stem}{letter}"))
            .FirstOrDefault(names => disks > 0 && !names.Intersect(taken).Any())
            ?? throw Mistakes.Refused(
                "", $"{guest} has no disk to copy, or too many snapshots and earlier volumes",
                "See 'mkctl volume list', and destroy those that you no longer need.");
    }
}
