using Microkernel.Drivers.Dlm.Kernel;
using Simulation.Cluster.Faults;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// The lock manager of a host's kernel, which does what it is told, and the check that it is told nothing that costs
/// data: no host continues with locks that others take for free, and whose journal is not clean has it replayed.
/// </summary>
internal sealed class SimulatedLockManager(ClusterWorld world, SimulatedHost host) : ILockManager
{
    private readonly Dictionary<string, (uint Id, int Number)> _peers = [];
    private readonly Dictionary<string, Dictionary<string, (uint Id, int Peer)>> _told = [];
    private readonly Dictionary<string, Space> _spaces = [];
    private readonly HashSet<(string Lockspace, string Member)> _marked = [];

    /// <summary>
    /// Is told whether somebody joins a lockspace or leaves it, and whether by a withdrawal; they wait for an answer.
    /// </summary>
    public Action<string, bool, bool>? Report { get; set; }

    public IReadOnlyList<KernelLockspace> Lockspaces =>
        [.. _spaces.Values.Select(space => new KernelLockspace(space.Name, space.Id, space.Members is null))];

    public IReadOnlyList<string> ConfiguredLockspaces => [.. _told.Keys];

    public IReadOnlyList<string> Peers => [.. _peers.Keys];

    public int CountWaiters() => _spaces.Values.Count(space => space.Waits != Wait.None);

    public void AddPeer(Peer peer, bool isThisNode)
    {
        world.Check(_peers.Values.All(other =>
            other.Id != peer.Id), "peers have numbers of their own", $"{host.Name} adds {peer.Name} as {peer.Id}");
        _peers[peer.Name] = (peer.Id, world.Locks.Next());
    }

    public void RemovePeer(string name)
    {
        if (world.Misreading.Mistake != PlantedMistake.FailedPeerKept)
        {
            _peers.Remove(name);
        }
    }

    public IReadOnlyList<string> MembersOf(string lockspace) =>
        [.. _told.GetValueOrDefault(lockspace)?.Keys ?? Enumerable.Empty<string>()];

    public void AddMember(string lockspace, string name, uint id)
    {
        if (!_told.TryGetValue(lockspace, out var members))
        {
            _told[lockspace] = members = [];
        }

        members[name] = (id, PeerNumber(id));
    }

    public void MarkWithdrawn(string lockspace, string name)
    {
        if (MembersOf(lockspace).Contains(name))
        {
            _marked.Add((lockspace, name));
        }
    }

    public void RemoveMember(string lockspace, string name) => _told[lockspace].Remove(name);

    public void Forget(string lockspace) => _told.Remove(lockspace);

    public void SetId(string lockspace, uint id)
    {
        if (_spaces.TryGetValue(lockspace, out var space))
        {
            space.Id = id;
        }
    }

    public void Stop(string lockspace)
    {
        if (_spaces.TryGetValue(lockspace, out var space)
            && world.Misreading.Mistake != PlantedMistake.LockspaceNotStopped)
        {
            Stop(space);
        }
    }

    public void Start(string lockspace)
    {
        if (!_spaces.TryGetValue(lockspace, out var space))
        {
            return;
        }

        var members = _told[lockspace];
        foreach (var (name, (_, peer)) in space.Before.Where(before => !members.ContainsKey(before.Key)))
        {
            CheckRemoval(space, name, hasFailed: _marked.Contains((lockspace, name))
                || !_peers.Values.Any(known => known.Number == peer));
        }

        (space.Members, space.StartedAt) = ([.. members.Keys], world.Locks.Next());
        space.Before = new(members);
        world.Tell(host.Name, $"starts {lockspace} with {string.Join(", ", members.Keys)}");
        foreach (var other in world.Hosts.Where(other => other != host
            && other.Locks.Kernel.Find(lockspace)?.Members is not null))
        {
            var theirs = other.Locks.Kernel.Find(lockspace)!;
            world.Check(theirs.Members!.SetEquals(space.Members), "a lockspace has one list of members",
                $"{host.Name} starts {lockspace} with {string.Join(", ", space.Members)}, {other.Name} runs it with {string.Join(", ", theirs.Members)}");
            world.Check(theirs.StartedAt > space.StoppedAt, "all stop before one starts",
                $"{host.Name} starts {lockspace}, which {other.Name} has not stopped since");
        }
    }

    public void Answer(string lockspace, int error = 0)
    {
        if (!_spaces.TryGetValue(lockspace, out var space))
        {
            return;
        }

        world.Check(error == 0, "names of lockspaces are told apart", $"{host.Name} refuses {lockspace}");
        switch (space.Waits)
        {
            case Wait.None:
                space.IsAnswered = true;
                break;
            case Wait.ToJoin:
                space.Waits = Wait.None;
                break;
            default:
                _spaces.Remove(lockspace);
                world.Tell(host.Name, $"has left {lockspace}");
                break;
        }
    }

