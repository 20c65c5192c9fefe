using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The recipe that turns standby copies into running guests.</summary>
internal static class TakeOver
{
    /// <summary>The target may have burnt down with the first site.</summary>
    private static readonly TimeSpan ListingTimeout = TimeSpan.FromSeconds(15);

    /// <summary>The guests are the first of the objects.</summary>
    public static async Task<(List<V1.Object> Objects, List<string> Notes)> ExpandAsync(
        TakeOverRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        var copies = storage.OfAgent(GuestObjects.Agent).Where(one => IsCopy(one, storage)).ToList();
        if (recipe.Guests.Except(copies.Select(one => one.Name())).FirstOrDefault() is var unknown
            && (unknown is not null || copies is []))
        {
            throw Mistakes.NotFound(
                "guests", unknown is null ? "There is no standby copy" : $"There is no standby copy named '{unknown}'",
                "See 'mkctl vm list'.");
        }

        if (!recipe.OriginalsAreOff)
        {
            throw Mistakes.Invalid("originals_are_off", null, "your confirmation, since no guest may run twice");
        }

        var guests = copies.Where(one => recipe.Guests is [] || recipe.Guests.Contains(one.Name()))
            .Select(one => one.Clone()).ToList();
        var notes = await Task.WhenAll(guests.Select(one => CheckAsync(one, recipe, storage, cluster, cancellation)));
        var volumes = guests.SelectMany(GuestVolumes.Of)
            .Select(name => storage.Find("volume", StorageObjects.VolumeAgent, name).Clone()).ToList();
        volumes.ForEach(GuestCopies.Unseal);
        foreach (var guest in guests)
        {
            guest.Resource.Parameters.Remove(GuestCopies.Follows);
            guest.Resource.TargetRole = TargetRole.Unspecified;
        }

        return ([.. guests, .. volumes], [.. notes]);
    }

    /// <summary>One whose parameter was removed by hand still has sealed disks.</summary>
    private static bool IsCopy(V1.Object guest, Storage storage) => GuestCopies.FollowedBy(guest) is not null
        || storage.All.Any(one => GuestCopies.SealOf(one) == StandbyCopy.SealFor(guest.InstanceName())
            && GuestVolumes.Of(guest).Contains(one.Name()));

    /// <summary>Returns a note on the copy's age.</summary>
    /// <exception cref="MistakeException">There is a newer backup.</exception>
    private static async Task<string> CheckAsync(
        V1.Object guest, TakeOverRecipe recipe, Storage storage, IClusterReader cluster, CancellationToken cancellation)
    {
        var (name, disk) = (guest.Name(), GuestVolumes.Of(guest)[0]);
        if (GuestCopies.MomentOf(storage.Find("volume", StorageObjects.VolumeAgent, disk)) is not { } moment)
        {
            return $"{name} starts from its own disks, since no backup has been copied yet.";
        }

        var start = $"{name} starts as it was at {moment.ToDateTime():u}";
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(ListingTimeout);
        List<(string Node, GuestBackup Backup)> found;
        try
        {
            found = !recipe.Older && GuestCopies.FollowedBy(guest) is { } place
                ? await GuestBackups.ListAsync(place, storage.PoolOfVolume(disk).Running, cluster, limit.Token)
                : [];
        }
        catch (Exception e) when (e is MistakeException or RpcException or OperationCanceledException)
        {
            return $"{start}. Its backups cannot be read, so there may be a newer one.";
        }

        return found.FindLast(one => one.Backup.Verified && one.Backup.Time > moment).Backup is { } newer
            ? throw Mistakes.Refused(
                "older", $"The copy of {name} is from {moment.ToDateTime():u}, but there is {newer.Path}",
                $"Fetch that with 'mkctl vm refresh {name}', or give it up with --older.")
            : $"{start}.";
    }
}
