using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.ClusterConf;

/// <summary>
/// One script or daemon in several services. rgmanager looked at it only where its service ran; a probe here would take
/// the daemon of another service for a second copy, and stop both.
/// </summary>
internal static class RepeatedResources
{
    public static void KeepApart(ImportContext context)
    {
        var objects = context.Drafts.Select(draft => draft.Object).ToList();
        var bans = objects.Where(one => one.Location?.Score == Scores.MinusInfinity)
            .ToLookup(one => one.Location.Resource, one => one.Location.Node);
        var services = objects.Where(one => one.Group is not null)
            .SelectMany(one => one.Group.Members.Select(member => (member, one.Name()))).ToDictionary();
        var repeated = context.Drafts
            .Where(draft => draft.Object.Resource is not null && services.ContainsKey(draft.Object.Name()))
            .GroupBy(draft => (draft.Object.Resource.Agent, draft.Object.Resource.Parameters))
            .Where(same => same.DistinctBy(draft => services[draft.Object.Name()]).Count() > 1).ToList();
        foreach (var same in repeated)
        {
            var nodes = same.SelectMany(NodesOf).ToList();
            var outcome = nodes.Distinct().Count() == nodes.Count
                ? "several services have it, each on nodes of its own; it is not probed on the nodes of the others"
                : "several services have it and may run on one node, where a probe cannot tell whose it is, and all"
                    + " are restarted; make it one Resource with a clone, and order the services after it";
            foreach (var draft in same)
            {
                nodes.Except(NodesOf(draft)).ToList().ForEach(node => SkipProbe(draft, node, context));
                context.Say(ChangedMeaning, draft.Source, draft.Object.Title(), outcome, draft);
            }
        }

        IEnumerable<string> NodesOf(ObjectDraft draft) =>
            context.Nodes.Names.Except(bans[services[draft.Object.Name()]]);
    }

    private static void SkipProbe(ObjectDraft resource, string node, ImportContext context)
    {
        Kinds.TryGet("Location", out var kind);
        var location = new LocationSpec
        {
            Resource = resource.Object.Name(),
            Node = node,
            Score = Scores.MinusInfinity,
            Discovery = ResourceDiscovery.Never,
        };
        var name = context.Names.Claim(kind!, $"{location.Resource}-not-on-{node}");
        context.Add(new V1.Object { Location = location }, name, resource.Source);
    }
}
