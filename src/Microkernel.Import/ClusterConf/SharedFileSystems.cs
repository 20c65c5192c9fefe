using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.ClusterConf;

/// <summary>cman started the lock manager of GFS on each node at boot; here it is a resource beneath the file systems.</summary>
internal static class SharedFileSystems
{
    private static readonly string[] Types = ["gfs", "gfs2"];

    public static void Import(SourceElement root, ImportContext context)
    {
        var shared = context.Drafts.Where(draft =>
            draft.Object.Resource is { Agent: "ocf:heartbeat:Filesystem" } spec && Types.Contains(spec.Parameters.GetValueOrDefault("fstype"))).ToList();
        if (shared.Count == 0)
        {
            return;
        }

        var manager = NativeResource.Create(NativeResource.LockManager, "dlm", root, context);
        manager.Clone.Interleave = true;
        if (root.Find("name")?.Value is { Length: > 0 } name)
        {
            manager.Set("cluster-name", name);
            manager.Draft.Comment("spec.parameters.cluster-name", "the file systems were made for it");
        }

        foreach (var files in shared)
        {
            Foundation.Put(manager, files, files.Source, context);
        }

        context.Say(
            ChangedMeaning, root, manager.Title,
            "cman started the lock manager at boot; this Resource, a clone, does, before what is mounted from shared disks", manager.Draft);
    }
}
