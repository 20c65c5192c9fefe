using Google.Protobuf;
using Microkernel.Drivers.Md;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Drivers.Md.Policy;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Tests.Md;

/// <summary>
/// Hosts, their disks, md and the store, around the driver's policies. Hosts lose power, disks stop answering or are
/// replaced, the driver dies between two steps, and writes to the store lose their answer or take effect late. A disk's
/// data are the set of writes that it has.
/// </summary>
/// <param name="legs">Two for a mirror, more for a RAID 5.</param>
/// <param name="seed">Chooses what happens.</param>
/// <param name="waitsForStore">False plays md with its own metadata, which does not wait for the record.</param>
internal sealed class ArrayModel(int legs, int seed, bool waitsForStore = true)
{
    private readonly Random _random = new(seed);
    private readonly ArraySpec _spec = Arrays.Spec(legs);
    private readonly Host[] _hosts = [.. Enumerable.Range(1, legs).Select(number => new Host($"n{number}"))];
    private readonly HashSet<int> _acknowledged = [];
    private readonly List<(ArrayRecord Record, int Revision)> _late = [];
    private readonly List<ArrayRecord> _backups = [];
    private readonly List<Member> _members = [];
    private (ArrayRecord? Record, int Revision) _stored;
    private (ArrayRecord Record, int Revision)? _known;
    private Host? _holder;
    private bool _isPending, _isCalm;
    private int _writes;

    /// <summary>How often a start was refused, and how often one did without a leg.</summary>
    public (int Refused, int Degraded) Starts { get; private set; }

    /// <summary>The first time that a leg without an acknowledged write was in use; null for never.</summary>
    public string? Loss { get; private set; }

    public bool IsWhole => _holder is not null && _members.Count(one => one.InSync) == legs;

    public void Play(int events)
    {
        _isCalm = false;
        Action[] choices = [Write, Write, Write, Drive, Drive, Drive, Drive, Start, Rebuild, Heal, Harm, Deliver];
        for (var played = 0; played < events; played++)
        {
            choices[_random.Next(choices.Length)]();
            Check();
        }
    }

    /// <summary>The array ends, and the store goes back to any earlier record.</summary>
    /// <param name="isNoticed">Whether the driver learns that the history is another one.</param>
    public void Restore(bool isNoticed)
    {
        End();
        _late.Clear();
        var old = _backups[_random.Next(_backups.Count)];
        _stored = (isNoticed ? old.CarriedInto("restored") : old, _stored.Revision + 1);
    }

    /// <summary>Everything returns, and nothing fails any more.</summary>
    public void Calm()
    {
        const int Rounds = 20;
        _isCalm = true;
        Array.ForEach(_hosts, host => host.Answers = true);
        for (var round = 0; round < Rounds; round++)
        {
            Start();
            Drive();
            Rebuild();
            Check();
        }
    }

    private Host AnyHost() => _hosts[_random.Next(legs)];

    private Host HostOf(Member member) => _hosts.Single(host => host.Node == member.Device);

    private ByteString NewUuid() => ByteString.CopyFromUtf8(_random.GetHexString(16));

    private void Check()
    {
        if (_members.Count(one => one.InSync) >= legs - 1
            && _members.Find(one => one.InSync && !HostOf(one).Data.IsSupersetOf(_acknowledged)) is { } old)
        {
            Loss ??= $"seed {seed}: {old.Device} is in use without an acknowledged write";
        }
    }

    private void Heal() => AnyHost().Answers = true;

    private void Harm()
    {
        var host = AnyHost();
        switch (_random.Next(6))
        {
            case 0 or 1:
                host.Answers = false;
                break;
            case 2:
                host.Answers = false;
                if (host == _holder)
                {
                    End();
                }

                break;
            case 3:
                End();
                break;
            case 4:
                // The driver starts again.
                _known = null;
                break;
            case 5 when _late.Count == 0 && _members.TrueForAll(one => one.Device != host.Node)
                && _stored.Record is { Legs.Count: > 0 } record && !record.CurrentNodes().Contains(host.Node):
                (host.Superblock, host.Data) = (null, []);
                break;
        }
    }

    private void End()
    {
        (_holder, _known) = (null, null);
        _members.Clear();
    }

    private void Write()
    {
        if (_holder is null || _isPending || _members.Count(one => one.InSync) < legs - 1)
        {
            return;
        }

        _writes++;
        foreach (var member in _members.Where(one => one is { IsFaulty: false, Slot: not null }).ToList())
        {
            if (HostOf(member).Answers)
            {
                HostOf(member).Data.Add(_writes);
            }
            else
            {
                Fail(member);
            }
        }

        if (!_isPending && _members.Count(one => one.InSync) >= legs - 1)
        {
            _acknowledged.Add(_writes);
        }
    }

    private void Fail(Member member)
    {
        Change(member, one => one with { InSync = false, IsFaulty = true, IsBlocked = true });
        _isPending = waitsForStore;
    }

