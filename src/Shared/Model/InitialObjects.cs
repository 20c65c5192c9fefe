namespace Microkernel.Model;

/// <summary>
/// An imported Cluster or Node sets up a new cluster, and must not replace that of one in use: a Node would lose
/// its standby, and all other services would get new defaults.
/// </summary>
public static class InitialObjects
{
    /// <summary>The annotation of such a manifest. It is not stored.</summary>
    public const string Annotation = "apply/initial";

    /// <summary>Returns a marked copy.</summary>
    public static V1.Object Mark(V1.Object manifest) =>
        new(manifest) { Metadata = { Annotations = { [Annotation] = "true" } } };

    /// <summary>Whether a manifest is marked.</summary>
    public static bool IsMarked(V1.Object manifest) =>
        manifest.Metadata?.Annotations.GetValueOrDefault(Annotation) == "true";

    /// <summary>Whether a manifest leaves the stored object alone, if the cluster <see cref="IsInUse"/>.</summary>
    /// <remarks>A core of 0.4.0 stores the mark, which every edit of that object then has.</remarks>
    public static bool Yields(V1.Object manifest, V1.Object? stored) =>
        IsMarked(manifest) && stored is not null && !IsMarked(stored);

    /// <summary>Whether a cluster has resources that some manifests do not declare.</summary>
    public static bool IsInUse(IEnumerable<V1.Object> declared, IEnumerable<V1.Object> manifests) =>
        declared.Where(one => one.Resource is not null).ExceptBy(manifests.Select(TitleOf), TitleOf).Any();

    private static string TitleOf(V1.Object one) => one.Spec() is null ? "" : one.Title();
}
