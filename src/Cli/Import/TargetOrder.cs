using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>Reports addresses that start before a target whose portal may be open without it.</summary>
internal static class TargetOrder
{
    public static void Report(ImportContext context)
    {
        var resources = context.Drafts.Where(draft => draft.Object.Resource is not null).ToList();
        foreach (var target in resources.Where(draft => MayBeTgt(draft.Object.Resource) || IsOwn(draft.Object)))
        {
            var names = StartedBefore(target.Object.Name(), context);
            var earlier = resources.Select(draft => draft.Object).Where(one => names.Contains(one.Name())).ToList();
            var isPortBlocked = earlier.Exists(one => one.Resource.Agent == "ocf:heartbeat:portblock");
            var harm = MayBeTgt(target.Object.Resource) ? "With tgt, initiators may then hang for good"
                : earlier.Exists(IsOwn) ? "An earlier target opens the portal, so initiators may then be refused"
                : null;
            if (harm is not null && !isPortBlocked && earlier.Find(one => IsAddress(one.Resource)) is { } address)
            {
                context.Say(
                    ImportSeverity.ChangedMeaning, target.Source, target.Object.Title(),
                    $"the address {address.Name()} starts before it, as in the old cluster. {harm} after a"
                        + " failover: start the address last (docs/operator-guide/san.md)",
                    target);
            }
        }
    }

    /// <summary>Returns the resources that groups and orders start before one.</summary>
    public static HashSet<string> StartedBefore(string resource, ImportContext context)
    {
        var objects = context.Drafts.Select(draft => draft.Object).ToList();
        var groups = objects.Where(one => one.Group is { Members.Count: > 0 })
            .ToLookup(one => one.Name(), one => one.Group.Members);
        var ordered = objects.Where(one => one.Order is not null).SelectMany(one => ConstraintPairs.Of(one.Order))
            .Select(pair => (First: Members(pair.First)[^1], Then: Members(pair.Then)[0]));
        var grouped = groups.SelectMany(group => group)
            .SelectMany(members => members.Zip(members.Skip(1), (first, then) => (First: first, Then: then)));
        return Reachable.From(resource, ordered.Concat(grouped).ToLookup(pair => pair.Then, pair => pair.First));

        IList<string> Members(string name) => groups[name].FirstOrDefault() ?? [name];
    }

    public static bool IsAddress(ResourceSpec spec) =>
        spec.Agent is "ocf:heartbeat:IPaddr" or "ocf:heartbeat:IPaddr2" or "ocf:heartbeat:IPv6addr";

    private static bool IsOwn(V1.Object resource) => resource.Resource.Agent == NativeResource.Target;

    private static bool MayBeTgt(ResourceSpec spec) =>
        spec.Agent is "ocf:heartbeat:iSCSITarget" or NativeResource.Target
            ? spec.Parameters.GetValueOrDefault("implementation", "tgt") == "tgt"
            : ExclusiveUses.ServiceOf(spec.Agent) is "tgt" or "tgtd";
}
