using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Starts the jobs that test restores and refresh standby copies. The cluster's jobs are its memory.</summary>
internal sealed class ScheduledRestores(
    CoreClient core, GuestProblems problems, IDriverSession session, TimeProvider time)
{
    /// <summary>A target that hangs must not hold up the other guests.</summary>
    private readonly Dictionary<string, (Task<GuestBackup?> Newest, long Time)> _listings = [];

    private List<string> _own = [];

    /// <summary>Is called for one look at a time.</summary>
    public async Task LookAsync(IEnumerable<GuestSpec> declared, GetFactsResponse facts)
    {
        var own = declared.Where(guest => guest.RestoreTestInterval is not null || guest.Follows is not null)
            .Where(guest => facts.Quorate && StoppedGuests.HostOf(guest, facts) == session.Node).ToList();
        foreach (var name in _own.Except(own.Select(guest => guest.Name)))
        {
            _listings.Remove(name);
            problems.Set(name, ProblemSource.Restores, null);
        }

        _own = own.ConvertAll(guest => guest.Name);
        var all = own.Count == 0 ? [] : await core.ListGuestsAsync(CancellationToken.None);
        var mayStart = !facts.Hosts.Any(host => host.Maintenance);
        foreach (var (guest, listed) in own.Join(all, one => one.Name, one => one.Domain, ValueTuple.Create))
        {
            var problem = RestorePolicy.ProblemOf(guest, listed, time.GetUtcNow());
            try
            {
                var isManaged = facts.Resources.First(one => one.Name == guest.Name).Meta
                    .GetValueOrDefault("is-managed") != "false";
                if (mayStart && isManaged && DueOf(guest, listed) is { } job && !RestorePolicy.IsBusy(job, all))
                {
                    await core.StartJobAsync(job, CancellationToken.None);
                    mayStart = false;
                }
            }
            catch (ResourceActionException e)
            {
                problem ??= new(
                    "MK-GUEST-RESTORE", $"A scheduled restore of {guest.Name} cannot begin: {e.Message.TrimEnd('.')}.",
                    "Fix that; it is tried again.");
            }

            problems.Set(guest.Name, ProblemSource.Restores, problem);
        }
    }

    /// <summary>If this host cannot read them, the job asks the other one, and reports why that fails too.</summary>
    private static async Task<GuestBackup?> NewestInAsync(string place)
    {
        try
        {
            return (await IBackupStore.FindAsync(place, CancellationToken.None)).FindLast(one => one.Verified);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return null;
        }
    }

    private JobSpec? DueOf(GuestSpec guest, Guest listed) =>
        ListingOf(guest) is { IsCompleted: true } newest
        && RestorePolicy.IsRefreshDue(listed, newest.Result, time.GetUtcNow())
            ? new() { FollowGuest = new() { Guest = listed.Name } }
            : RestorePolicy.IsTestDue(guest, listed, time.GetUtcNow())
                ? new() { TestRestore = new() { Guest = listed.Name } }
                : null;

    private Task<GuestBackup?>? ListingOf(GuestSpec guest)
    {
        if (guest.Follows is not { } place)
        {
            return null;
        }

        if (!_listings.TryGetValue(guest.Name, out var last)
            || (last.Newest.IsCompleted && time.GetElapsedTime(last.Time) >= RestorePolicy.RefreshInterval))
        {
            last = _listings[guest.Name] = (NewestInAsync(place), time.GetTimestamp());
        }

        return last.Newest;
    }
}
