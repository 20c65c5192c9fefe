using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Microkernel.Dlm.V1;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Dlm.Kernel;

namespace Microkernel.Drivers.Dlm.Membership;

/// <summary>
/// Decides what this node tells the group of its lockspaces, and what the kernel is told of each view of the group. It
/// is given views and barriers, and waits for nothing.
/// </summary>
/// <remarks>
/// All members stop a lockspace before any starts it with new members: the caller stops, passes the view's barrier, and
/// starts. The lock manager says what it was told, as the names there have the boot and the instance: a driver that
/// dies at any moment is followed by one that continues from there.
/// </remarks>
internal sealed class LockspaceController
{
    private const int AlreadyExists = 17;

    private readonly ILockManager _kernel;
    private readonly Member _self;
    private readonly string _node;
    private readonly Func<uint> _draw;

    /// <summary>Lockspaces that are being left, until the kernel has none of that name.</summary>
    private readonly HashSet<string> _leaving = new(StringComparer.Ordinal);

    /// <summary>Lockspaces whose last user unmounted cleanly, by the kernel's report.</summary>
    private readonly HashSet<string> _leftCleanly = new(StringComparer.Ordinal);
    private readonly Dictionary<string, uint> _instances = new(StringComparer.Ordinal);

    /// <summary>Those whose members changed since the last start.</summary>
    private readonly HashSet<string> _changed = new(StringComparer.Ordinal);
    private Dictionary<string, string> _seen = new(StringComparer.Ordinal);
    private IReadOnlyList<(string Node, Member Member)> _members = [];

    /// <summary>Those that were answered in case that they waited: their next leave waits for nobody.</summary>
    private HashSet<string>? _answered;

    /// <summary>Begins, or continues what an earlier instance of the driver did.</summary>
    /// <param name="kernel">The lock manager.</param>
    /// <param name="node">Name of this node.</param>
    /// <param name="self">Its number, boot and address.</param>
    /// <param name="earlier">The last view that the earlier instance applied, and its round; null when none is
    /// known.</param>
    /// <param name="draw">Gives random numbers.</param>
    public LockspaceController(
        ILockManager kernel, string node, Member self, (ulong Epoch, uint Round)? earlier, Func<uint> draw)
    {
        (_kernel, _node, _self, _draw) = (kernel, node, self.Clone(), draw);
        // The kernel stops all by itself when the last driver dies. The others have to stop with it then.
        var runs = kernel.Lockspaces.All(lockspace => lockspace.Id == 0 || !lockspace.IsStopped);
        (Applied, _self.Round) = earlier is { } known && runs ? known : (0, draw());
        foreach (var lockspace in kernel.Lockspaces.Where(lockspace => lockspace.Id != 0))
        {
            if (OwnInstance(lockspace.Name) is { } instance)
            {
                _instances[lockspace.Name] = instance;
            }
        }
    }

    /// <summary>Epoch of the view that is to be applied, or has been.</summary>
    public ulong Epoch { get; private set; }

    /// <summary>Epoch of the last view that was applied.</summary>
    public ulong Applied { get; private set; }

    /// <summary>What the view that was seen last has of this node; null when nothing.</summary>
    public Member? InView => _members.FirstOrDefault(member => member.Node == _node).Member;

    public uint Round => _self.Round;

