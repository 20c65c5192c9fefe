using System.Reflection;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Microkernel.Api.Services;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Administration;

/// <summary>The administrator's calls of the API.</summary>
internal sealed class Commands(Site site)
{
    public string Draw(Random random)
    {
        if (random.PickOrNone(site.Hosts.Select(host => host.Core).OfType<SimulatedCore>()) is not { } core)
        {
            return "";
        }
        var type =
            random.OneIn(2) ? ApplyRequest.Descriptor : random.Pick<MethodDescriptor>(ApiSurface.Calls).InputType;
        var request = new MessageDrawer(random, core.Snapshot).Draw(type);
        if (request is ApplyRequest apply && random.OneIn(150))
        {
            apply.Objects.Add(Enumerable.Range(1, Microkernel.Limits.Nodes)
                .SelectMany(number => Stage.Read($"Node blade{number} =")));
        }
        if (request is DeleteRequest delete && random.OneIn(2))
        {
            RemoveReferences(core, delete.Objects.FirstOrDefault(one => one.Kind == "Node")?.Name);
        }
        if (!IsTruthful(core, request))
        {
            return "";
        }

        var isChecked = random.OneIn(2) && !site.World.Has(Faults.Hazards.RandomPlanner) && site.Settle();
        var consequences = isChecked ? new Consequences(site, request) : null;
        if (Call(core, request))
        {
            consequences?.Check();
        }
        return "";
    }

    /// <summary>Changes only what an agent can reload, which a drawn call seldom does.</summary>
    public string Reload(Random random)
    {
        if (random.PickOrNone(site.Leader?.Snapshot.OfKind(Kind.Resource) ?? []) is { } resource)
        {
            Change(Kind.Resource, resource.Name(), found => found.Resource.Parameters["verbose"] = $"{random.Next(9)}");
        }
        return "";
    }

    /// <summary>Changes a declared object on the leader; answers whether that was accepted.</summary>
    public bool Change(Kind kind, string name, Action<Object> change)
    {
        if (site.Leader is not { } leader || leader.Snapshot.Find(kind, name)?.Clone() is not { } found)
        {
            return false;
        }
        change(found);
        return Call(leader, new ApplyRequest { Objects = { found } });
    }

    public bool Call(SimulatedCore core, IMessage request)
    {
        // As mkctl does, which always says whether it is forced.
        if (request is SetLeaveRequest { HasForce: false } leave)
        {
            leave.Force = false;
        }
        var method = ApiSurface.Calls.Single(call => call.InputType == request.Descriptor);
        object service = method.Service == ObjectService.Descriptor ? core.Create<ObjectServiceImpl>()
            : method.Service == IdentityService.Descriptor ? core.Identity
            : core.Operations;
        site.World.Tell("operator", $"{method.Name} {request}");
        return site.Ask(core, () => (Task)service.GetType().GetMethod(method.Name)!
            .Invoke(service, BindingFlags.DoNotWrapExceptions, null, [request, Script.Call], null)!);
    }

    /// <summary>Follows the advice of a refused deletion.</summary>
    private void RemoveReferences(SimulatedCore core, string? node)
    {
        if (node is null)
        {
            return;
        }
        var dependents = NodeReferences.Of(node, [.. core.Snapshot.Objects.Values]).Dependents;
        Call(core, new DeleteRequest { Objects = { dependents.Select(found => found.Reference()) } });
        Change(Kind.Ring, "ring", found =>
            found.Ring.Addresses.Remove(found.Ring.Addresses.FirstOrDefault(address => address.Node == node) ?? new()));
    }

    /// <summary>The administrator makes mistakes, but never says of a host that is on that it is off.</summary>
    private bool IsTruthful(SimulatedCore core, IMessage request) => request switch
    {
        ConfirmFencedRequest confirm => site.Hosts.All(host => host.Name != confirm.Node || IsKeptOff(host)),
        RecoverRequest => site.Hosts.All(host => host.Core == core || IsKeptOff(host)),
        _ => true,
    };

    private static bool IsKeptOff(SimulatedHost host) => host is { HasPower: false, IsBroken: true };
}
