using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>Puts the targets of IET in the place of the resource that ran its init script.</summary>
internal static class IetService
{
    public static bool Is(string agent) => (ExclusiveUses.ServiceOf(agent) ?? agent).Split(':', '/')[^1]
        is "iscsitarget" or "iscsi-target" or "ietd";

    public static void Replace(List<IetTarget> targets, IetParameters parameters, ImportContext context)
    {
        var scripts = ScriptsIn(context);
        if (scripts.Count == 0)
        {
            targets.ForEach(target => AddAlone(target, parameters, context));
            return;
        }

        var hosts = targets.SelectMany(HostsOf).ToHashSet();
        foreach (var target in targets.Where(target => hosts.Except(HostsOf(target)).Any()))
        {
            context.Say(
                ChangedMeaning, target.Source, target.Source.Title,
                $"it is not in the file of {string.Join(", ", hosts.Except(HostsOf(target)))}, but now starts there too:"
                    + " remove it, unless each host has its disks");
        }

        // Some sites list the script once for each disk.
        var shares = targets.ToLookup(target => scripts.Find(script => Follows(script, target, context)) ?? scripts[0]);
        foreach (var script in scripts)
        {
            if (shares[script].Any())
            {
                Replace(script, [.. shares[script]], parameters, context);
            }
            else
            {
                context.GroupOf(script)?.Object.Group.Members.Remove(script.Object.Name());
                context.LeaveOut(script, "other resources export all targets of IET");
            }
        }
    }

    /// <summary>Reports the init scripts that no ietd.conf has replaced.</summary>
    public static void ReportKept(ImportContext context)
    {
        foreach (var script in ScriptsIn(context))
        {
            var agent = script.Object.Resource.Agent;
            context.Say(
                ChangedMeaning, script.Source, script.Source.Title,
                $"{agent} is kept, but Debian no longer ships the iSCSI Enterprise Target: import ietd.conf and"
                    + $" initiators.allow too, and {NativeResource.Target} replaces it (or --resource-agent {agent}=NEW)",
                script);
        }
    }

    private static IEnumerable<string> HostsOf(IetTarget target) =>
        target.Copies.Select(copy => copy.File.Host).OfType<string>();

    private static List<ObjectDraft> ScriptsIn(ImportContext context) =>
        [.. context.Drafts.Where(draft => draft.Object.Resource is { } spec && Is(spec.Agent))];

    private static void AddAlone(IetTarget target, IetParameters parameters, ImportContext context)
    {
        var resource = NativeResource.Create(
            NativeResource.Target, TargetCopies.ShortName(target.Iqn), target.Source, context);
        parameters.Set(target, resource);
        context.Say(
            ChangedMeaning, target.Source, target.Source.Title,
            "no resource ran the init script iscsitarget or iscsi-target, so no address moves with the target; put it"
                + " into a Group, before its address",
            resource.Draft);
        TargetCopies.Place(target.Copies, resource, context);
        TieToDisks(resource.Draft, target, context);
    }

    // The first target is the script's own resource, so that its constraints and settings stay.
    private static void Replace(
        ObjectDraft script, List<IetTarget> targets, IetParameters parameters, ImportContext context)
    {
        var spec = script.Object.Resource;
        script.Comment("spec.agent", $"was {spec.Agent}");
        spec.Agent = NativeResource.Target;
        spec.Parameters.Clear();
        var group = context.GroupOf(script) ?? (targets.Count > 1 ? Wrap(script, targets[0], context) : null);
        List<NativeResource> resources = [NativeResource.Replace(script, context)];
        foreach (var target in targets.Skip(1))
        {
            var next = NativeResource.Create(
                NativeResource.Target, TargetCopies.ShortName(target.Iqn), target.Source, context);
            next.Draft.Object.Resource = spec.Clone();
            var members = group!.Object.Group.Members;
            members.Insert(members.IndexOf(resources[^1].Name) + 1, next.Name);
            resources.Add(next);
        }

        foreach (var order in context.Drafts.Select(draft => draft.Object.Order)
            .Where(order => order?.First == resources[0].Name))
        {
            order.First = resources[^1].Name;
        }

        context.Say(
            ChangedMeaning, script.Source, script.Source.Title,
            $"the targets of ietd.conf replace the init script: {string.Join(", ", resources.Select(one => one.Title))}",
            script);
        foreach (var (target, resource) in targets.Zip(resources))
        {
            parameters.Set(target, resource);
            TieToDisks(resource.Draft, target, context);
        }

        new AddressOrder(group ?? script, resources[^1], context).PutLast();
    }

    // The group takes the script's name, and with it the constraints.
    private static ObjectDraft Wrap(ObjectDraft script, IetTarget first, ImportContext context)
    {
        Kinds.TryGet("Resource", out var kind);
        var (name, spec) = (script.Object.Name(), script.Object.Resource);
        script.Object.Metadata.Name = context.Names.Claim(kind!, TargetCopies.ShortName(first.Iqn));
        var group = new GroupSpec { Members = { script.Object.Name() }, Clone_ = spec.Clone_ };
        spec.Clone_ = null;
        return context.Add(new V1.Object { Group = group }, name, script.Source);
    }

    private static void TieToDisks(ObjectDraft resource, IetTarget target, ImportContext context)
    {
        // AutoPromotion ties those that no cluster manager promoted.
        foreach (var disk in DisksOf(target, context).Where(disk => !disk.IsNew && !IsAfter(resource, disk, context)))
        {
            var unit = context.GroupOf(resource) ?? resource;
            InfrastructureOrdering.PutPromoted(disk.Draft, unit, target.Source, context);
            context.Say(
                ChangedMeaning, target.Source, target.Source.Title,
                $"it exports the disk of {disk.Title}, so it runs where that is promoted (a Colocation), and starts"
                    + " after that (an Order)",
                resource);
        }
    }

    private static bool Follows(ObjectDraft script, IetTarget target, ImportContext context) =>
        DisksOf(target, context).Exists(disk => IsAfter(script, disk, context));

    private static bool IsAfter(ObjectDraft resource, NativeResource disk, ImportContext context) =>
        TargetOrder.StartedBefore(resource.Object.Name(), context).Contains(disk.Name);

    private static List<NativeResource> DisksOf(IetTarget target, ImportContext context)
    {
        var user = new V1.Object { Resource = new ResourceSpec() };
        target.Luns.ForEach(lun => user.Resource.Parameters[$"{lun.Number}"] = lun.Path);
        var used = DiskUsers.Find(context.Disks.Values.Select(disk => disk.Draft.Object).Append(user))
            .Where(use => use.Disks.Count == 1).Select(use => use.Disks[0].Name()).ToHashSet();
        return [.. context.Disks.Values.Where(disk => used.Contains(disk.Name))];
    }
}
