using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>Formats where a resource is active, and in which role where instances have roles.</summary>
internal static class NodeListText
{
    /// <summary>Names the nodes, as "n1 n2", "n1 promoted, n2" or, while it is migrated live, "n1 to n2".</summary>
    public static string Of(ResourceStatus resource)
    {
        if (resource.Instances.Count == 0)
        {
            return string.Join(' ', resource.Nodes);
        }

        var places = resource.Instances.Select(instance => Place(resource, instance)).Distinct().ToList();
        if (places.Count > Repetition.NamedMax)
        {
            var hasWords = places.ToLookup(place => place.Contains(' ', StringComparison.Ordinal));
            string[] parts = [Repetition.Names([.. hasWords[true]]), NameRanges.Of([.. hasWords[false]])];
            return string.Join(", ", parts.Where(part => part.Length > 0));
        }

        return string.Join(places.Any(place => place.Contains(' ', StringComparison.Ordinal)) ? ", " : " ", places);
    }

    private static string Place(ResourceStatus resource, InstanceStatus instance)
    {
        var words = new List<string> { instance.Node };
        if (instance.Promoted)
        {
            words.Add("promoted");
        }

        if (instance.MigratingTo.Length > 0)
        {
            words.Add($"to {instance.MigratingTo}");
        }
        else if (instance.State != resource.State && instance.State != RunState.Started)
        {
            words.Add(instance.State.ToString().ToLowerInvariant());
        }

        return string.Join(' ', words);
    }
}
