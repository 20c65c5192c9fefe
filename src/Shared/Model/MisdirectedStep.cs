using Microkernel.Model.Agents;

namespace Microkernel.Model;

/// <summary>
/// A step of a node's level that switches, or may switch, another node. Using it can power off the survivor, and its
/// "off" says nothing of the node that was lost.
/// </summary>
/// <param name="Level">The FencingLevel.</param>
/// <param name="Index">The step's place in it.</param>
/// <param name="Target">What the step switches.</param>
/// <param name="Others">The other nodes whose target that is, in the order of their names.</param>
public sealed record MisdirectedStep(V1.Object Level, int Index, FenceTarget Target, IReadOnlyList<string> Others)
{
    /// <summary>Gets the node that the step is meant to fence.</summary>
    public string Node => Level.FencingLevel.Node;

    /// <summary>Gets the name of the step's device.</summary>
    public string Device => Level.FencingLevel.Devices[Index].Device;

    /// <summary>Gets why it must not be used, for people.</summary>
    public string Reason => $"it switches {Target}, which is declared for {string.Join(" and ", Others)}";

    /// <summary>
    /// Finds them in a configuration. A target that several nodes have belongs to the one that it is named as; when it
    /// is named as none of them, nobody knows whose it is, and it counts for none.
    /// </summary>
    public static IReadOnlyList<MisdirectedStep> Find(IEnumerable<V1.Object> objects, AgentTraitsTable agents)
    {
        var all =
            objects.Where(o => o.Node is not null || o.FenceDevice is not null || o.FencingLevel is not null).ToList();
        var nodes = all.Where(o => o.Node is not null).Select(o => o.Name()).ToList();
        var devices = all.Where(o => o.FenceDevice is not null).ToLookup(o => o.Name(), o => o.FenceDevice);
        var uses = (
            from level in all
            where level.FencingLevel is not null
            from step in level.FencingLevel.Devices.Index()
            from device in devices[step.Item.Device].Take(1)
            let target = FenceTarget.Of(device, step.Item, level.FencingLevel.Node, agents)
            where target is not null
            select (Step: new MisdirectedStep(level, step.Index, target, []), Device: device)).ToList();
        var users = uses.ToLookup(use => use.Step.Target.Identity, use => use.Step.Node);
        return
        [
            .. uses.Where(use => !use.Step.Target.IsNamedAs(use.Step.Node))
                .Select(use => use.Step with
                {
                    Others =
                    [
                        .. users[use.Step.Target.Identity]
                            .Union(IsDevicesOwn(use.Step, use.Device, agents)
                                ? nodes.Where(use.Step.Target.IsNamedAs)
                                : [])
                            .Where(node => node != use.Step.Node).Order(StringComparer.Ordinal),
                    ],
                })
                .Where(step => step.Others.Count > 0),
        ];
    }

    // A host map or a step may give a node any name, also another node's: somebody has said so for this very node.
    private static bool IsDevicesOwn(MisdirectedStep step, V1.FenceDeviceSpec device, AgentTraitsTable agents) =>
        !device.HostMap.ContainsKey(step.Node) && FenceTarget.FixedBy(device, agents)?.Value == step.Target.Value;
}
