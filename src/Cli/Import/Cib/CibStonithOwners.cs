using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>
/// Finds the node of a fence device that serves one node and has no list that says which. Pacemaker asked the device;
/// what is left in the file is the name of its target, its levels, and the custom of banning a device from the node
/// that it fences (Pacemaker Explained, "Fencing").
/// </summary>
internal static class CibStonithOwners
{
    /// <summary>
    /// Returns the devices with the nodes that they fence; those that fence no known node are left out.
    /// </summary>
    public static List<CibStonithDevice> Assign(CibScope cib)
    {
        var bans = cib.Devices.Select(device => BansOf(device, cib)).ToList();

        // A node that runs no device at all, as one that is there for its vote, is not the target of all.
        var ofAll = bans.Count > 1 ? bans[0].Where(node => bans.TrueForAll(ban => ban.Contains(node))).ToList() : [];
        var banned = cib.Devices.Zip(bans).ToDictionary(
            pair => pair.First, pair => pair.Second.Except(ofAll).ToList() is [var only] ? only : null);
        return [.. cib.Devices.Select(device => Assign(device, banned, cib)).OfType<CibStonithDevice>()];
    }

    private static CibStonithDevice? Assign(
        CibStonithDevice device, Dictionary<CibStonithDevice, string?> banned, CibScope cib)
    {
        var spec = device.Draft.Object.FenceDevice;
        var nodes = device.Hosts.Count > 0 ? device.Hosts : cib.Context.Nodes.Names;
        var ban = banned[device] is { } node && nodes.Contains(node) ? node : null;
        if (nodes.Count < 2)
        {
            return device;
        }

        var agents = AgentTraitsTable.Shipped;
        if (FenceTarget.FixedBy(spec, agents) is { } target
            && nodes.All(n => FenceTarget.Of(spec, new FencingStep(), n, agents)?.Identity == target.Identity))
        {
            return AssignFixed(device, target, nodes, ban, cib);
        }

        if (device.Hosts.Count > 0)
        {
            return device;
        }

        // A site's own agent may take its target by any parameter. Any other finds each node by its name: then a ban
        // tells something only where another such device is banned from another node.
        var isOwnAgent = spec.Agent == "fence_legacy" || !PackagedFenceAgents.Names.Contains(spec.Agent);
        var named = nodes.Where(n => spec.Parameters.Values.Any(value => FenceTarget.IsSameHost(value, n))).ToList();
        var isOneOfSeveral = banned.Any(other => other.Value is not null && other.Value != ban
            && other.Key.Draft.Object.FenceDevice.Agent == spec.Agent);
        return ban is not null && (isOwnAgent || isOneOfSeveral) ? Guess(device, ban, $"it is banned from {ban}", cib)
            : isOwnAgent && named is [var one] ? Guess(device, one, $"a parameter names {one}", cib)
            : device;
    }

    private static CibStonithDevice? AssignFixed(
        CibStonithDevice device, FenceTarget target, IReadOnlyList<string> nodes, string? ban, CibScope cib)
    {
        if (nodes.Where(target.IsNamedAs).ToList() is [var named])
        {
            cib.Context.Say(
                device.Hosts.Count > 0 ? ChangedMeaning : Mapped, device.Element, device.Element.Title,
                $"it always switches {target}, so it fences {named} alone");
            return device with { Hosts = [named] };
        }

        if (cib.Context.Drafts.Any(draft =>
            draft.Object.FencingLevel?.Devices.Any(step => step.Device == device.Draft.Object.Name()) == true))
        {
            // The topology has said whose it is.
            return null;
        }

        if (ban is not null)
        {
            return Guess(device, ban, $"it always switches {target} and is banned from {ban}", cib);
        }

        cib.Context.Say(
            NoCounterpart, device.Element, device.Element.Title,
            $"it always switches {target}, and nothing says which of {string.Join(", ", nodes)} that is: declare a"
                + " FencingLevel with it for that node alone",
            device.Draft);
        return null;
    }

    private static CibStonithDevice Guess(CibStonithDevice device, string node, string why, CibScope cib)
    {
        cib.Context.Say(
            ChangedMeaning, device.Element, device.Element.Title,
            $"{why}, so it fences {node} alone: check that this is the host that it switches", device.Draft);
        return device with { Hosts = [node] };
    }

    // Constraints by pattern, tag, set or group are about many resources, and say nothing of one device's target.
    private static HashSet<string> BansOf(CibStonithDevice device, CibScope cib)
    {
        var clone = device.Element.Parent is { Name: "clone" } parent ? parent.Find("id")?.Value : null;
        return
        [
            .. cib.In("constraints")
                .Where(e => e.Name == "rsc_location" && e.Find("rsc")?.Value is { } id
                    && (id == device.Id || id == clone))
                .SelectMany(location => location.Children.Where(c => c.Name == "rule").Prepend(location))
                .Where(e => CibValues.Score(e.Find("score")?.Value) < 0).ToList()
                .SelectMany(e => NodesOf(e, cib)),
        ];
    }

    // Of a constraint with a node, or of a rule that compares the node's name and nothing else.
    private static IEnumerable<string> NodesOf(SourceElement element, CibScope cib)
    {
        var expression = element.Children is [{ Name: "expression" } only] && only.Find("attribute")?.Value == "#uname"
            ? only : null;
        if ((element.Find("node") ?? expression?.Find("value"))?.Value is not { Length: > 0 } name
            || !cib.IsMember(name))
        {
            return [];
        }

        var node = cib.Context.Nodes.Mention(name, element).Object.Name();
        return expression?.Find("operation")?.Value switch
        {
            null or "eq" => [node],
            "ne" => cib.Context.Nodes.Names.Where(other => other != node),
            _ => [],
        };
    }
}
