using Microkernel.Model.Validation;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>The parts of a cluster's configuration that refer to one node.</summary>
/// <param name="Dependents">Objects that cannot be without the node.</param>
/// <param name="Kept">These and the Node itself, ready to be applied when there is a node of that name again.</param>
public sealed record NodeReferences(IReadOnlyList<V1.Object> Dependents, IReadOnlyList<V1.Object> Kept)
{
    /// <summary>Finds the part of a node.</summary>
    public static NodeReferences Of(string node, IReadOnlyCollection<V1.Object> all)
    {
        var self = all.Single(o => o.SpecCase == V1.Object.SpecOneofCase.Node && o.Name() == node);

        // What the rules find wrong once the node is gone refers to it. Rings lose and gain their member by themselves.
        var orphans = ObjectValidator.ValidateChange(all, [.. all.Where(o => o != self)], [])
            .Select(problem => (problem.Kind, problem.Name)).ToHashSet();
        List<V1.Object> dependents =
        [
            .. all.Where(o => o.SpecCase != V1.Object.SpecOneofCase.Ring && orphans.Contains((o.KindName(), o.Name()))),
        ];
        return new NodeReferences(dependents, [.. dependents.Append(self).Select(AsNew)]);
    }

    private static V1.Object AsNew(V1.Object known)
    {
        var copy = known.Clone();
        copy.Metadata = new ObjectMeta
        {
            Name = known.Name(),
            Labels = { known.Metadata.Labels },
            Annotations = { known.Metadata.Annotations },
        };
        if (copy.Node is { } spec)
        {
            // The new machine has a number of its own, and shall run.
            (spec.Id, spec.Leave, spec.Standby) = (0, false, false);
        }

        return copy;
    }
}
