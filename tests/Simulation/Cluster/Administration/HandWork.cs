using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Work by hand that the manual allows, in each kind of maintenance. It takes time, and faults strike in it.
/// </summary>
internal sealed class HandWork(Site site, Commands commands, Mishaps mishaps)
{
    public string Draw(Random random)
    {
        if (!site.Settle() || random.PickOrNone(site.Services.Copies.Where(IsDeclared)) is not { } copy)
        {
            return "";
        }
        var name = NameOf(copy);
        var (kind, subject, set) = random.Pick<(Kind, string, Action<Microkernel.V1.Object, bool>)>(
            (Kind.Cluster, "cluster", (found, on) => found.Cluster.Maintenance = on),
            (Kind.Node, copy.Host.Name, (found, on) => found.Node.Maintenance = on),
            (Kind.Resource, name, (found, on) => found.Resource.Maintenance = on),
            (Kind.Resource, name, (found, on) => found.Resource.Managed = !on));
        if (!commands.Change(kind, subject, found => set(found, true)) || !site.Settle()
            || !site.Services.Copies.Contains(copy) || IsReportedTwice(name))
        {
            return $"leaves {subject} alone";
        }

        var work = Work(random, copy);
        if (!random.OneIn(3))
        {
            commands.Change(kind, subject, found => set(found, false));
        }
        return $"while {subject} is left alone, {work} {copy} by hand";
    }

    /// <summary>Starts a service by hand, and then changes a resource so that it means that one.</summary>
    public string Adopt(Random random)
    {
        var id = $"{random.Next()}";
        if (!site.Settle() || random.PickOrNone(site.Hosts.Where(Serves)) is not { } host
            || random.PickOrNone(site.Leader!.Snapshot.OfKind(Kind.Resource)) is not { } resource
            || resource.Resource.Parameters.ContainsKey("config")
            || site.Leader.Snapshot.CloneOf(resource.Name()) is { })
        {
            return "";
        }
        site.Services.Start(host, resource.InstanceName(), id).IsUnseen = true;
        commands.Change(Kind.Resource, resource.Name(), found => found.Resource.Parameters["id"] = id);
        return $"starts a service on {host.Name} by hand, and changes {resource.Name()} to mean it";
    }

    private string Work(Random random, Copy copy)
    {
        var wasPromoted = copy.IsPromoted;
        var onlyDemotes = wasPromoted && random.OneIn(2);
        var others = site.Hosts.Where(host => Serves(host) && site.Services.Find(host, copy.Instance, copy.Id) is null);
        var target = (!wasPromoted && random.OneIn(3) ? random.PickOrNone(others) : null) ?? copy.Host;
        var boot = target.Boots;
        copy.IsPromoted = false;
        if (!onlyDemotes)
        {
            site.Services.End(copy);
        }
        site.Wait(random.Next(8000));
        if (target == copy.Host && random.OneIn(3))
        {
            mishaps.Strike(random);
            site.Wait(random.Next(8000));
        }
        if (target.HasPower && target.Boots == boot)
        {
            var again = site.Services.Start(target, copy.Instance, copy.Id);
            again.IsUnseen = copy.IsUnseen || target != copy.Host;
            if (wasPromoted)
            {
                site.Services.Promote(again);
            }
        }
        site.Disturbed();
        return onlyDemotes ? "demotes and promotes" : target == copy.Host ? "restarts" : $"moves to {target.Name}";
    }

    /// <summary>Starting such a service by hand would be the person's mistake.</summary>
    private bool IsReportedTwice(string resource) => Script.Status(site.Script.Leader).Problems
        .Any(problem => problem.Code == "MK-RESOURCE-MULTIPLE" && problem.About.Name == resource);

    private string NameOf(Copy copy) => InstanceNames.ResourceOf(site.Leader!.Snapshot.Renamed.NameOf(copy.Instance));

    /// <summary>Whether the status shows it, as it is declared.</summary>
    private bool IsDeclared(Copy copy) => !copy.IsUnseen && Serves(copy.Host)
        && site.Leader!.Snapshot.Find(Kind.Resource, NameOf(copy)) is { } declared
        && ServiceAgents.IdOf(copy.Host, declared.Resource.Parameters) == copy.Id;

    /// <summary>A host whose driver has not run since it booted counts as one without the software.</summary>
    private bool Serves(SimulatedHost host) => host.AgentClasses.Contains("model")
        && site.Leader!.Snapshot is var snapshot
        && snapshot.Find(Kind.Node, host.Name)?.Node is { Leave: false, Role: not NodeRole.Witness }
        && !snapshot.Removals.ContainsKey(host.Name);
}
