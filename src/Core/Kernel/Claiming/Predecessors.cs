using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Kernel.Claiming;

/// <summary>
/// Finds the claims of other names that a start must wait for. A claim holds the disk, address or service that it
/// was started with, even if a change has given that to another resource. What two declarations share is left to
/// <see cref="Aliases"/> and to validation. Pure.
/// </summary>
internal sealed class Predecessors(ClusterSnapshot snapshot, V1.Object starting)
{
    private readonly List<(string Kind, string Name)> _uses = UsesOf(snapshot, starting);

    /// <summary>A check holds nothing, and those of several addresses are often alike.</summary>
    public Refusal? Find() => HostCheck.Is(starting.Resource) ? null : FindChanged() ?? FindForgotten();

    /// <summary>After a restore, the service may run under a name that the backup does not know.</summary>
    private Refusal? FindForgotten() => snapshot.History.Id.Length == 0 ? null : (
        from pair in snapshot.Resources.Notable
        where pair.Value is { Forgotten: true, Agent.Length: > 0 } && Claims.IsForgotten(snapshot, pair.Key)
        let isSame = starting.Resource.Parameters.Count > 0 && pair.Value.Digest == snapshot.DigestOf(starting)
        where isSame || Shared(starting, pair.Value).Any()
        select new Refusal(
            pair.Key, $"the undeclared {pair.Key.Resource} on {pair.Key.Node} may be the same service"))
        .FirstOrDefault();

    private Refusal? FindChanged() => _uses.Count == 0 && snapshot.Deletions.IsEmpty ? null : (
        from pair in snapshot.Resources.Notable
        let resource = InstanceNames.ResourceOf(pair.Key.Resource)
        where resource != starting.Name()
        let conflict = ConflictWith(resource, pair.Value)
        where conflict is not null && Claims.IsHeld(snapshot, pair.Key)
        select new Refusal(pair.Key, $"{conflict}, and may be active on {pair.Key.Node}")).FirstOrDefault();

    /// <summary>
    /// Whether what a probe would find on a node is a predecessor that is about to be stopped. Taking it for a copy of
    /// this resource would have it stopped twice at once, and one of those stops would fail.
    /// </summary>
    public bool Occupy(string node) => _uses.Count > 0 && (
        from pair in snapshot.Resources.NotableOn(node)
        let resource = InstanceNames.ResourceOf(pair.Key.Resource)
        where resource != starting.Name() && pair.Value.Agent.Length > 0
            && ConflictWith(resource, pair.Value) is not null
            && Shared(snapshot.FindPlanned(Kind.Resource, resource)!, pair.Value).Any()
        select pair.Key).Any(at => Claims.IsHeld(snapshot, at) && snapshot.IsManagedOn(at.Resource, node));

    private static List<(string Kind, string Name)> UsesOf(ClusterSnapshot snapshot, V1.Object resource) =>
    [
        .. ExclusiveUses.Of(resource, snapshot.Agents).Select(use => (use.Kind, use.Name)),
        .. ServiceIdentity.Of(resource.Resource, snapshot.Agents) is { } one ? new[] { ("service", one) } : [],
    ];

    private string? ConflictWith(string resource, ResourceRecord claim)
    {
        if (snapshot.Find(Kind.Resource, resource) is { } declared)
        {
            return claim.Digest != snapshot.DigestOf(declared)
                && Shared(declared, claim).Except(UsesOf(snapshot, declared)).ToList() is [var (kind, name), ..]
                ? $"{resource} was started with the {kind} {name}"
                : null;
        }

        return snapshot.FindPlanned(Kind.Resource, resource) is { } deleted
            && (Shared(deleted, claim).Any() || IsRenamed(deleted) || IsReplaced(deleted))
            ? $"the deleted {resource} may be the same service"
            : null;
    }

    private IEnumerable<(string Kind, string Name)> Shared(V1.Object declared, ResourceRecord claim)
    {
        var started = declared.Clone();
        if (claim.Agent.Length > 0)
        {
            started.Resource.Agent = claim.Agent;
            started.Resource.Parameters.Clear();
            started.Resource.Parameters.Add(claim.Parameters);
            started.Resource.SecretParameters.Clear();
            started.Resource.SecretParameters.Add(claim.SecretParameters);
        }

        return UsesOf(snapshot, started).Intersect(_uses);
    }

    private bool IsRenamed(V1.Object deleted) =>
        starting.Resource.Parameters.Count > 0 && snapshot.DigestOf(deleted) == snapshot.DigestOf(starting);

    /// <summary>Whether one change has deleted it and added this resource, with the same agent.</summary>
    private bool IsReplaced(V1.Object deleted) =>
        deleted.Resource.Agent == starting.Resource.Agent && snapshot.Deletions.Values.Any(
            deletion => deletion.Successors.Contains(starting.Name()) && deletion.Objects.Contains(deleted));
}
