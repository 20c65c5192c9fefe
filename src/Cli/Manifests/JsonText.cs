using System.Globalization;

namespace Microkernel.Manifests;

/// <summary>
/// Escapes in finished JSON what a terminal would obey or hide, as marks that reverse the direction of writing.
/// </summary>
public static class JsonText
{
    /// <summary>Returns the same JSON; such characters are in texts alone, where an escape means the same.</summary>
    public static string Escape(string json)
    {
        ArgumentNullException.ThrowIfNull(json);
        return json.Any(IsHidden)
            ? string.Concat(
                json.Select(c => IsHidden(c) ? string.Create(CultureInfo.InvariantCulture, $"\\u{(int)c:X4}") : $"{c}"))
            : json;
    }

    private static bool IsHidden(char c) => c >= '\u007F' && YamlText.NeedsEscape(c);
}