    private void Change(Member member, Func<Member, Member> change)
    {
        var index = _members.FindIndex(one => one.Device == member.Device);
        _members[index] = change(_members[index]);
    }

    private void Rebuild()
    {
        var sources = _members.FindAll(one => one.InSync);
        if (new ArrayState(_members).Rebuilding is { } member && HostOf(member).Answers && sources.Count >= legs - 1
            && sources.TrueForAll(one => HostOf(one).Answers))
        {
            HostOf(member).Data.UnionWith(HostOf(sources[0]).Data);
            Change(member, one => one with { InSync = true });
            _isPending = true;
        }
    }

    private void Start()
    {
        // The cluster stops an array that has failed.
        if (_holder is not null && _members.Count(one => one.InSync) < legs - 1)
        {
            End();
        }

        if (_holder is not null)
        {
            return;
        }

        List<Disk> disks = [.. _hosts.Where(host => host.Answers).Select(host => host.Disk)];
        if (new StartPolicy("array", _spec, disks, NewUuid).Decide(_stored.Record)
            is not Verdict.Start(var next, var found))
        {
            Starts = Starts with { Refused = Starts.Refused + 1 };
            return;
        }

        if (!Store(next, _stored.Revision))
        {
            return;
        }

        foreach (var (slot, disk) in found.Where(pair =>
            next.Setup != Setup.Unspecified || next.Legs[pair.Key].State == LegState.Current))
        {
            _hosts.Single(host => host.Node == disk.Node).Superblock = Superblock.Of(next, slot);
        }

        var ready = next.Next();
        ready.Setup = Setup.Unspecified;
        if (next.Setup == Setup.Unspecified || Store(ready, _stored.Revision))
        {
            (_holder, _isPending, _known) = (AnyHost(), true, null);
            _members.AddRange(next.Slots(LegState.Current).Select(slot => new Member(found[slot].Node, slot, true)));
            Starts = Starts with { Degraded = Starts.Degraded + (_members.Count < legs ? 1 : 0) };
        }
    }

    private void Drive()
    {
        if (_holder is null)
        {
            return;
        }

        var (record, revision) = _known ??= (_stored.Record!, _stored.Revision);
        var seen = _members.ConvertAll(one => one with { IsLost = !HostOf(one).Answers });
        switch (RunPolicy.Next(record, new ArrayState(seen, _isPending)))
        {
            case Step.Store(var next, var blocked) when Store(next, revision):
                foreach (var member in _members.Where(one => one.InSync && HostOf(one).Answers))
                {
                    HostOf(member).Superblock = Superblock.Of(next, member.Slot!.Value);
                }

                if (blocked.Count > 0 && _members.FindAll(one => one.InSync && !HostOf(one).Answers) is [_, ..] lost)
                {
                    lost.ForEach(Fail);
                    break;
                }

                // Another leg may fail while the store is written.
                Write();
                Unblock(blocked);
                break;
            case Step.Abandon(var blocked):
                Unblock(blocked);
                break;
            case Step.Fail(var member):
                Fail(member);
                break;
            case Step.Remove(var member):
                _members.RemoveAll(one => one.Device == member.Device);
                break;
            case Step.Activate:
                _isPending = false;
                break;
            case Step.Seek(var slot) when _hosts.Single(one => one.Node == record.Legs[slot].Node) is var host
                && host.Answers && ReturnPolicy.Objection(record, slot, host.Disk, _spec, sectorBytes: 512) is null:
                var admitted = ReturnPolicy.Admit(record, slot, host.Disk, NewUuid());
                if (Store(admitted, revision))
                {
                    host.Superblock = Superblock.Of(admitted, slot);
                    _members.Add(new Member(host.Node, slot, InSync: false));
                }

                break;
        }
    }

    private void Unblock(IEnumerable<Member> members)
    {
        foreach (var member in members)
        {
            Change(member, one => one with { IsBlocked = false, Slot = null });
        }
    }

    /// <summary>Returns whether the driver learns that it succeeded, and lives to act on that.</summary>
    private bool Store(ArrayRecord next, int revision)
    {
        _known = null;
        var fate = _isCalm ? int.MaxValue : _random.Next(8);
        if (fate == 0)
        {
            _late.Add((next, revision));
        }

        if (fate <= 1 || revision != _stored.Revision)
        {
            return false;
        }

        _stored = (next, revision + 1);
        _backups.Add(next);
        _known = fate == 2 ? null : (next, revision + 1);
        return fate > 2;
    }

    private void Deliver()
    {
        if (_late.Count > 0 && _random.Next(3) == 0)
        {
            _stored = _late[0].Revision == _stored.Revision ? (_late[0].Record, _stored.Revision + 1) : _stored;
            _late.RemoveAt(0);
        }
    }

    private sealed class Host(string node)
    {
        public string Node => node;

        public bool Answers { get; set; } = true;

        public Superblock? Superblock { get; set; }

        public HashSet<int> Data { get; set; } = [];

        public Disk Disk => Arrays.Disk(node, Superblock);
    }
}