    /// <summary>The lockspaces of this node, with the nodes that share them.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Shared => _self.Lockspaces.ToDictionary(
        own => own.Name,
        own => (IReadOnlyList<string>)[.. SharersOf(own.Name).Select(sharer => sharer.Node)],
        StringComparer.Ordinal);

    /// <summary>
    /// Takes what the kernel reported: somebody joins a lockspace, or leaves it, and waits for an answer.
    /// </summary>
    /// <param name="lockspace">Its name.</param>
    /// <param name="joins">Whether it is a join.</param>
    /// <param name="withdraws">Whether a leave asks the others to replay this node's journal (RELEASE_RECOVER).</param>
    public void Reported(string lockspace, bool joins, bool withdraws = false)
    {
        if (joins || withdraws)
        {
            _leftCleanly.Remove(lockspace);
        }
        else
        {
            _leftCleanly.Add(lockspace);
        }

        if (joins)
        {
            _leaving.Remove(lockspace);
        }
        else
        {
            _leaving.Add(lockspace);
        }
    }

    /// <summary>
    /// Looks what this node belongs to now; null when it is nothing, and the node need not be in the group.
    /// </summary>
    public Member? Announce()
    {
        _answered ??= AnswerMissed(_kernel.Lockspaces);
        var there = _kernel.Lockspaces;
        _leaving.IntersectWith(there.Select(lockspace => lockspace.Name));
        _answered.IntersectWith(there.Where(lockspace => lockspace.Id != 0).Select(lockspace => lockspace.Name));
        _self.Lockspaces.Clear();
        foreach (var lockspace in there.Where(lockspace => !_leaving.Contains(lockspace.Name))
            .OrderBy(l => l.Name, StringComparer.Ordinal))
        {
            if (lockspace.Id == 0 && there.Any(other => other.Id == IdOf(lockspace.Name)))
            {
                // Messages would reach the other one.
                _kernel.Answer(lockspace.Name, AlreadyExists);
                continue;
            }
            // Under a name that was started already, this is another lockspace, which knows nothing of the locks of
            // before.
            if (!_instances.TryGetValue(lockspace.Name, out var instance)
                || (lockspace.Id == 0 && OwnInstance(lockspace.Name) == instance))
            {
                _instances[lockspace.Name] = instance = _draw();
            }

            _self.Lockspaces.Add(new Lockspace { Name = lockspace.Name, Instance = instance });
        }
        _self.Withdrawn.Clear();
        _self.Withdrawn.Add(Withdrawn(there));
        return _self.Lockspaces.Count > 0 || there.Count > 0 || _kernel.ConfiguredLockspaces.Count > 0
            ? _self.Clone()
            : null;
    }

    /// <summary>Takes the view that this node joined with.</summary>
    public void Begin(GroupView view)
    {
        // Whether it was applied whole is not known of any but the last.
        var isKnown = view.Epoch == Applied;
        See(view);
        _changed.Clear();
        if (isKnown)
        {
            return;
        }

        if (Applied != 0)
        {
            _self.Round = _draw();
        }

        Applied = 0;
        _changed.UnionWith(_kernel.ConfiguredLockspaces.Concat(_self.Lockspaces.Select(lockspace => lockspace.Name)));
    }

    /// <summary>Takes the next view; none may be left out.</summary>
    public void See(GroupView view)
    {
        Epoch = view.Epoch;
        _members = [.. view.Members.Select(member => (member.Node, Member.Parser.ParseFrom(member.Data)))];
        var now = _members.SelectMany(member => member.Member.Lockspaces).Select(lockspace => lockspace.Name)
            .Distinct(StringComparer.Ordinal)
            .ToDictionary(name => name, name => string.Join(' ', SharersOf(name).Select(
                sharer => $"{PeerName(sharer.Node, sharer.Member)}:{sharer.Instance}:{sharer.Member.Round}")),
                StringComparer.Ordinal);
        _changed.UnionWith(
            now.Keys.Union(_seen.Keys).Where(name => now.GetValueOrDefault(name) != _seen.GetValueOrDefault(name)));
        _seen = now;
    }

    /// <summary>
    /// Stops the lockspaces whose members change, and updates the peers. The view's barrier comes next.
    /// </summary>
    public void Stop()
    {
        // Who joins has not begun.
        foreach (var lockspace in _kernel.Lockspaces.Where(lockspace => lockspace.Id != 0
            && _changed.Contains(lockspace.Name)))
        {
            if (!HasLeft(lockspace.Name))
            {
                _kernel.Stop(lockspace.Name);
            }
        }

        // Before the barrier: after it the node that withdraws leaves the group, and only the kernel still knows.
        foreach (var (node, member) in _members.Where(member => member.Node != _node))
        {
            foreach (var lockspace in member.Withdrawn)
            {
                _kernel.MarkWithdrawn(lockspace.Name, MemberName(node, lockspace.Instance));
            }
        }

        var present = _members.Select(member => PeerName(member.Node, member.Member))
            .Append(PeerName(_node, _self)).ToHashSet();
        var known = _kernel.Peers;
        // This is how the kernel knows at the next start that a member has failed, and that its journal must be
        // replayed.
        foreach (var gone in known.Where(peer => !present.Contains(peer)))
        {
            _kernel.RemovePeer(gone);
        }

        // The node that starts first connects at once, and the kernel refuses addresses that it does not know.
        foreach (var (node, member) in _members.Where(member => !known.Contains(PeerName(member.Node, member.Member))))
        {
            _kernel.AddPeer(new Peer(PeerName(node, member), member.Id, member.Address), isThisNode: node == _node);
        }
    }

    /// <summary>Tells the kernel of the new members and starts the lockspaces: all members have stopped them.</summary>
    public void Start()
    {
        var there = _kernel.Lockspaces.ToDictionary(lockspace => lockspace.Name, StringComparer.Ordinal);
        foreach (var name in _changed)
        {
            var sharers = SharersOf(name).ToList();
            var belongs = sharers.Exists(sharer => sharer.Node == _node);
            if (belongs && there.TryGetValue(name, out var lockspace))
            {
                Start(lockspace, sharers);
            }
            else if (!belongs)
            {
                Leave(name, there.ContainsKey(name));
            }
        }
        _changed.Clear();
        Applied = Epoch;
    }

    /// <summary>Forgets the group, which this node has left.</summary>
    public void Left()
    {
        (Epoch, Applied, _members, _seen) = (0, 0, [], new(StringComparer.Ordinal));
        foreach (var peer in _kernel.Peers.Where(peer => peer != PeerName(_node, _self)))
        {
            _kernel.RemovePeer(peer);
        }
    }

    /// <summary>Name of a node for the kernel: of another boot it is another one.</summary>
    public static string PeerName(string node, Member member) => $"{node}.{member.Boot}";

    private static string MemberName(string node, uint instance) => $"{node}.{instance:x8}";

    /// <summary>
    /// What this node is still a member of and no longer uses, unless it left cleanly. A leave that no driver heard
    /// counts too: to replay a clean journal does no harm.
    /// </summary>
    private IEnumerable<Lockspace> Withdrawn(IReadOnlyList<KernelLockspace> there) =>
        from name in _kernel.ConfiguredLockspaces.Order(StringComparer.Ordinal)
        where !_leftCleanly.Contains(name)
            && (_leaving.Contains(name) || !there.Any(one => one.Name == name && one.Id != 0))
        let instance = OwnInstance(name)
        where instance is not null
        select new Lockspace { Name = name, Instance = instance.Value };

    /// <summary>Frees processes that began to wait while no driver listened.</summary>
    private HashSet<string> AnswerMissed(IReadOnlyList<KernelLockspace> there)
    {
        var unexplained = there.Where(lockspace => lockspace.Id != 0).Select(lockspace => lockspace.Name)
            .Except(_leaving).ToHashSet();
        if (unexplained.Count == 0 || _kernel.CountWaiters() <= there.Count - unexplained.Count)
        {
            return [];
        }

        foreach (var lockspace in unexplained)
        {
            _kernel.Answer(lockspace);
        }

        return unexplained;
    }

    private bool HasLeft(string lockspace) => _leaving.Contains(lockspace) && _answered?.Contains(lockspace) == true;

    private void Start(KernelLockspace lockspace, List<(string Node, Member Member, uint Instance)> sharers)
    {
        var wanted = sharers.ToDictionary(
            sharer => MemberName(sharer.Node, sharer.Instance), sharer => sharer.Member, StringComparer.Ordinal);
        var told = _kernel.MembersOf(lockspace.Name);
        // A node that left and came back holds none of its locks any more: it is taken out and added again.
        foreach (var gone in told.Where(name => !wanted.ContainsKey(name)))
        {
            _kernel.RemoveMember(lockspace.Name, gone);
        }

        foreach (var (name, member) in wanted)
        {
            if (!told.Contains(name))
            {
                _kernel.AddMember(lockspace.Name, name, member.Id);
            }
        }

        if (lockspace.Id == 0)
        {
            _kernel.SetId(lockspace.Name, IdOf(lockspace.Name));
        }

        _kernel.Start(lockspace.Name);
        if (lockspace.Id == 0)
        {
            _kernel.Answer(lockspace.Name);
        }
    }

    private void Leave(string lockspace, bool isThere)
    {
        _kernel.Forget(lockspace);
        _leftCleanly.Remove(lockspace);
        if (isThere && _leaving.Contains(lockspace))
        {
            _kernel.Answer(lockspace);
        }
    }

    private IEnumerable<(string Node, Member Member, uint Instance)> SharersOf(string lockspace) =>
        from member in _members
        from shared in member.Member.Lockspaces
        where shared.Name == lockspace
        select (member.Node, member.Member, shared.Instance);

    private uint? OwnInstance(string lockspace)
    {
        var own = _kernel.MembersOf(lockspace).FirstOrDefault(name => name[..name.LastIndexOf('.')] == _node);
        return own is null
            ? null
            : uint.Parse(own[(own.LastIndexOf('.') + 1)..], NumberStyles.HexNumber, CultureInfo.InvariantCulture);
    }

    /// <summary>The number of a lockspace, which all nodes come to by themselves.</summary>
    private static uint IdOf(string lockspace) =>
        BitConverter.ToUInt32(SHA256.HashData(Encoding.UTF8.GetBytes(lockspace))) | 1;
}
