namespace Microkernel.Scheduling.Messages;

/// <summary>The names of the scheduler's enum values, in lower case.</summary>
internal static class PlanEnumNames
{
    public const string None = "none";

    public static string Write<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    public static T Read<T>(string word)
        where T : struct, Enum => Enum.TryParse<T>(word, ignoreCase: true, out var value)
        ? value
        : throw new FormatException(
            $"'{word}': expected one of {string.Join(", ", Enum.GetNames<T>()).ToLowerInvariant()}");
}
