using Microkernel.V1;
using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>Warns of nodes that cannot be fenced: their resources are not recovered when they fail.</summary>
internal static class FencingWarnings
{
    private const string ExternalPrefix = "external/";

    public static IEnumerable<FieldWarning> Find(ObjectSet set)
    {
        var cluster = set.Of(SpecOneofCase.Cluster).FirstOrDefault();
        if (cluster is not null && !EffectiveCluster.Of(cluster.Cluster).FencingEnabled)
        {
            yield return cluster.Warning("fencing is off: a lost node's resources are not recovered automatically");
            yield break;
        }

        var fenced = set.Of(SpecOneofCase.FencingLevel).Select(l => l.FencingLevel.Node).ToHashSet();
        foreach (var node in set.Of(SpecOneofCase.Node).Where(n => n.Node.EffectiveRole() == NodeRole.Member))
        {
            if (!fenced.Contains(node.Name()))
            {
                yield return node.Warning(
                    "no FencingLevel names it: if it is lost, its resources are not recovered "
                    + "until an operator confirms that it is off");
            }
        }

        foreach (var device in set.Of(SpecOneofCase.FenceDevice))
        {
            if (set.Agents.OfFenceAgent(device.FenceDevice.Agent).ProvesNothing && !device.FenceDevice.TrustAgent)
            {
                yield return device.Warning(
                    $"{device.FenceDevice.Agent} never proves that a node is off, so it never "
                    + "lets a lost node's resources be recovered");
            }
            else if (device.FenceDevice.Agent.StartsWith(ExternalPrefix, StringComparison.Ordinal)
                && !device.FenceDevice.TrustAgent)
            {
                yield return device.Warning(
                    $"{device.FenceDevice.Agent} cannot be asked whether a node is off, so it "
                    + "never lets a lost node's resources be recovered; trustAgent: true accepts its success as "
                    + "proof, but a false success then corrupts data");
            }
            else if (FenceTarget.MissingAsOff.Any(device.FenceDevice.Parameters.ContainsKey)
                && !device.FenceDevice.TrustAgent)
            {
                yield return device.Warning(
                    "missing_as_off is ignored without trustAgent: true, because a wrong"
                    + " name, or a guest that has moved to another host, would count as off and corrupt data");
            }
        }

        var used = set.Of(SpecOneofCase.FencingLevel)
            .SelectMany(l => l.FencingLevel.Devices).Select(d => d.Device).ToHashSet();
        foreach (var device in set.Of(SpecOneofCase.FenceDevice).Where(d => !used.Contains(d.Name())))
        {
            yield return device.Warning("no FencingLevel uses it");
        }
    }
}
