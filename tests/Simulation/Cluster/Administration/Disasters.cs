using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Administration;

/// <summary>The two ways in which a store goes back in time.</summary>
internal sealed class Disasters(Site site, Commands commands)
{
    private (byte[] State, long Revision, int Hosts)? _backup;

    public string BackUp()
    {
        if (site.Leader is not { } leader)
        {
            return "";
        }
        var machine = (StoreMachine)site.Hosts.First(host => host.Core == leader).Member.Machine;
        using var state = new MemoryStream();
        machine.WriteTo(state);
        _backup = (state.ToArray(), machine.Store.Replica.View().Revision, site.Hosts.Count());
        return "takes a backup";
    }

    /// <summary>As the manual has it: the services keep running. One core starts later than the others.</summary>
    public string Restore(Random random)
    {
        var late = random.Pick(site.Hosts);
        return Restore(host => random.Next(host == late ? 15_000 : 1000));
    }

    public string Restore(Func<SimulatedHost, int> startDelayMs)
    {
        if (_backup is not { } backup || backup.Hosts != site.Hosts.Count())
        {
            return "";
        }
        var members = new Configuration();
        foreach (var host in site.Hosts)
        {
            host.IsCoreBroken = true;
            host.StopCore();
            members.Members.Add(new Member { Id = host.Id, Name = host.Name, Witness = host.IsWitness });
            members.Voters.Add(host.Id);
        }
        site.Wait(8000);
        site.World.Tell("operator", "restores the backup");
        site.World.Consensus.Oracle.Restored();
        var term = site.World.Hosts.Max(host => host.Member.Node.Term) + RaftNode.EpochTerms;
        foreach (var host in site.Hosts)
        {
            host.Member.Restore(members, term, backup.State);
            host.RestoredRevision = backup.Revision;
            host.IsCoreBroken = false;
            host.After(startDelayMs(host), host.StartCore);
        }
        foreach (var copy in site.World.Agents?.Services.Copies ?? [])
        {
            copy.IsUnseen = true;
        }
        site.Wait(5000);
        site.Disturbed();
        return "restores the backup";
    }

    /// <summary>Of two hosts one is fenced, the other breaks, and the first continues with what it had.</summary>
    public string Recover(Random random)
    {
        if (site.Hosts.OrderBy(_ => random.Next()).ToList() is not [var first, var second] || !site.Settle()
            || second.Core is null || !first.HasPower)
        {
            return "";
        }
        commands.Call(second.Core, new FenceRequest { Node = first.Name });
        site.Settle();
        if (first.HasPower)
        {
            return "";
        }
        Script.Break(second);
        first.IsBroken = false;
        first.PowerOn();
        site.Wait(9000);
        if (first.Core is { } core && commands.Call(core, new RecoverRequest()))
        {
            site.Wait(3000);
            site.World.Check(
                site.Leader?.Snapshot.FenceRequests.ContainsKey(first.Name) != true, "a request is carried out once",
                $"{first.Name} is to be fenced again after its recovery");
        }
        site.Disturbed();
        return $"fences {first.Name}; {second.Name} breaks, and {first.Name} is recovered";
    }
}
