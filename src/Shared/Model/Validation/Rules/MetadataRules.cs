using Google.Protobuf.Collections;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Validates names, labels and annotations.</summary>
internal static class MetadataRules
{
    public static void Check(V1.Object o, ProblemCollector problems)
    {
        var name = o.Name();
        if (name.Length == 0)
        {
            problems.Add(o, "metadata.name", null, "Missing", ObjectNames.Expected);
        }
        else if (!ObjectNames.IsValid(name))
        {
            problems.Add(o, "metadata.name", name, "Not a name", ObjectNames.Expected);
        }

        if (o.SpecCase == V1.Object.SpecOneofCase.Cluster && name != Defaults.ClusterName)
        {
            problems.Add(o, "metadata.name", name, "There is one Cluster", Defaults.ClusterName);
        }

        if (o.Metadata is { } metadata)
        {
            CheckMap(o, metadata.Labels, "metadata.labels", Limits.LabelCharacters, problems);
            CheckMap(o, metadata.Annotations, "metadata.annotations", Limits.AnnotationCharacters, problems);
            if (metadata.Annotations.TryGetValue(SwitchoverWindow.Annotation, out var window))
            {
                CheckWindow(o, window, problems);
            }
        }
    }

    private static void CheckWindow(V1.Object o, string window, ProblemCollector problems)
    {
        var path = FieldNames.Join("metadata.annotations", SwitchoverWindow.Annotation);
        if (o.Resource is null && o.Group is null)
        {
            problems.Add(o, path, window, "Has no effect here", "this annotation on a Resource or Group");
        }
        else if (SwitchoverWindow.Parse(window) is null)
        {
            problems.Add(o, path, window, "Not a window", SwitchoverWindow.Expected);
        }
    }

    private static void CheckMap(
        V1.Object o, MapField<string, string> map, string path, int lengthMax, ProblemCollector problems)
    {
        if (map.Count > Limits.Labels)
        {
            problems.Add(o, path, $"{map.Count}", "Too many entries", $"at most {Limits.Labels}");
        }

        foreach (var (key, value) in map)
        {
            if (key.Length is 0 or > Limits.KeyCharacters)
            {
                problems.Add(o, path, key, "Not a key", $"1 to {Limits.KeyCharacters} characters");
            }
            else if (value.Length > lengthMax)
            {
                problems.Add(o, FieldNames.Join(path, key), value, "Too long", $"at most {lengthMax} characters");
            }
        }
    }
}
