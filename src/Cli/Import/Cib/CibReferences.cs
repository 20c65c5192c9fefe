using Microkernel.Import.Sources;

namespace Microkernel.Import.Cib;

/// <summary>Follows id-ref: an element that names another one by its id has what is in that one.</summary>
internal static class CibReferences
{
    // What is copied in all, so that a small file cannot become a large one.
    private const int CopiesMax = 200_000;

    public static void Follow(SourceElement root)
    {
        var references = new List<SourceElement>();
        var byId = new Dictionary<string, SourceElement>(StringComparer.Ordinal);
        Collect(root, references, byId);
        var left = CopiesMax;
        foreach (var element in references)
        {
            var reference = element.Find("id-ref")!;
            if (byId.TryGetValue(reference.Value, out var found) && TargetOf(element, found) is { } target
                && target != element && (left -= target.Size) > 0)
            {
                reference.IsHandled = true;
                element.Fill(target);
            }
        }
    }

    // The crm shell names a resource where its set is meant.
    private static SourceElement? TargetOf(SourceElement element, SourceElement found) =>
        found.Name == element.Name ? found : found.Children.FirstOrDefault(c => c.Name == element.Name);

    private static void Collect(
        SourceElement element, List<SourceElement> references, Dictionary<string, SourceElement> byId)
    {
        if (element.Find("id-ref") is not null)
        {
            references.Add(element);
        }
        else if (element.Find("id") is { } id && element.Name != "resource_ref" && element.Name != "obj_ref")
        {
            byId.TryAdd(id.Value, element);
        }

        foreach (var child in element.Children)
        {
            Collect(child, references, byId);
        }
    }
}
