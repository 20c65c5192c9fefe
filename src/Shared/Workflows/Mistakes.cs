using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Words the kinds of mistakes.</summary>
public static class Mistakes
{
    /// <summary>The value is null where it is missing, or must not be shown.</summary>
    public static MistakeException Invalid(string field, string? value, string expected) => Of(
        RecipeMistakeKind.Invalid, field, value is null ? $"expected {expected}" : $"'{value}': expected {expected}");

    /// <exception cref="MistakeException">The text is no size.</exception>
    public static string CheckSize(string field, string text) =>
        AgentSize.ParseMiB(text) is null ? throw Invalid(field, text, AgentSize.Expected) : text;

    public static MistakeException NotFound(string field, string message, string remedy) =>
        Of(RecipeMistakeKind.NotFound, field, message, remedy);

    public static MistakeException Refused(string field, string message, string remedy, params string[] details) =>
        Of(RecipeMistakeKind.Refused, field, message, remedy, details);

    public static MistakeException Failed(string field, string message) =>
        Of(RecipeMistakeKind.Failed, field, message, "Fix that and repeat.");

    private static MistakeException Of(
        RecipeMistakeKind kind, string field, string message, string remedy = "", params string[] details) =>
        new(new() { Kind = kind, Field = field, Message = Shorten(message), Remedy = remedy, Details = { details } });

    /// <summary>The refused value is in the middle, and what was expected at the end.</summary>
    private static string Shorten(string text) => text.Length <= 1000 ? text : $"{text[..500]} ... {text[^500..]}";
}