    /// <summary>Somebody mounts a file system, and waits.</summary>
    public void Join(string lockspace)
    {
        world.Tell(host.Name, $"joins {lockspace}");
        _spaces[lockspace] = new Space(lockspace) { StoppedAt = world.Locks.Next() };
        Report?.Invoke(lockspace, true, false);
    }

    /// <summary>
    /// Somebody unmounts it, and waits; about every other time it is a withdrawal, which leaves the journal open.
    /// </summary>
    public void Leave(string lockspace)
    {
        var space = _spaces[lockspace];
        space.Waits = Wait.ToLeave;
        var withdraws = space.StartedAt % 2 == 1;
        if (space.Own(host) is { } own)
        {
            // A host that mounts again may have the name under which it withdrew before.
            _ = withdraws ? world.Locks.Unclean.Add((lockspace, own)) : world.Locks.Unclean.Remove((lockspace, own));
        }

        Report?.Invoke(lockspace, false, withdraws);
        if (space.IsAnswered)
        {
            Answer(lockspace);
        }
    }

    /// <summary>Nobody manages the members any more: the kernel stops everything by itself.</summary>
    public void MonitorClosed()
    {
        foreach (var space in _spaces.Values)
        {
            Stop(space);
        }
    }

    /// <summary>The host has lost its power: journals stay open, except of what it was leaving already.</summary>
    public void PowerOff()
    {
        foreach (var space in _spaces.Values.Where(space => space.Own(host) is not null && space.Waits != Wait.ToLeave))
        {
            world.Locks.Unclean.Add((space.Name, space.Own(host)!));
        }

        _spaces.Clear();
        _told.Clear();
        _peers.Clear();
        _marked.Clear();
    }

    /// <summary>Whether a file system is mounted and works with exactly so many hosts.</summary>
    public bool IsShared(string lockspace, int hosts) =>
        Find(lockspace) is { Waits: Wait.None } space && space.Members?.Count == hosts;

    /// <summary>Whether a file system is mounted and nobody waits for anything; null when it is not there.</summary>
    public bool? IsMounted(string lockspace) => Find(lockspace) is { } space ? space.Waits == Wait.None : null;

    private Space? Find(string lockspace) => _spaces.GetValueOrDefault(lockspace);

    private void Stop(Space space)
    {
        if (space.Members is not null)
        {
            (space.Members, space.StoppedAt) = (null, world.Locks.Next());
        }
    }

    private int PeerNumber(uint id) => _peers.Values.FirstOrDefault(peer => peer.Id == id).Number;

    private void CheckRemoval(Space space, string member, bool hasFailed)
    {
        var holder = world.Hosts.FirstOrDefault(other =>
            other.Locks.Kernel.Find(space.Name) is { Waits: not Wait.ToLeave } theirs && theirs.Own(other) == member);
        world.Check(
            holder is null, "who holds locks stays a member",
            $"{host.Name} takes {member} out of {space.Name}, who has not left it");
        world.Check(
            hasFailed || !world.Locks.Unclean.Contains((space.Name, member)), "journals of the dead are replayed",
            $"{host.Name} takes {member}, which died or withdrew, for one that left {space.Name}");
    }

    private enum Wait
    {
        ToJoin,
        None,
        ToLeave,
    }

    private sealed class Space(string name)
    {
        public string Name => name;

        public uint Id { get; set; }

        /// <summary>With whom it runs; null while it is stopped.</summary>
        public HashSet<string>? Members { get; set; }

        /// <summary>With whom it was started last.</summary>
        public Dictionary<string, (uint Id, int Peer)> Before { get; set; } = [];

        public int StartedAt { get; set; }

        public int StoppedAt { get; set; }

        public Wait Waits { get; set; } = Wait.ToJoin;

        /// <summary>An answer came when nobody waited: the next one to wait has it.</summary>
        public bool IsAnswered { get; set; }

        /// <summary>What the others know a host's own part by; null before it was started.</summary>
        public string? Own(SimulatedHost host) =>
            Before.Keys.FirstOrDefault(member => member.StartsWith(host.Name + '.', StringComparison.Ordinal));
    }
}

/// <summary>What all kernels that share locks have in common.</summary>
internal sealed class SharedLocks
{
    private int _last;

    /// <summary>Journals that were not closed, by lockspace and member.</summary>
    public HashSet<(string Lockspace, string Member)> Unclean { get; } = [];

    /// <summary>The events of the group by their numbers, as the first host saw them.</summary>
    public Dictionary<ulong, Microkernel.Driver.V1.GroupEvent> Events { get; } = [];

    /// <summary>Gives each thing that happens its place in the order.</summary>
    public int Next() => ++_last;
}
