using System.Text.RegularExpressions;

namespace Microkernel.Model;

/// <summary>Names a guest's disks, and then the volume for UEFI's variables and the TPM if it has one.</summary>
public static partial class GuestVolumes
{
    public static string[] Of(V1.Object guest) => Of(guest.Resource.Parameters);

    public static string[] Of(IReadOnlyDictionary<string, string> parameters) =>
        $"{parameters.GetValueOrDefault("volumes")},{parameters.GetValueOrDefault("state-volume")}"
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the name that a volume had before any revert: web-disk0 for web-disk0b.</summary>
    public static string OriginalOf(string volume) => RevertLetter().Replace(volume, "");

    [GeneratedRegex(@"(?<=-disk[0-9]+)[b-z]\z|(?<=-state)-[b-z]\z")]
    private static partial Regex RevertLetter();
}
