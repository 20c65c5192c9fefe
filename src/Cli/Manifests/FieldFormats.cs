using Google.Protobuf.Reflection;

namespace Microkernel.Manifests;

/// <summary>Describes the format of a field in manifests.</summary>
public static class FieldFormats
{
    /// <summary>Returns what a field takes, as "one of Started, Stopped" or "a list".</summary>
    public static string Of(FieldDescriptor field)
    {
        if (field.IsMap)
        {
            var value = field.MessageType.FindFieldByName("value");
            return HasFields(value) ? "names, each with fields" : $"names, each with {ScalarReader.Expected(value)}";
        }

        return (field.IsRepeated, HasFields(field)) switch
        {
            (true, true) => "a list of items with fields",
            (true, false) => $"a list, each {ScalarReader.Expected(field)}",
            (false, true) => "fields",
            _ => ScalarReader.Expected(field),
        };
    }

    /// <summary>Returns the message whose fields a field has; null for a single value.</summary>
    public static MessageDescriptor? FieldsOf(FieldDescriptor field)
    {
        var inner = field.IsMap ? field.MessageType.FindFieldByName("value") : field;
        return HasFields(inner) ? inner.MessageType : null;
    }

    private static bool HasFields(FieldDescriptor field) =>
        field.FieldType == FieldType.Message && !ScalarReader.IsScalar(field.MessageType);
}
