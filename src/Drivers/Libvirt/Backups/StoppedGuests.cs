using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Backs up the guests that run nowhere. No monitor looks at them, so it asks the core for them.</summary>
internal sealed class StoppedGuests(
    CoreClient core, VolumeHooks volumes, GuestBackupRunner backups, GuestProblems problems,
    IDriverSession session)
{
    private readonly ConcurrentDictionary<string, bool> _followed = [];

    /// <summary>A guest counts at the second look, since a restart or a failover stops it too.</summary>
    private HashSet<string> _stoppedBefore = [];

    /// <summary>Returns the host that backs a stopped guest up: if possible, one with current copies. Pure.</summary>
    public static string? HostOf(GuestSpec guest, GetFactsResponse facts) => facts.Hosts
        .Where(host => host.Online && facts.Resources.Any(one => one.Name == guest.Host && IsOn(one, host.Name)))
        .OrderBy(host => !HasCopies(host, guest)).ThenBy(host => host.Name, StringComparer.Ordinal)
        .FirstOrDefault()?.Name;

    /// <summary>Returns why a node's copies do not show the guest as it has stopped; null if they do. Pure.</summary>
    public static string? Against(GuestSpec guest, GetFactsResponse facts, string node) => facts switch
    {
        { Quorate: false } => $"{node} has no quorum",
        _ when facts.Resources.Any(one => one.Name == guest.Name && one.States.Count > 0) => "it is not stopped",
        _ when facts.Hosts.FirstOrDefault(host => IsWriter(host, guest)) is { } writer =>
            $"one of its volumes is open on {writer.Name}",
        _ when !facts.Hosts.Any(host => host.Name == node && HasCopies(host, guest)) =>
            $"its volumes do not run on {node}, or the copies there are not current",
        _ => null,
    };

    /// <summary>Starts the backups that are due, and reports those that were missed.</summary>
    public void Look(GetFactsResponse facts)
    {
        var stopped = GuestsIn(facts).Where(one => one.States.Count == 0).ToList();
        var mine = stopped.Where(one => facts.Quorate && _stoppedBefore.Contains(one.Name)).Select(TryRead)
            .OfType<GuestSpec>().Where(one => one is { Backups: not null, Follows: null })
            .Where(one => HostOf(one, facts) == session.Node).ToList();
        _stoppedBefore = [.. stopped.Select(one => one.Name)];
        foreach (var guest in _followed.Keys.Except(mine.Select(one => one.Name)))
        {
            Forget(guest);
        }

        foreach (var guest in mine)
        {
            _followed[guest.Name] = true;
            problems.Set(guest.Name, ProblemSource.StoppedBackup, backups.Follow(guest, VolumesOf(guest)));
        }

        var own = facts.Hosts.FirstOrDefault(host => host.Name == session.Node)?.Attributes;
        foreach (var guest in GuestsIn(facts).Where(one => !IsOn(one, session.Node)))
        {
            problems.Correct(guest.Name, own?.GetValueOrDefault($"problem:{guest.Name}") ?? "");
        }

        foreach (var guest in GuestsIn(facts))
        {
            if (own?.GetValueOrDefault($"export:{guest.Name}")?.Split(' ') is [_, "begun" or "open", ..])
            {
                backups.Disown(guest.Name);
            }
        }
    }

    /// <summary>Starts a backup for an administrator, and returns its id.</summary>
    public async Task<string> RequestAsync(string name, string? directory, CancellationToken deadline)
    {
        var guest = await FindAsync(name, deadline);
        return backups.Request(guest, directory, VolumesOf(guest));
    }

    public async Task ExportAsync(string name, string id, CancellationToken deadline)
    {
        var guest = await FindAsync(name, deadline);
        backups.Export(guest, id, VolumesOf(guest));
    }

    /// <summary>Returns all guests whose parameters can be read, whether they run or not.</summary>
    public IEnumerable<GuestSpec> Declared(GetFactsResponse facts) =>
        GuestsIn(facts).Select(TryRead).OfType<GuestSpec>();

    /// <summary>Comes before a guest starts here.</summary>
    public void Forget(string guest)
    {
        _followed.TryRemove(guest, out _);
        backups.Release(guest);
        problems.Set(guest, ProblemSource.StoppedBackup, null);
    }

    private static IEnumerable<ResourceFacts> GuestsIn(GetFactsResponse facts) =>
        facts.Resources.Where(one => one.Agent == LibvirtCatalogue.Domain.Name);

    private static bool IsOn(ResourceFacts resource, string node) => resource.States.ContainsKey(node);

    /// <summary>The guest itself may start only where this holds.</summary>
    private static bool HasCopies(HostFacts host, GuestSpec guest) => guest.Volumes.All(volume =>
        host.Attributes.ContainsKey($"promotion:{volume}") && ReportOf(host, volume) is [_, _, "complete"]);

    private static bool IsWriter(HostFacts host, GuestSpec guest) =>
        guest.Volumes.Any(volume => ReportOf(host, volume) is [_, "Primary", _]);

    private static string[]? ReportOf(HostFacts host, string volume) =>
        host.Attributes.GetValueOrDefault($"volume:{volume}")?.Split(' ');

    private async Task<GuestSpec> FindAsync(string name, CancellationToken deadline)
    {
        var facts = await core.FactsAsync(deadline);
        var guest = Declared(facts).FirstOrDefault(one => one.Name == name)
            ?? throw new AgentArgumentException("meta[\"guest\"]", $"got \"{name}\", expected a guest");
        Require(guest, facts);
        return guest;
    }

    private StoppedVolumes VolumesOf(GuestSpec guest) =>
        new(guest, volumes, async ended => Require(guest, await core.FactsAsync(ended)));

    private void Require(GuestSpec guest, GetFactsResponse facts)
    {
        if (Against(guest, facts, session.Node) is { } reason)
        {
            throw new ResourceActionException(reason);
        }
    }

    private GuestSpec? TryRead(ResourceFacts guest)
    {
        try
        {
            return GuestSpec.ReadLeniently(
                session.Cluster, guest.Name, new(guest.Parameters, AgentParameters.None.Values));
        }
        catch (AgentArgumentException)
        {
            // It cannot start either, which the status reports.
            return null;
        }
    }
}
