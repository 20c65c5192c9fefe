using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Keepalived;

/// <summary>Imports keepalived's VRRP: addresses become a Group, and priorities and checks its Locations.</summary>
internal sealed class KeepalivedImporter(List<string> nodes, ImportContext context)
{
    // One step of priority outweighs the stickiness of 1 that each address has.
    private const int ScorePerPriority = 100;

    private readonly HashSet<string> _checks = [];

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
    }

    /// <summary>Says what takes the place of a statement that is not imported; null where that is not known.</summary>
    public static string? LossOf(string keyword) => keyword switch
    {
        "virtual_router_id" or "advert_int" or "authentication" or "unicast_peer" or "unicast_src_ip" or "mcast_src_ip"
            or "router_id" or "version" => "there is no VRRP: nodes hear each other on the cluster's Rings",
        "virtual_server" or "virtual_server_group" =>
            "Microkernel balances no load; keep keepalived running for this, without its vrrp_instance blocks,"
                + " or use ldirectord (docs/operator-guide/virtual-servers.md)",
        "notify" or "notify_master" or "notify_backup" or "notify_fault" or "notify_stop" =>
            "the script is not run; add what it starts to the Group, or declare an Alert",
        "notification_email" or "smtp_server" or "smtp_alert" => "an Alert sends mail",
        "virtual_routes" => "add a Resource of ocf:heartbeat:Route to the Group",
        "use_vmac" => "the address has the hardware address of its host, and announces it when it moves",
        "rise" or "fall" => "each result of the script takes effect immediately; let the script itself retry",
        "preempt_delay" => "the addresses move back at once",
        "track_process" or "track_file" or "track_bfd" => "it is not tracked; write a vrrp_script and import again",
        _ => null,
    };

    private void AddGroup(List<VirtualRouter> copies)
    {
        var first = copies[0];
        var spec = new GroupSpec { Stickiness = first.Preempts ? 1 : Scores.Infinity };
        var group = Add(new() { Group = spec }, first.Source.Label, first.Source);
        var addresses = copies.SelectMany(copy => copy.Addresses).DistinctBy(one => VirtualRouter.KeyOf(one.Spec));
        spec.Members.AddRange(addresses.Select(address =>
            Add(new() { Resource = address.Spec }, $"ip-{address.Spec.Parameters["ip"]}", address.Source)));
        context.Say(
            ChangedMeaning, first.Source,
            "keepalived took the addresses as soon as their host was silent; here they move only when it is fenced."
                + " Declare fencing, for which watchdogs will do (docs/migrating/keepalived.md)");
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

        AddPriorities(group, copies);
        first.Checks.Distinct().ToList().ForEach(check => AddCheck(group, check, first.Source));
    }

    private void AddPriorities(string group, List<VirtualRouter> copies)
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
            var own = copies.Find(copy => context.Nodes.Mention(copy.Source.File.Host!, copy.Source).Object.Name()
                == node);
            var score = own is null ? Scores.MinusInfinity : own.Priority * ScorePerPriority;
            var location = new LocationSpec { Resource = group, Node = node, Score = score };
            Add(new() { Location = location }, $"{group}-{node}", (own ?? copies[0]).Source);
        }
    }

    private void AddCheck(string group, TrackedCheck check, SourceElement from)
    {
        if (_checks.Add(check.Attribute))
        {
            Add(new() { Resource = check.Spec }, check.Attribute, from);
        }

        var test = new AttributeTest
        {
            Attribute = check.Attribute,
            Comparison = check.Weight == 0 ? AttributeComparison.NotEqual : AttributeComparison.Equal,
            Value = check.IsReversed ? "0" : "1",
        };
        var score = check.Weight == 0 ? Scores.MinusInfinity : check.Weight * ScorePerPriority;
        Add(new() { Location = HostCheck.Location(group, score, test) }, $"{group}-{check.Attribute}", from);
    }

    private string Add(V1.Object made, string name, SourceElement from)
    {
        Kinds.TryGet(made.KindName(), out var kind);
        return context.Add(made, context.Names.Claim(kind!, name), from).Object.Name();
    }
}
