using System.Globalization;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>Builds the meta attributes that describe an instance's clone, by the names that OCF agents know.</summary>
internal static class CloneMeta
{
    /// <summary>Names and values; none for what is not cloned.</summary>
    /// <param name="snapshot">The store.</param>
    /// <param name="instance">The instance's name.</param>
    /// <param name="clone">Its clone, or null.</param>
    /// <param name="action">What the agent does.</param>
    /// <param name="node">This node.</param>
    public static IEnumerable<(string Name, string Value)> Of(
        ClusterSnapshot snapshot, string instance, CloneSpec? clone, ResourceAction action, string node)
    {
        if (clone is null)
        {
            yield break;
        }

        var nodes = snapshot.OfKind(Object.SpecOneofCase.Node)
            .Where(found => found.Node.EffectiveRole() != NodeRole.Witness).Select(found => found.Name()).ToList();
        // Instances that are all the same have no number: the node's place tells them apart for agents that ask.
        yield return ("clone", InstanceNames.NumberOf(instance) ?? Text(Math.Max(0, nodes.IndexOf(node))));
        yield return ("clone-max", Text(clone.HasMax ? clone.Max : nodes.Count));
        yield return ("clone-node-max", Text(clone.HasNodeMax ? clone.NodeMax : 1));
        yield return ("globally-unique", Text(clone.GloballyUnique));
        yield return ("notify", Text(clone.Notify));
        yield return ("ordered", Text(clone.Ordered));
        yield return ("interleave", Text(clone.EffectiveInterleave()));
        yield return ("promotable", Text(clone.Promotable is not null));
        // A leader's request brings these, with all that is planned; a node that acts by itself knows only of its own
        // action.
        if (clone.Notify
            && action is ResourceAction.Start or ResourceAction.Stop or ResourceAction.Promote or ResourceAction.Demote)
        {
            foreach (var (name, value) in CloneInstanceLists.Of(
                snapshot, CloneInstanceLists.Roles(snapshot, InstanceNames.ResourceOf(instance)), Own(action)))
            {
                yield return (name, value);
            }
        }

        if (clone.Promotable is not { } promotable)
        {
            yield break;
        }

        yield return ("promoted-max", Text(promotable.HasMax ? promotable.Max : 1));
        yield return ("promoted-node-max", Text(promotable.HasNodeMax ? promotable.NodeMax : 1));

        ILookup<string, ResourceOnNode> Own(ResourceAction own) =>
            new[] { new ResourceOnNode(node, instance) }.ToLookup(_ => own.ToString().ToLowerInvariant());
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static string Text(bool value) => value ? "true" : "false";
}
