using Microkernel.Import.Export;
using Microkernel.Replay;
using Microkernel.V1;

namespace Microkernel.Cli.Upgrades;

/// <summary>Plans a cluster with the scheduler of this program, which is that of the cores to come.</summary>
internal static class UpgradePreview
{
    /// <summary>Returns what it would do to resources that run, a line each.</summary>
    public static IReadOnlyList<string> Disturbances(IReadOnlyList<V1.Object> objects, GetStatusResponse status)
    {
        var options = new CibSimulationOptions { Now = status.Time?.ToDateTimeOffset() };
        return
        [
            .. CibSimulation.Run(CibExport.ToXml(objects, null, status), options).Actions
                .Where(action => action.Operation is "stop" or "demote" or "migrate_to"
                    && status.Resources.Any(r => r.Name == action.Resource))
                .Select(action => $"{action.Operation} {action.Resource} on {action.Node}: {action.Reason}"),
        ];
    }
}
