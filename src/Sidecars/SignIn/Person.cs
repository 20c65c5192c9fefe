using System.Globalization;

namespace Microkernel.SignIn;

/// <summary>Somebody who has shown who they are.</summary>
/// <param name="Name">What the audit trail calls them.</param>
/// <param name="Role">What they may do.</param>
/// <param name="Subject">What identifies them at their provider; empty for accounts of the host.</param>
internal sealed record Person(string Name, string Role, string Subject = "")
{
    private const int NameLengthMax = 128;

    /// <summary>For an account of the host: their origin, and a digest that changes with the password.</summary>
    public string Stamp { get; init; } = "";

    /// <summary>Returns whether a text can stand as a name in logs and tables.</summary>
    public static bool IsName(string? text) => text is { Length: > 0 and <= NameLengthMax } &&
        !text.Any(c => char.IsControl(c) || char.GetUnicodeCategory(c) == UnicodeCategory.Format);
}
