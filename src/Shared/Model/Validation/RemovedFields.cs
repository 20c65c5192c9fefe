using Google.Protobuf;
using Microkernel.V1;

namespace Microkernel.Model.Validation;

/// <summary>
/// Finds what a manifest takes away by not saying it: an apply replaces the object. One that says only
/// <c>maintenance: true</c> of a node removes the node's attributes.
/// </summary>
public static class RemovedFields
{
    /// <summary>Returns a warning; null where nothing is removed.</summary>
    /// <param name="before">What is declared.</param>
    /// <param name="after">What replaces it.</param>
    public static FieldWarning? Find(V1.Object before, V1.Object after)
    {
        if (before.Spec() is not { } old || after.Spec() is not { } wanted || old.Descriptor != wanted.Descriptor)
        {
            return null;
        }

        (old, wanted) = (WithDefaults(old), WithDefaults(wanted));
        var empty = WithDefaults(old.Descriptor.Parser.ParseFrom([]));
        var removed = old.Descriptor.Fields.InDeclarationOrder()
            .Where(field => !IsAs(empty, old, field) && IsAs(empty, wanted, field))
            .Select(field => $"spec.{field.JsonName}").ToList();
        return removed.Count == 0
            ? null
            : after.Warning(
                $"{string.Join(", ", removed)} removed, as the manifest does not have it; "
                + "to change single fields use 'mkctl set'");
    }

    // A node without a role is a member, an order without a kind is mandatory: to leave out the default removes
    // nothing.
    private static IMessage WithDefaults(IMessage spec) => spec switch
    {
        NodeSpec node => new NodeSpec(node) { Role = node.EffectiveRole() },
        OrderSpec order => new OrderSpec(order) { Kind = order.EffectiveKind() },
        _ => spec,
    };

    private static bool IsAs(IMessage empty, IMessage message, Google.Protobuf.Reflection.FieldDescriptor field) =>
        Equals(field.Accessor.GetValue(empty), field.Accessor.GetValue(message))
        && (!field.HasPresence || !field.Accessor.HasValue(message));
}
