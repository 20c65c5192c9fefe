using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Keepalived;

/// <summary>Imports keepalived's VRRP: addresses become a Group, and priorities and checks its Locations.</summary>
internal sealed class KeepalivedImporter(List<string> nodes, ImportContext context)
{
    private readonly Dictionary<(string Name, ResourceSpec Spec), (NativeResource Clone, List<string?> Nodes)> _checks =
        [];

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var nodes = roots.Where(root => root.File.Host is not null)
            .Select(root => context.Nodes.Declare(root.File.Host!, root).Object.Name()).Distinct().ToList();
        var importer = new KeepalivedImporter(nodes, context);
        var routers = roots.GroupBy(root => root.File.Host)
            .SelectMany(files => VirtualRouter.Read(KeepalivedFiles.InUse([.. files], context), context)).ToList();
        foreach (var empty in routers.Where(router => router.Addresses.Count == 0))
        {
            context.Say(LeftOut, empty.Source, "it has no address");
        }

        foreach (var copies in VirtualRouter.Join(routers.FindAll(router => router.Addresses.Count > 0)))
        {
            importer.AddGroup([.. copies.OrderByDescending(copy => copy.Priority)]);
        }

        foreach (var (clone, users) in importer._checks.Values)
        {
            Restrict(clone, users);
        }
    }

    /// <summary>Says what takes the place of a statement that is not imported; null where that is not known.</summary>
    public static string? LossOf(string keyword) => keyword switch
    {
        "virtual_router_id" or "advert_int" or "authentication" or "unicast_peer" or "unicast_src_ip" or "mcast_src_ip"
            or "router_id" or "version" => "there is no VRRP: nodes hear each other on the cluster's Rings",
        "virtual_server" or "virtual_server_group" =>
            "Microkernel balances no load; keep keepalived running for this, without its vrrp_instance blocks,"
                + " or use ldirectord (docs/operator-guide/virtual-servers.md)",
        "notification_email" or "smtp_server" or "smtp_alert" => "an Alert sends mail",
        "virtual_routes" => "add a Resource of ocf:heartbeat:Route to the Group",
        "use_vmac" => "the address has the hardware address of its host, and announces it when it moves",
        "init_fail" => "the first result of the script counts at once",
        "preempt_delay" => "the addresses move back at once",
        "track_process" or "track_file" or "track_bfd" => "it is not tracked; write a vrrp_script and import again",
        _ => null,
    };

    // Other hosts may lack the script or the interface. A file of an unknown host counts for all.
    private static void Restrict(NativeResource clone, List<string?> users) =>
        clone.Restrict(users.Contains(null) ? [] : [.. users.OfType<string>().Distinct()]);

    private void AddGroup(List<VirtualRouter> copies)
    {
        var first = copies[0];
        var spec = new GroupSpec();
        var group = Add(new() { Group = spec }, first.Source.Label, first.Source);
        var addresses = copies.SelectMany(copy => copy.Addresses).DistinctBy(one => VirtualRouter.KeyOf(one.Spec));
        spec.Members.AddRange(addresses.Select(address =>
            Add(new() { Resource = address.Spec }, $"ip-{address.Spec.Parameters["ip"]}", address.Source)));
        context.Say(
            ChangedMeaning, first.Source,
            "keepalived took the addresses as soon as their host was silent; here they move only when it is fenced."
                + " Declare fencing; on physical hosts, watchdogs will do (docs/migrating/keepalived.md)");
        foreach (var part in copies.Where(copy => copy.Keys.Count < spec.Members.Count))
        {
            context.Say(
                ChangedMeaning, part.Source,
                $"it shares an address with an instance that has further ones; all move together, as Group/{group}");
        }

        foreach (var other in copies.Where(copy => !copy.SaysTheSameAs(first)))
        {
            context.Say(
                LeftOut, other.Source,
                $"its addresses, interfaces or checks differ from {first.Source.File.ShortName},"
                    + " whose settings count for all nodes");
        }

        var preemption = Preemption.Of(copies, spec.Members.Count);
        spec.Stickiness = preemption.Stickiness;
        if (preemption.Difference is { } difference)
        {
            context.Say(ChangedMeaning, first.Source, difference);
        }

        AddPriorities(group, copies, preemption);
        var checks = first.Checks.Distinct()
            .Select(check => (Name: AddCheck(group, check, copies, preemption), check.Weight)).ToList();
        AddScripts(group, copies, [.. checks.Where(check => check.Weight == 0).Select(check => check.Name)]);
    }

    private void AddPriorities(string group, List<VirtualRouter> copies, Preemption preemption)
    {
        if (copies.Find(copy => copy.Source.File.Host is null) is { } nameless)
        {
            context.Say(
                LeftOut, nameless.Source, "priority",
                "the file's host is not known, so no node is preferred; import a folder with NODE/keepalived.conf");
            return;
        }

        foreach (var node in nodes)
        {
            var own = copies.Find(copy => NodeOf(copy.Source) == node);
            var score = own is null ? Scores.MinusInfinity : own.Priority * preemption.PerPriority;
            var location = new LocationSpec { Resource = group, Node = node, Score = score };
            Add(new() { Location = location }, $"{group}-{node}", (own ?? copies[0]).Source);
        }
    }

    private string AddCheck(string group, TrackedCheck check, List<VirtualRouter> copies, Preemption preemption)
    {
        var from = copies[0].Source;
        if (!_checks.TryGetValue((check.Name, check.Spec), out var known))
        {
            known = (AddClone(check.Spec, check.Name, from), []);
            _checks[(check.Name, check.Spec)] = known;
        }

        known.Nodes.AddRange(copies.Select(copy => NodeOf(copy.Source)));
        var name = known.Clone.Name;

        // Only differences between nodes matter, so a gain for a success is the same as a loss for a failure.
        var location = check.Weight == 0
            ? HostCheck.Requirement(group, name)
            : HostCheck.Preference(group, name, Math.Abs(check.Weight) * preemption.PerWeight);
        Add(new() { Location = location }, $"{group}-{name}", from);
        context.AddOrder(HostCheck.Before(name, group), from);
        return name;
    }

    private void AddScripts(string group, List<VirtualRouter> copies, List<string> checks)
    {
        var all = copies.SelectMany(copy => copy.Scripts);
        foreach (var same in all.GroupBy(one => (one.Source.Name, one.Source.Label)))
        {
            var from = same.First().Source;
            var hosts = same.Select(scripts => (Node: NodeOf(scripts.Source), scripts)).ToList();
            var clone = AddClone(NotifyScripts.Merge(hosts, checks), $"{from.Label}-notify", from);
            Restrict(clone, hosts.ConvertAll(host => host.Node));
            checks.ForEach(check => context.AddOrder(HostCheck.Before(check, clone.Name), from));
            context.AddOrder(HostCheck.Before(clone.Name, group), from);
            context.Say(
                ChangedMeaning, from,
                $"{clone.Title} runs its notify scripts. The cluster does not watch what they start; a service that"
                    + $" must run only once belongs in Group/{group}");
        }
    }

    private string? NodeOf(SourceElement block) =>
        block.File.Host is { } host ? context.Nodes.Mention(host, block).Object.Name() : null;

    private NativeResource AddClone(ResourceSpec spec, string name, SourceElement from)
    {
        var clone = NativeResource.Create(spec.Agent, name, from, context);
        clone.Draft.Object.Resource = spec;
        return clone;
    }

    private string Add(V1.Object made, string name, SourceElement from)
    {
        Kinds.TryGet(made.KindName(), out var kind);
        return context.Add(made, context.Names.Claim(kind!, name), from).Object.Name();
    }
}
