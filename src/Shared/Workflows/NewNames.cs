using Microkernel.Model;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Workflows;

/// <summary>Keeps new objects from replacing those that exist.</summary>
public static class NewNames
{
    /// <exception cref="MistakeException">There is such an object.</exception>
    public static void Require(IEnumerable<V1.Object> all, SpecCase kind, string name)
    {
        SpecCase[] kinds = kind is SpecCase.Resource or SpecCase.Group ? [SpecCase.Resource, SpecCase.Group] : [kind];
        if (all.FirstOrDefault(o => o.Name() == name && kinds.Contains(o.SpecCase)) is { } there)
        {
            var edit = $"mkctl edit {there.KindName().ToLowerInvariant()} {name}";
            throw Mistakes.Refused(
                "name", $"There is already a {there.KindName()} named '{name}'",
                $"Change it with 'mkctl set' or '{edit}', or take another name.");
        }
    }

    /// <exception cref="MistakeException">One of the objects exists.</exception>
    public static void Require(IReadOnlyList<V1.Object> all, IEnumerable<V1.Object> objects)
    {
        foreach (var made in objects)
        {
            Require(all, made.SpecCase, made.Name());
        }
    }
}
