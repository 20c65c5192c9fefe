using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;
using Simulation.Members;
using Simulation.World;

namespace Simulation.Faults;

/// <summary>A short moment of the protocol, which faults at random times seldom hit.</summary>
internal enum FaultAim
{
    None,

    /// <summary>Leaders crash, vote requests arrive late, and each voter crashes right after its vote.</summary>
    Elections,

    /// <summary>One leader after the other is cut off, with writes and reads under way.</summary>
    Leaders,

    /// <summary>All members lose power while their disks are slow and one of them lags.</summary>
    Writes,

    /// <summary>The outgoing voters are cut off as soon as the configuration is joint.</summary>
    Reconfigurations,

    /// <summary>Two voters lose contact, and then either one is told to take over.</summary>
    Takeovers,
}

/// <summary>Causes faults at the moments of a <see cref="FaultAim"/>. It does not know what is planted.</summary>
internal sealed class AimedFaults(SimulationWorld world, Random random, OperatorPlan operatorPlan)
{
    private bool _isActive;
    private bool _awaitsJoint;

    private FaultAim Aim => world.Options.Aim;

    public void Begin()
    {
        _isActive = true;
        world.Network.VoteDelayMsMax = Aim == FaultAim.Elections ? 150 : 0;
        Repeat();
    }

    public void End()
    {
        _isActive = false;
        world.Network.VoteDelayMsMax = 0;
    }

    public void Sent(SimulatedMember sender, Message message)
    {
        if (Aim == FaultAim.Elections && message.VoteResult is { Granted: true, PreVote: false })
        {
            Within(0, () => Reboot(sender));
        }

        if (_isActive && _awaitsJoint && sender.Node is { Role: RaftRole.Leader, Membership.IsJoint: true })
        {
            _awaitsJoint = false;
            Isolate([sender.Id, .. sender.Node.Membership.Configuration.Voters]);
        }
    }

    private void Repeat() => Within(Aim == FaultAim.Reconfigurations ? 2000 : 700, () =>
    {
        Repeat();
        world.Network.HealAll();
        if (world.Active.Where(member => member.IsActing).MaxBy(member => member.Node.Term) is { } leader)
        {
            Strike(leader);
        }
    });

    private void Strike(SimulatedMember leader)
    {
        switch (Aim)
        {
            case FaultAim.Elections:
                Reboot(leader);
                break;
            case FaultAim.Leaders:
                Isolate(leader.Id);
                leader.Pause(random.Next(2) * random.Next(500));
                break;
            case FaultAim.Writes:
                LoseUnsyncedWrites();
                break;
            case FaultAim.Reconfigurations:
                _awaitsJoint = true;
                operatorPlan.ChangeMembership();
                break;
            case FaultAim.Takeovers:
                Isolate(leader.Id);
                Within(300, operatorPlan.TryTakeover);
                Within(600, operatorPlan.TryTakeover);
                break;
        }
    }

    private void LoseUnsyncedWrites()
    {
        var members = world.Active.ToList();
        members[random.Next(members.Count)].WriteMsMax = 200;
        Isolate(members[random.Next(members.Count)].Id);
        Within(150, () =>
        {
            members.ForEach(Reboot);
            Isolate(members[random.Next(members.Count)].Id);
        });
    }

    private void Reboot(SimulatedMember member)
    {
        member.WriteMsMax = 5;
        member.Crash();
        world.Start(member);
    }

    private void Isolate(params ulong[] side)
    {
        world.Trace($"partition: {string.Join(", ", side)}");
        world.Network.HealAll();
        foreach (var other in world.Members.Select(member => member.Id).Except(side))
        {
            foreach (var one in side)
            {
                world.Network.Cut(one, other);
                world.Network.Cut(other, one);
            }
        }
    }

    private void Within(int ms, Action fault) => world.Events.Plan(random.Next(ms), () =>
    {
        if (_isActive)
        {
            fault();
        }
    });
}
