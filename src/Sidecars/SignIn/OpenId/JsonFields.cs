using System.Text.Json;

namespace Microkernel.SignIn.OpenId;

/// <summary>Reads fields of a provider's answers; one of another type counts as missing.</summary>
internal static class JsonFields
{
    public static string? Text(this JsonElement json, string name) =>
        Find(json, name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;

    /// <summary>Reads a list of texts; providers also write a single text, or the keys of an object.</summary>
    public static List<string> Texts(this JsonElement json, string name) => Find(json, name) switch
    {
        { ValueKind: JsonValueKind.String } one => [one.GetString()!],
        { ValueKind: JsonValueKind.Array } all =>
            [.. all.EnumerateArray().Where(item => item.ValueKind == JsonValueKind.String)
                .Select(item => item.GetString()!)],
        { ValueKind: JsonValueKind.Object } keyed =>
            [.. keyed.EnumerateObject().Where(one => one.Value.ValueKind is JsonValueKind.Object or JsonValueKind.True)
                .Select(one => one.Name)],
        _ => [],
    };

    /// <summary>Tells whether a field says no; some providers write that as a text.</summary>
    public static bool IsFalse(this JsonElement json, string name) =>
        Find(json, name).ValueKind == JsonValueKind.False || json.Text(name) == "false";

    /// <summary>Dots lead into objects, unless a field has the whole name, as one that is a URL.</summary>
    private static JsonElement Find(JsonElement json, string name) =>
        json.ValueKind != JsonValueKind.Object ? default
        : json.TryGetProperty(name, out var value) ? value
        : name.Split('.', 2) is [var outer, var inner] ? Find(Find(json, outer), inner)
        : default;
}
