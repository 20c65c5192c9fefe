namespace Microkernel.Scheduling.Messages;

/// <summary>The names of the scheduler's enum values, in lower case.</summary>
internal static class PlanEnumNames
{
    public const string None = "none";

    public static string Write<T>(T value)
        where T : struct, Enum => Names<T>.Of[value];

    public static T Read<T>(string word)
        where T : struct, Enum => Enum.TryParse<T>(word, ignoreCase: true, out var value)
        ? value
        : throw new FormatException(
            $"'{word}': expected one of {string.Join(", ", Enum.GetNames<T>()).ToLowerInvariant()}");

    private static class Names<T>
        where T : struct, Enum
    {
        public static readonly Dictionary<T, string> Of =
            Enum.GetValues<T>().ToDictionary(value => value, value => value.ToString().ToLowerInvariant());
    }
}
