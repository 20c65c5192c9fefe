using Google.Protobuf;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Fields;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;
using PendingOrder = Microkernel.Node.V1.PendingOrder;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Plays an operator who forces nothing, forgets earlier commands, and does not wait for a restart to end. No command
/// that the cluster accepts may cost a service.
/// </summary>
internal sealed class Carelessness
{
    private const string Manifests = "Resource ip = parameters: { id: a }; Resource web = parameters: { id: b }; "
        + "Group site = members: [ip, web]; Resource mail = parameters: { id: c }, utilization: { memory: 2 }; "
        + "Resource db = parameters: { id: d }, clone: { promotable: { max: 1 } }";

    private readonly Site _site;
    private readonly Commands _commands;
    private readonly Mishaps _mishaps;

    public Carelessness(Scenarios.Script script)
    {
        _site = new Site(script);
        _commands = new Commands(_site);
        _mishaps = new Mishaps(_site);
    }

    private IEnumerable<string> Hosts => _site.Hosts.Where(host => !host.IsWitness).Select(host => host.Name);

    public void Play(ClusterOptions options)
    {
        _site.Script.Within(60, () => _site.IsSteady);
        Call(Apply([.. Hosts.Select(host => Edited(Kind.Node, host, one => one.Node.Utilization["memory"] = 4))]));
        Call(Apply([.. Stage.Read(Manifests)]));
        foreach (var step in options.Steps ?? Enumerable.Range(1, Administrator.Steps))
        {
            var random = new Random(HashCode.Combine(options.Seed, step));
            _site.World.Tell("step", $"{step}");
            _mishaps.Repair();
            _site.Settle();
            _site.Script.Within(120, () => _site.IsSteady && _site.Hosts.All(Site.Works));
            var served = new ServedServices(_site);
            _site.World.Agents!.Slow = null;
            if (random.OneIn(3) && !TryBeginRestart(random))
            {
                continue;
            }

            // A fencing may take longer than a call waits.
            var request = Draw(random);
            if (Call(request) || request is FenceRequest)
            {
                served.CheckAfter(request);
            }

            Rejoin();
        }
    }

    /// <summary>Edits or kills a service, and returns while its slow start is under way.</summary>
    private bool TryBeginRestart(Random random)
    {
        if (random.PickOrNone(_site.Services.Copies) is not { } copy)
        {
            return false;
        }

        _site.World.Agents!.Slow = copy.Instance;
        if (random.OneIn(2))
        {
            _site.Services.End(copy);
        }
        else
        {
            var value = $"{random.Next()}";
            Call(Apply(Edited(Kind.Resource, copy.Instance, one => one.Resource.Parameters["option"] = value)));
        }

        _site.Wait(30_000, IsStarting);
        return IsStarting();

        bool IsStarting() => _site.Leader?.Snapshot.Resources.Notable
            .Any(one => one.Key.Resource == copy.Instance && one.Value.Pending == PendingOrder.Start) == true;
    }

    private IMessage Draw(Random random)
    {
        var (resource, host) = (random.Pick("ip", "web", "mail", "db"), random.Pick(Hosts));
        var pin = $"Location {resource}-not-on-{host} = resource: {resource}, node: {host}, score: -INFINITY";
        return random.Next(16) switch
        {
            < 3 => new SetStandbyRequest { Node = host, Standby = !Find(Kind.Node, host).Node.Standby },
            3 => new SetLeaveRequest { Node = host, Leave = true },
            4 or 5 => new FenceRequest { Node = host, Reason = random.Pick("a test", "DRBD is next") },
            6 or 7 => Toggle(Bans.Create(resource, host, Role.Unspecified)),
            8 => Toggle(Stage.Read(pin)[0]),
            9 => Toggle(Stage.Read("Order web-then-mail = first: web, then: mail")[0]),
            10 => Toggle(Stage.Read("Colocation mail-with-web = resource: mail, with: web, score: INFINITY")[0]),
            11 => Edit(spec => spec.Managed = spec is { HasManaged: true, Managed: false }),
            12 => Edit(spec => spec.TargetRole =
                spec.TargetRole == TargetRole.Stopped ? TargetRole.Started : TargetRole.Stopped),
            13 => Edit(spec => spec.Priority = 10 - spec.Priority),
            14 => Apply([.. Hosts.Select(each =>
                Edited(Kind.Node, each, one => one.Node.Utilization["memory"] = random.Pick(1, 4)))]),
            _ => Apply(Edited(Kind.Cluster, "cluster", one => one.Cluster.ShutdownLock = !one.Cluster.ShutdownLock)),
        };

        ApplyRequest Edit(Action<ResourceSpec> edit) =>
            Apply(Edited(Kind.Resource, resource, one => edit(one.Resource)));
    }

    private IMessage Toggle(Object constraint) =>
        _site.Leader!.Snapshot.Find(constraint.SpecCase, constraint.Name()) is null
            ? Apply(constraint)
            : new DeleteRequest { Objects = { constraint.Reference() } };

    private void Rejoin()
    {
        foreach (var node in _site.Leader?.Snapshot.OfKind(Kind.Node).Where(one => one.Node.Leave) ?? [])
        {
            Call(new SetLeaveRequest { Node = node.Name(), Force = true });
        }
    }

    private Object Find(Kind kind, string name) => _site.Leader!.Snapshot.Find(kind, name)!;

    private Object Edited(Kind kind, string name, Action<Object> edit)
    {
        var found = Find(kind, name).Clone();
        edit(found);
        return found;
    }

    private static ApplyRequest Apply(params Object[] objects) => new() { Objects = { objects } };

    private bool Call(IMessage request) => _commands.Call(_site.Leader!, request);
}
