using System.Text.RegularExpressions;

namespace Microkernel.Model;

/// <summary>Names a guest's disks, and then the volume for UEFI's variables and the TPM if it has one.</summary>
public static partial class GuestVolumes
{
    /// <summary>The parameter for the disks that a guest gets while it runs.</summary>
    public const string Added = "added-volumes";

    public static string[] Of(V1.Object guest) => Of(guest.Resource.Parameters);

    public static string[] Of(IReadOnlyDictionary<string, string> parameters) =>
        [.. DisksOf(parameters), .. Split(parameters.GetValueOrDefault("state-volume"))];

    public static string[] DisksOf(IReadOnlyDictionary<string, string> parameters) =>
        Split($"{parameters.GetValueOrDefault("volumes")},{parameters.GetValueOrDefault(Added)}");

    /// <summary>Returns the name that a volume had before any revert: web-disk0 for web-disk0b.</summary>
    public static string OriginalOf(string volume) => RevertLetter().Replace(volume, "");

    private static string[] Split(string? names) =>
        names?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    [GeneratedRegex(@"(?<=-disk[0-9]+)[b-z]\z|(?<=-state)-[b-z]\z")]
    private static partial Regex RevertLetter();
}
