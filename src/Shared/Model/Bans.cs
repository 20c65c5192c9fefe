using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>
/// Bans are Locations with -INFINITY, named as crm_resource names them, so that an imported cluster's bans are bans
/// here and an exported one's are bans there.
/// </summary>
public static class Bans
{
    private const string Prefix = "cli-ban-";

    /// <summary>
    /// Creates the ban of a resource, or of its promoted role, from a node. Neither replaces the other.
    /// </summary>
    public static V1.Object Create(string resource, string node, Role role) => new()
    {
        Metadata = new ObjectMeta
        {
            Name = $"{Prefix}{resource}-on-{node}{(role == Role.Promoted ? "-promoted" : string.Empty)}",
        },
        Location = new LocationSpec { Resource = resource, Node = node, Score = Scores.MinusInfinity, Role = role },
    };

    /// <summary>Tells whether an object keeps a resource off a node, no matter who declared it.</summary>
    public static bool Forbids(V1.Object item, string resource, string? node) =>
        item.Location is { Score: <= Scores.MinusInfinity, Rules.Count: 0 } location
            && location.Resource == resource && (node is null || location.Node == node);

    /// <summary>Tells whether an object is a ban that a command made.</summary>
    public static bool IsBan(V1.Object item) => item.Name().StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Tells whether an instance is where a ban forbids it.</summary>
    public static bool Hits(LocationSpec ban, ResourceStatus resource, InstanceStatus instance) =>
        (ban.Resource == resource.Name || ban.Resource == resource.Group) && ban.Node == instance.Node
        && (ban.Role != Role.Promoted || instance.Promoted);
}
