using Google.Protobuf.Reflection;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.Output;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Cli.Explain;

/// <summary>A field of a manifest, for people.</summary>
/// <param name="Path">Its path, as <c>spec.operations.timeout</c>.</param>
/// <param name="Form">What it takes.</param>
/// <param name="IsRequired">Whether an object is refused without it.</param>
/// <param name="Text">What it means, and its default.</param>
internal sealed record Explained(string Path, string Form, bool IsRequired, string Text)
{
    private const int DepthMax = 6;

    /// <summary>Returns each field of a message, if wanted with the fields below it.</summary>
    public static IEnumerable<Explained> Of(
        MessageDescriptor message, ProtoComments comments, string parent, bool recursive, int depth = 1)
    {
        // A kind has its fields below spec.
        var path = parent.Split('.', 2) is [_, var below] ? below : "spec";
        foreach (var field in message.Fields.InDeclarationOrder())
        {
            yield return new Explained(
                $"{path}.{field.JsonName}", FieldFormats.Of(field), FieldAnnotations.Of(field).IsRequired,
                comments.Of(field));
            if (recursive && depth < DepthMax && FieldFormats.FieldsOf(field) is { } inner && inner != message)
            {
                foreach (var deeper in Of(inner, comments, $"{parent.Split('.')[0]}.{path}.{field.JsonName}", recursive,
                    depth + 1))
                {
                    yield return deeper;
                }
            }
        }
    }

    /// <summary>Returns it for programs.</summary>
    public Struct ToFacts() => StructuredResult.Of(
        ("path", Path), ("form", Form), ("required", IsRequired), ("description", Text));
}
