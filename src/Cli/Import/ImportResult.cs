using Microkernel.Manifests;

namespace Microkernel.Import;

/// <summary>What an import gives.</summary>
/// <param name="Format">The format of the source.</param>
/// <param name="Manifests">The objects with comments that say where each comes from; empty when nothing could be
/// read.</param>
/// <param name="Report">What became of each piece of the source: what matters most first, then in its order.</param>
/// <param name="Warnings">What will surprise in the configuration as a whole.</param>
public sealed record ImportResult(
    ImportFormat Format,
    IReadOnlyList<CommentedObject> Manifests,
    IReadOnlyList<ImportEntry> Report,
    IReadOnlyList<string> Warnings)
{
    /// <summary>Gets the objects.</summary>
    public IReadOnlyList<Microkernel.V1.Object> Objects => [.. Manifests.Select(m => m.Object)];

    /// <summary>
    /// Gets whether the files have neither members nor settings; a Cluster then has only the old manager's defaults.
    /// </summary>
    public bool IsPartOfACluster { get; init; }

    /// <summary>Gets the report's last line where fencing was lost; null where none was.</summary>
    public string? LostFencing { get; init; }

    /// <summary>Gets whether the manifests can be applied: the report has no error.</summary>
    public bool Succeeded => Report.All(e => e.Severity != ImportSeverity.Error);

    /// <summary>Writes the manifests as YAML. They hold the values of the source's secrets.</summary>
    public string ToYaml() => ManifestWriter.ToYaml(Manifests);

    /// <summary>Writes the report: what was lost and what changed, then warnings and totals.</summary>
    /// <param name="isVerbose">Whether what means the same as before is listed too.</param>
    public string ToText(bool isVerbose = false) => ImportReport.Write(this, isVerbose);
}
