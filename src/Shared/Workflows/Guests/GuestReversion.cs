using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>What puts a guest back to a backup.</summary>
/// <param name="Backup">Its path.</param>
/// <param name="Volumes">New volumes that are filled from it, with their constraints.</param>
/// <param name="Parameters">Those of the guest that change; an empty value removes one.</param>
internal sealed record GuestReversion(string Backup, List<V1.Object> Volumes, Dictionary<string, string> Parameters)
{
    /// <summary>What the disks and the saved state cannot boot without.</summary>
    private static readonly string[] OfDisks = ["firmware", "tpm"];

    /// <exception cref="MistakeException">The backup is another guest's, is damaged, or does not fit.</exception>
    public static async Task<GuestReversion> PlanAsync(
        V1.Object guest, string path, Storage storage, IClusterReader cluster)
    {
        var pools = GuestVolumes.Of(guest)
            .Select(name => storage.PoolNamed(Storage.PoolOf(storage.Find("volume", StorageObjects.VolumeAgent, name))))
            .Select(pool => pool.RequireServing()).ToList();
        var (node, backup) = await GuestBackups.FindAsync(path, pools[0], cluster, CancellationToken.None);
        if (backup.Guest != guest.InstanceName())
        {
            throw Mistakes.Refused(
                "backup", $"{backup.Path} is a backup of {backup.Guest}, and not of {guest.Name()}",
                "To make another guest from it, use 'mkctl vm restore --name'.");
        }

        var saved = GuestVolumes.Of(backup.Parameters);
        var hasState = backup.Parameters.ContainsKey("state-volume");
        var names = FreeNames(guest.InstanceName(), hasState ? saved.Length - 1 : saved.Length, hasState, storage);
        var volumes = new List<V1.Object>();
        foreach (var (index, name) in names.Index())
        {
            var image = GuestBackups.ImageOf(backup, saved[index]);
            volumes.AddRange(await new HostImages(cluster, pools.ElementAtOrDefault(index) ?? pools[0])
                .VolumeFromAsync(name, "backup", node, image, CancellationToken.None));
        }

        storage.RequireNew(volumes, mayReuse: false);
        storage.Accommodate(volumes, "backup");
        var parameters = OfDisks.ToDictionary(name => name, name => backup.Parameters.GetValueOrDefault(name, ""));
        parameters["volumes"] = string.Join(',', hasState ? names[..^1] : names);
        parameters["state-volume"] = hasState ? names[^1] : "";
        parameters["generation-id"] = $"{Guid.NewGuid()}";
        parameters["next.generation-id"] = "";
        return new(backup.Path, volumes, parameters);
    }

    /// <summary>Returns the constraints that tie a guest to some volumes.</summary>
    public static List<V1.Object> Ties(IEnumerable<V1.Object> all, string guest, IEnumerable<string> volumes) =>
    [
        .. StorageObjects.WithConstraints(all, guest).Where(one => volumes.Any(volume =>
            one.Colocation?.With == volume || one.Order?.First == volume
            || one.Location?.Rules is [{ When.Terms: [{ Attribute: { } test }] }]
                && test.Attribute == $"promotion:{volume}")),
    ];

    /// <summary>Returns names such as web-disk0b, with the first letter that no volume or kept data has.</summary>
    private static string[] FreeNames(string guest, int disks, bool hasState, Storage storage)
    {
        string[] state = hasState ? ["state-"] : [];
        string[] stems = [.. Enumerable.Range(0, disks).Select(n => $"disk{n}"), .. state];
        var taken = storage.All.Select(one => one.Name()).Concat(storage.Pools.SelectMany(pool => pool.Stored));
        return "bcdefghijklmnopqrstuvwxyz".Select(letter => Array.ConvertAll(stems, stem => $"{guest}-{stem}{letter}"))
            .FirstOrDefault(names => disks > 0 && !names.Intersect(taken).Any())
            ?? throw Mistakes.Refused(
                "backup", $"The backup has no disk, or {guest} has too many earlier volumes",
                "See 'mkctl volume list', and destroy those that you no longer need.");
    }
}
