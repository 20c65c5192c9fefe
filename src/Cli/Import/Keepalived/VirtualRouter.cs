using System.Net;
using System.Net.Sockets;
using Microkernel.Import.Sources;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Keepalived;

/// <summary>Addresses that move together, as one host has them: a sync group, or an instance that is in none.</summary>
internal sealed class VirtualRouter
{
    private const int PriorityDefault = 100, PriorityOfOwner = 255;

    private VirtualRouter(
        SourceElement source, List<SourceElement> instances, List<SourceElement> files, ImportContext context)
    {
        Source = source;
        foreach (var instance in instances)
        {
            var link = instance.Setting("interface")?.FirstOrDefault();
            instance.Entries("virtual_ipaddress").Concat(instance.Entries("virtual_ipaddress_excluded")).ToList()
                .ForEach(entry => AddAddress(entry, link, context));
            Priority = Math.Max(Priority, PriorityOf(instance));

            // keepalived.conf(5): nopreempt has no effect where the first state is MASTER.
            var isMaster = instance.Setting("state") is ["MASTER"];
            Preempts |= instance.Setting("nopreempt") is null || isMaster;
            if (instance.Setting("dont_track_primary") is null && link is not null)
            {
                Checks.Add(TrackedCheck.OfLink(link, []));
            }
        }

        Checks.AddRange(instances.Union([source]).SelectMany(block => TrackedCheck.Read(block, files, context)));
        if (WhyWeightsCountedLess(instances.Count) is { } why)
        {
            context.Say(ChangedMeaning, source, $"{why}; here the weights count in full, and may move the addresses");
        }

        if (Addresses is [var first, ..])
        {
            var address = first.Spec.Parameters["ip"];
            Scripts.AddRange(instances.Union([source])
                .Select(block => NotifyScripts.Read(block, address, PriorityOf(block), files, context))
                .OfType<NotifyScripts>());
        }
    }

    public SourceElement Source { get; }

    public int Priority { get; }

    public bool Preempts { get; }

    public List<(ResourceSpec Spec, SourceElement Source)> Addresses { get; } = [];

    public List<TrackedCheck> Checks { get; } = [];

    public List<NotifyScripts> Scripts { get; } = [];

    public HashSet<string> Keys => [.. Addresses.Select(address => KeyOf(address.Spec))];

    /// <summary>Returns what tells addresses apart: a link-local one may be on several links.</summary>
    public static string KeyOf(ResourceSpec address) => IPAddress.Parse(address.Parameters["ip"]).IsIPv6LinkLocal
        ? $"{address.Parameters["ip"]}%{address.Parameters.GetValueOrDefault("nic")}"
        : address.Parameters["ip"];

    /// <summary>Joins those that share an address, whatever they are called, so that it is declared once.</summary>
    public static IEnumerable<IEnumerable<VirtualRouter>> Join(List<VirtualRouter> routers)
    {
        var holders = routers.SelectMany(router => router.Keys.Select(key => (key, router)))
            .ToLookup(pair => pair.key, pair => pair.router);
        var seen = new HashSet<VirtualRouter>();
        var followed = new HashSet<string>();
        foreach (var router in routers.Where(seen.Add))
        {
            List<VirtualRouter> joined = [router];
            for (var at = 0; at < joined.Count; at++)
            {
                joined.AddRange(joined[at].Keys.Where(followed.Add).SelectMany(key => holders[key]).Where(seen.Add));
            }

            yield return joined;
        }
    }

    /// <summary>Reads those in the files of one host.</summary>
    public static IEnumerable<VirtualRouter> Read(List<SourceElement> files, ImportContext context)
    {
        var alone = files.SelectMany(file => file.TakeChildren("vrrp_instance")).ToList();
        foreach (var group in files.SelectMany(file => file.TakeChildren("vrrp_sync_group")))
        {
            var names = group.Entries("group").SelectMany(entry => entry.Arguments().Prepend(entry.Name)).ToList();
            var members = alone.FindAll(instance => instance.File == group.File && names.Contains(instance.Label));
            members = members.Count > 0 ? members : alone.FindAll(instance => names.Contains(instance.Label));
            alone.RemoveAll(members.Contains);
            foreach (var missing in names.Except(members.Select(member => member.Label)))
            {
                context.Say(LeftOut, group, $"its instance {missing} is not found");
            }

            yield return new VirtualRouter(group, members, files, context);
        }

        foreach (var instance in alone)
        {
            yield return new VirtualRouter(instance, [instance], files, context);
        }
    }

    public bool SaysTheSameAs(VirtualRouter other) => Checks.ToHashSet().SetEquals(other.Checks)
        && Addresses.Select(one => one.Spec).ToHashSet().SetEquals(other.Addresses.Select(one => one.Spec));

    private static int PriorityOf(SourceElement block) =>
        block.Name == "vrrp_sync_group" ? 0 : block.Setting("priority").Number() ?? PriorityDefault;

    private string? WhyWeightsCountedLess(int instances)
    {
        var weights = Checks.Distinct().Select(check => (long)check.Weight).Where(weight => weight != 0).ToList();
        if (weights.Count == 0)
        {
            return null;
        }

        if (instances > 1 && Source.Setting("sync_group_tracking_weight") is null)
        {
            return "keepalived ignored checks with a weight in a sync group";
        }

        if (Priority == PriorityOfOwner)
        {
            return "keepalived ignored weights at priority 255";
        }

        var highest = Priority + weights.Where(weight => weight > 0).Sum();
        var lowest = Priority + weights.Where(weight => weight < 0).Sum();
        return highest >= PriorityOfOwner || lowest < 1 ? "keepalived kept the priority between 1 and 254" : null;
    }

    private void AddAddress(SourceElement entry, string? link, ImportContext context)
    {
        var parts = entry.Name.Split('/', 2);
        if (!IPAddress.TryParse(parts[0], out var address))
        {
            context.Say(LeftOut, entry, "expected an IP address");
            return;
        }

        var spec = new ResourceSpec { Agent = "ocf:heartbeat:IPaddr2" };
        spec.Parameters["ip"] = address.ToString();
        spec.Parameters["cidr_netmask"] =
            parts.ElementAtOrDefault(1) ?? (address.AddressFamily == AddressFamily.InterNetwork ? "32" : "128");
        var words = new Queue<string>(link is null ? entry.Arguments() : ["dev", link, .. entry.Arguments()]);
        while (words.TryDequeue(out var word))
        {
            var parameter = word switch { "dev" => "nic", "brd" => "broadcast", "label" => "iflabel", _ => null };
            if (parameter is not null && words.TryDequeue(out var value))
            {
                // The agent puts the interface before a label itself.
                spec.Parameters[parameter] = word == "label" ? value.Split(':')[^1] : value;
            }
            else
            {
                context.Say(NoCounterpart, entry, word, "of an address, only dev, brd and label are read");
            }
        }

        // keepalived also watches the interface of each address.
        if (spec.Parameters.TryGetValue("nic", out var own) && own != link)
        {
            Checks.Add(TrackedCheck.OfLink(own, []));
        }

        Addresses.Add((spec, entry));
    }
}
