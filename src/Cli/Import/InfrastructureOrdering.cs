using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>Adds the dependencies of a resource that the old cluster left unstated.</summary>
internal static class InfrastructureOrdering
{
    /// <summary>
    /// Puts a resource beneath another: on each node it starts first, and the other runs only where it does.
    /// </summary>
    public static void Put(NativeResource below, ObjectDraft above, SourceElement from, ImportContext context)
    {
        context.AddOrder(new OrderSpec { First = below.Name, Then = above.Object.Name() }, from);
        Colocate(new ColocationSpec { Resource = above.Object.Name(), With = below.Name }, from, context);
    }

    /// <summary>The same for a disk that must be promoted first.</summary>
    public static void PutPromoted(ObjectDraft disk, ObjectDraft above, SourceElement from, ImportContext context)
    {
        var (first, then) = (disk.Object.Name(), above.Object.Name());
        Colocate(new ColocationSpec { Resource = then, With = first, WithRole = Role.Promoted }, from, context);
        context.AddOrder(
            new OrderSpec
            {
                First = first,
                FirstAction = OrderAction.Promote,
                Then = then,
                ThenAction = OrderAction.Start,
            },
            from);
    }

    private static void Colocate(ColocationSpec spec, SourceElement from, ImportContext context)
    {
        Kinds.TryGet("Colocation", out var kind);
        spec.Score = Scores.Infinity;
        context.Add(
            new V1.Object { Colocation = spec }, context.Names.Claim(kind!, $"{spec.Resource}-with-{spec.With}"), from);
    }
}
