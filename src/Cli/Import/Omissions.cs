using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import;

/// <summary>What matters because none of the files says it.</summary>
internal static class Omissions
{
    public static void Report(ImportContext context)
    {
        foreach (var draft in context.Drafts)
        {
            if (AdviceOn(draft.Object.FenceDevice) is { } advice)
            {
                context.Say(
                    ChangedMeaning, draft.Source, draft.Object.Title(),
                    $"{advice} (docs/operator-guide/cloud-fencing.md)", draft);
            }
            else if (draft.Object.Resource is { Agent: NativeResource.Drbd } disk
                && disk.Parameters.Keys.All(name => name == "resource"))
            {
                context.Say(
                    ChangedMeaning, draft.Source, draft.Object.Title(),
                    "it cannot start, because no file has its addresses, device and disk; import drbd.conf and the"
                        + " files of drbd.d together with this one",
                    draft);
            }
        }
    }

    /// <summary>Tells whether the files name no members and no settings, as those of a single service do.</summary>
    public static bool LacksCluster(ImportContext context) => context.ClusterSources.All(source =>
        source is { Name: "configuration", Style: not SourceStyle.Xml }
        && !source.Children.Any(part => part.Name is "nodes" or "crm_config" or "rsc_defaults" or "op_defaults"
            && part.Children.Count > 0));

    private static string? AdviceOn(V1.FenceDeviceSpec? device) => device switch
    {
        { Agent: "fence_gce" } =>
            "the instance is shut down and not reset, which takes longer; raise timeout, and with two nodes the delay",
        { Agent: "fence_aws" or "fence_azure_arm", Timeout: null } =>
            "the default timeout may end before the instance has stopped; raise timeout",
        { Agent: "fence_aws_vpc_net" } => "a cut network is no proof here, unless the device has trustAgent",
        { Agent: "fence_kdump" } =>
            "set attempts to 1, or the next level waits twice; kdump.conf needs fence_kdump_nodes without Pacemaker",
        _ => null,
    };
}
