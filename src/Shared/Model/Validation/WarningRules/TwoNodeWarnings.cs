using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of two nodes of which one cannot continue when the other loses its power.</summary>
internal static class TwoNodeWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set)
    {
        var nodes = set.Of(SpecOneofCase.Node).ToList();
        if (nodes.Count != 2 || nodes.Exists(node => node.Node.EffectiveRole() == NodeRole.Witness)
            || !EffectiveCluster.Of(set.Of(SpecOneofCase.Cluster).FirstOrDefault()?.Cluster).FencingEnabled)
        {
            yield break;
        }

        var stranded = nodes.Where(node => LevelsOf(set, node) is { Count: > 0 } levels
            && levels.TrueForAll(agents => FailsWithItsHost(set, agents))).ToList();
        if (stranded.Count > 0)
        {
            const string Message = "two nodes do not survive a loss of power: a BMC loses power with its host, and a "
                + "watchdog alone needs a quorum. Add an arbiter, a witness with watchdogs, or a PDU as a further "
                + "level";
            yield return stranded is [var only]
                ? only.Warning(Message)
                : FieldWarnings.General($"{stranded[0].Title()} and {stranded[1].Title()}: {Message}");
        }

        if (HasArbiter(set, nodes[0]) != HasArbiter(set, nodes[1]))
        {
            yield return nodes.Single(node => !HasArbiter(set, node)).Warning(
                "no FencingLevel gives it the arbiter, which is"
                + " used only when both nodes have it");
        }
    }

    /// <summary>Whether one of a node's levels is the arbiter.</summary>
    private static bool HasArbiter(ObjectSet set, V1.Object node) =>
        LevelsOf(set, node).Exists(agents => agents.Contains(BuiltInDevices.Arbiter));

    private static bool FailsWithItsHost(ObjectSet set, List<string> agents) =>
        agents.Exists(agent => agent == BuiltInDevices.Watchdog || set.Agents.OfFenceAgent(agent).FailsWithHost);

    /// <summary>The agents of each level.</summary>
    private static List<List<string>> LevelsOf(ObjectSet set, V1.Object node) =>
    [
        .. set.Of(SpecOneofCase.FencingLevel).Where(level => level.FencingLevel.Node == node.Name())
            .Select(level => level.FencingLevel
            .Devices.Select(step => set.Find(SpecOneofCase.FenceDevice, step.Device)?.FenceDevice.Agent ?? string.Empty)
            .ToList()),
    ];
}
