using System.Collections;
using Google.Protobuf;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>Common accessors of objects.</summary>
public static class ObjectExtensions
{
    /// <summary>Returns the kind.</summary>
    /// <exception cref="ArgumentException">The object has no spec.</exception>
    public static Kind Kind(this V1.Object @object) => Kinds.Get(@object.SpecCase);

    /// <summary>Returns the name of the kind, or an empty text for an object without a spec.</summary>
    public static string KindName(this V1.Object @object) =>
        @object.SpecCase == V1.Object.SpecOneofCase.None ? string.Empty : Kinds.Get(@object.SpecCase).Name;

    /// <summary>Returns the name, or an empty text for an object without metadata.</summary>
    public static string Name(this V1.Object @object) => @object.Metadata?.Name ?? string.Empty;

    /// <summary>Returns the name that a Resource's agent knows it by.</summary>
    public static string InstanceName(this V1.Object @object) =>
        @object.Resource is { InstanceName: { Length: > 0 } name } ? name : @object.Name();

    /// <summary>Returns the spec, or null for an object without one.</summary>
    public static IMessage? Spec(this V1.Object @object) =>
        @object.SpecCase == V1.Object.SpecOneofCase.None
            ? null
            : (IMessage)@object.Kind().Field.Accessor.GetValue(@object);

    /// <summary>
    /// Tells whether two messages say the same. Generated code takes an optional field that is not set for one that has
    /// the type's zero: <c>managed: false</c> would be no change.
    /// </summary>
    public static bool SaysTheSameAs(this IMessage one, IMessage other) =>
        one.Equals(other) && HaveTheSameFieldsSet(one, other);

    /// <summary>Returns kind and name.</summary>
    public static ObjectReference Reference(this V1.Object @object) =>
        new() { Kind = @object.KindName(), Name = @object.Name() };

    /// <summary>Returns kind and name as people write them, as <c>Resource/web</c>.</summary>
    public static string Title(this V1.Object @object) => $"{@object.KindName()}/{@object.Name()}";

    /// <summary>Compares equal values: their lists are as long, and their maps have the same keys.</summary>
    private static bool HaveTheSameFieldsSet(object? one, object? other) => (one, other) switch
    {
        (IMessage message, IMessage second) => message.Descriptor.Fields.InDeclarationOrder().All(field =>
            (!field.HasPresence || field.Accessor.HasValue(message) == field.Accessor.HasValue(second))
            && HaveTheSameFieldsSet(field.Accessor.GetValue(message), field.Accessor.GetValue(second))),
        (IDictionary map, IDictionary second) =>
            map.Keys.Cast<object>().All(key => HaveTheSameFieldsSet(map[key], second[key])),
        (IList list, IList second) =>
            Enumerable.Range(0, list.Count).All(index => HaveTheSameFieldsSet(list[index], second[index])),
        _ => true,
    };
}
