using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>Reports addresses that start before a target of tgt, which can hang initiators for good.</summary>
internal static class TargetOrder
{
    public static void Report(ImportContext context)
    {
        var resources = context.Drafts.Where(draft => draft.Object.Resource is not null).ToList();
        foreach (var target in resources.Where(draft => MayBeTgt(draft.Object.Resource)))
        {
            var names = StartedBefore(target.Object.Name(), [.. context.Drafts.Select(draft => draft.Object)]);
            var earlier = resources.Select(draft => draft.Object).Where(one => names.Contains(one.Name())).ToList();
            var isPortBlocked = earlier.Exists(one => one.Resource.Agent == "ocf:heartbeat:portblock");
            if (!isPortBlocked && earlier.Find(one => IsAddress(one.Resource)) is { } address)
            {
                context.Say(
                    ImportSeverity.ChangedMeaning, target.Source, target.Object.Title(),
                    $"the address {address.Name()} starts before it, as in the old cluster. With tgt, initiators may"
                        + " then hang for good after a failover: start the address last (docs/operator-guide/san.md)",
                    target);
            }
        }
    }

    private static HashSet<string> StartedBefore(string resource, List<V1.Object> objects)
    {
        var groups = objects.Where(one => one.Group is { Members.Count: > 0 })
            .ToLookup(one => one.Name(), one => one.Group.Members);
        var ordered = objects.Where(one => one.Order is not null).SelectMany(one => ConstraintPairs.Of(one.Order))
            .Select(pair => (First: Members(pair.First)[^1], Then: Members(pair.Then)[0]));
        var grouped = groups.SelectMany(group => group)
            .SelectMany(members => members.Zip(members.Skip(1), (first, then) => (First: first, Then: then)));
        return Reachable.From(resource, ordered.Concat(grouped).ToLookup(pair => pair.Then, pair => pair.First));

        IList<string> Members(string name) => groups[name].FirstOrDefault() ?? [name];
    }

    private static bool IsAddress(ResourceSpec spec) =>
        spec.Agent is "ocf:heartbeat:IPaddr" or "ocf:heartbeat:IPaddr2" or "ocf:heartbeat:IPv6addr";

    private static bool MayBeTgt(ResourceSpec spec) =>
        spec.Agent is "ocf:heartbeat:iSCSITarget" or NativeResource.Target
            ? spec.Parameters.GetValueOrDefault("implementation", "tgt") == "tgt"
            : ExclusiveUses.ServiceOf(spec.Agent) is "tgt" or "tgtd";
}
