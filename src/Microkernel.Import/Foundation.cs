using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>What a resource stands on, and the old cluster did not say.</summary>
internal static class Foundation
{
    /// <summary>Puts a resource beneath another: on each node it starts first, and the other runs only where it does.</summary>
    public static void Put(NativeResource below, ObjectDraft above, SourceElement from, ImportContext context)
    {
        var name = above.Object.Name();
        Kinds.TryGet("Colocation", out var colocation);
        context.AddOrder(new OrderSpec { First = below.Name, Then = name }, from);
        context.Add(
            new V1.Object
            {
                Colocation = new ColocationSpec { Resource = name, With = below.Name, Score = Scores.Infinity },
            },
            context.Names.Claim(colocation!, $"{name}-with-{below.Name}"),
            from);
    }
}
