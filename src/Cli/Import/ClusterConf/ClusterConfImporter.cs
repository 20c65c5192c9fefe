using Microkernel.Import.Sources;
using Microkernel.Import.TieBreakers;

namespace Microkernel.Import.ClusterConf;

/// <summary>Imports cluster.conf(5) of the Red Hat Cluster Suite: cman, fenced, rgmanager.</summary>
internal static class ClusterConfImporter
{
    public static void Import(SourceElement root, ImportContext context)
    {
        ClusterSection.Import(root, context);
        var devices = FenceDeviceSection.Import(root, context);
        var nodes = NodeSection.Import(root, devices, context);
        QuorumDevices.ReadDisk(root, context);
        ServiceSection.Import(root, nodes, context);
        new SharedStorage(root, context).Import();
        RepeatedResources.KeepApart(context);
    }
}
