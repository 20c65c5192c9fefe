using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.ClusterConf;

/// <summary>
/// What all nodes of cman had at once: the lock manager, clvmd, and GFS that several services mounted. Here each is a
/// clone that the services depend on.
/// </summary>
internal sealed class SharedStorage(SourceElement root, ImportContext context)
{
    public void Import()
    {
        var mounts = context.Drafts.Where(draft => draft.Object.Resource is { Agent: "ocf:heartbeat:Filesystem" } spec
            && spec.Parameters.GetValueOrDefault("fstype") is "gfs" or "gfs2").ToList();
        var scripts = context.Drafts.Where(draft => draft.Object.Resource?.Agent is "lsb:clvmd" or "lsb:clvm").ToList();
        var clvmd = root.TakeChildren("clvmd").Concat(scripts.Select(script => script.Source)).FirstOrDefault();
        if (mounts.Count == 0 && clvmd is null)
        {
            return;
        }

        var locks = context.LockManager = AddLockManager();
        if (clvmd is not null)
        {
            var volumes = AddVolumeLocks(clvmd);
            InfrastructureOrdering.Put(locks, volumes.Draft, clvmd, context);
            ShareAmongServices(locks = volumes, scripts);
            foreach (var activated in context.Drafts
                .Where(draft => draft.Object.Resource?.Agent == SharedVolumes.Activator).ToList())
            {
                InfrastructureOrdering.Put(volumes, activated, clvmd, context);
            }
        }

        foreach (var same in mounts.GroupBy(draft => (ParameterOf(draft, "device"), ParameterOf(draft, "directory"))))
        {
            var files = NativeResource.Keep(same.First(), context);
            InfrastructureOrdering.Put(locks, files.Draft, files.Draft.Source, context);
            if (same.Count() > 1)
            {
                ShareAmongServices(files, [.. same]);
                context.Say(
                    ChangedMeaning, files.Draft.Source, files.Title,
                    "several services mounted it: it is one clone, mounted on all nodes, and they depend on it",
                    files.Draft);
            }
        }
    }

    private static string? ParameterOf(ObjectDraft draft, string name) =>
        draft.Object.Resource.Parameters.GetValueOrDefault(name);

    private NativeResource AddLockManager()
    {
        var manager = NativeResource.Create(NativeResource.LockManager, "dlm", root, context);
        manager.Clone.Interleave = true;
        if (root.Find("name")?.Value is { Length: > 0 } name)
        {
            manager.Set("cluster-name", name);
            manager.Draft.Comment("spec.parameters.cluster-name", "the file systems were made for it");
        }

        context.Say(
            ChangedMeaning, root, manager.Title,
            "cman started the lock manager at boot; this cloned Resource now starts it before shared disks are mounted",
            manager.Draft);
        return manager;
    }

    private NativeResource AddVolumeLocks(SourceElement clvmd)
    {
        var volumes = NativeResource.Create(SharedVolumes.Agent, "lvmlockd", clvmd, context);
        volumes.Set(SharedVolumes.ActivatesAll, "true");
        context.Say(ChangedMeaning, clvmd, volumes.Title, SharedVolumes.Conversion, volumes.Draft);
        return volumes;
    }

    /// <summary>
    /// Has a clone take the place of members of services; these services, and all guests, depend on it.
    /// </summary>
    private void ShareAmongServices(NativeResource clone, List<ObjectDraft> members)
    {
        clone.Clone.Interleave = true;
        foreach (var guest in context.Drafts.Where(draft => draft is { Source.Name: "vm", Object.Resource: not null })
            .ToList())
        {
            InfrastructureOrdering.Put(clone, guest, guest.Source, context);
        }

        foreach (var member in members)
        {
            var service = context.Drafts.First(
                draft => draft.Object.Group?.Members.Contains(member.Object.Name()) == true);
            service.Object.Group.Members.Remove(member.Object.Name());
            if (member != clone.Draft)
            {
                context.Remove(member);
            }

            if (service.Object.Group.Members.Count > 0)
            {
                InfrastructureOrdering.Put(clone, service, service.Source, context);
            }
            else
            {
                RemoveEmptied(service, clone);
            }
        }
    }

    private void RemoveEmptied(ObjectDraft service, NativeResource clone)
    {
        var name = service.Object.Name();
        foreach (var draft in context.Drafts.ToList())
        {
            if (draft.Object.Order is { } order && order.First == name)
            {
                order.First = clone.Name;
            }
            else if (draft == service || Binds(draft.Object, name))
            {
                context.Remove(draft);
            }
        }

        context.Say(
            ChangedMeaning, service.Source, $"there is no Group/{name}: clones on all nodes do all that it did");
    }

    private static bool Binds(V1.Object constraint, string name) =>
        constraint.Location?.Resource == name || constraint.Order?.Then == name
        || (constraint.Colocation is { } colocation && (colocation.Resource == name || colocation.With == name));
}
