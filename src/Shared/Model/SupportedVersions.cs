namespace Microkernel.Model;

/// <summary>Says which versions may run beside this one. Their stored data is read in any case.</summary>
/// <remarks><c>packaging/preinst</c> has the same rule.</remarks>
public static class SupportedVersions
{
    /// <summary>The previous release.</summary>
    public const string Oldest = "0.4.0";

    /// <summary>Tells whether a version, such as "0.3.0+2562fa80", is a release before <see cref="Oldest"/>.</summary>
    public static bool IsTooOld(string version) => version is ['0', '.', >= '1' and <= '3', '.', ..];
}
