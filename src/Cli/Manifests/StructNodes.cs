using System.Globalization;
using Google.Protobuf.WellKnownTypes;

namespace Microkernel.Manifests;

/// <summary>Turns structures without a type of their own into nodes.</summary>
internal static class StructNodes
{
    /// <summary>Returns a structure as a mapping, its fields in their order.</summary>
    public static MappingNode Of(Struct structure) =>
        new([.. structure.Fields.Select(field => new MappingEntry(Text(field.Key), Of(field.Value)))]);

    private static ManifestNode Of(Value value) => value.KindCase switch
    {
        Value.KindOneofCase.StructValue => Of(value.StructValue),
        Value.KindOneofCase.ListValue => new SequenceNode([.. value.ListValue.Values.Select(Of)]),
        Value.KindOneofCase.StringValue => Text(value.StringValue),
        Value.KindOneofCase.BoolValue => Plain(value.BoolValue ? "true" : "false"),
        Value.KindOneofCase.NumberValue => Plain(value.NumberValue.ToString("R", CultureInfo.InvariantCulture)),
        _ => Plain("null"),
    };

    private static ScalarNode Plain(string text) => new(text, IsQuoted: false);

    private static ScalarNode Text(string text) => new(text, IsQuoted: true);
}
