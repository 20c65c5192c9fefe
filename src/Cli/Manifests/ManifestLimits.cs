namespace Microkernel.Manifests;

/// <summary>
/// Bounds on what is read as a manifest, so that noise ends in a clear error and not in a full memory.
/// </summary>
public static class ManifestLimits
{
    /// <summary>Most characters in one text.</summary>
    public const int LengthMax = Limits.ManifestCharacters;

    /// <summary>Most values nested in each other.</summary>
    public const int DepthMax = Limits.ManifestDepth;

    /// <summary>Most values in one text.</summary>
    public const int NodesMax = Limits.ManifestValues;

    /// <summary>Most objects in one text, which is what one apply takes.</summary>
    public const int ObjectsMax = Limits.Objects;

    /// <summary>Most bytes, in binary form, of the objects that one apply takes.</summary>
    public const int BytesMax = Limits.ApplyBytes;

    /// <summary>Problems after which reading ends.</summary>
    public const int ProblemsMax = 50;

    /// <summary>Most characters of a wrong value that a problem repeats.</summary>
    public const int ShownLengthMax = 80;
}
