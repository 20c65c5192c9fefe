using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.V1;

namespace Microkernel.Cli.Manifests;

/// <summary>
/// Fits what <c>get</c> printed some time ago to today's cluster. The configuration goes back; who the members are, and
/// the values of secrets, which it does not have, stay as they are.
/// </summary>
internal static class SavedManifests
{
    private const int NamesMax = 10;

    /// <summary>
    /// Tells whether manifests were printed by <c>get all</c>: only that prints Nodes together with other kinds.
    /// </summary>
    public static bool AreOfAll(IReadOnlyList<Manifest> manifests) =>
        manifests.Where(m => IsPrinted(m.Object)).Select(m => m.Object.Node is null).Distinct().Count() == 2;

    /// <summary>Returns what is to be applied, and what the operator should know of it.</summary>
    /// <param name="manifests">What was saved.</param>
    /// <param name="declared">What the cluster has now.</param>
    public static (IReadOnlyList<Manifest> Manifests, List<string> Warnings) Fit(
        IReadOnlyList<Manifest> manifests, IReadOnlyList<V1.Object> declared)
    {
        var now = declared.ToDictionary(o => o.Title());
        var saved = manifests.Select(m => m.Object).ToDictionary(o => o.Title());
        var warnings = new List<string>();
        var changed = saved.Values.Where(o => IsPrinted(o)
            && now.GetValueOrDefault(o.Title())?.Metadata.Revision != o.Metadata.Revision).ToList();
        if (changed.Count > 0)
        {
            warnings.Add($"changed or deleted since these manifests were printed: {Names(changed)}");
        }

        var fitted = manifests.Select(m => m with { Object = Fit(m.Object, saved, now) }).ToList();
        var gone = saved.Values.Where(o => IsPrinted(o) && !now.ContainsKey(o.Title())).ToList();
        LeaveOut(
            gone.FindAll(o => o.Secret?.Values.Values.Contains(string.Empty) == true),
            "no values are in them: 'mkctl create secret' sets these");
        if (gone.FindAll(o => o.Node is not null) is { Count: > 0 } nodes)
        {
            var all = fitted.Select(m => m.Object).UnionBy(declared, o => o.Title()).ToList();
            var without = all.ExceptBy(nodes.Select(o => o.Title()), o => o.Title()).ToList();
            var referring = ObjectValidator.ValidateChange(all, without, [])
                .Select(problem => $"{problem.Kind}/{problem.Name}").ToHashSet();
            LeaveOut([.. nodes, .. saved.Values.Where(
                o => referring.Contains(o.Title()))],
                    "the node is not a member: add it with 'mkctl node add' and apply again");
        }

        return (fitted, warnings);

        void LeaveOut(List<V1.Object> objects, string why)
        {
            if (fitted.RemoveAll(m => objects.Exists(o => o.Title() == m.Object.Title())) > 0)
            {
                warnings.Add($"{Names(objects)} left out, as {why}");
            }
        }
    }

    private static V1.Object Fit(
        V1.Object printed, Dictionary<string, V1.Object> saved, Dictionary<string, V1.Object> now)
    {
        var current = now.GetValueOrDefault(printed.Title());
        if (!IsPrinted(printed) || current?.Metadata.Revision == printed.Metadata.Revision)
        {
            return printed;
        }

        var next = printed.Clone();
        next.Metadata.Revision = 0;
        if (next.Node is { } node && current is not null)
        {
            (node.Id, node.Role, node.Leave) = (current.Node.Id, current.Node.Role, current.Node.Leave);
            if (next.Metadata.Annotations.Remove(DrillReports.Quarantined))
            {
                node.Standby = current.Node.Standby;
            }
        }

        if (next.Secret is { } secret && current is not null)
        {
            // A key that was added since would be lost for good.
            foreach (var key in current.Secret.Values.Keys.Except(secret.Values.Keys).ToList())
            {
                secret.Values[key] = string.Empty;
            }
        }

        if (next.Ring is { } ring)
        {
            List<RingAddress> addresses =
            [
                .. ring.Addresses.Where(on => IsAsSaved(on.Node)),
                .. current?.Ring.Addresses.Where(on => !IsAsSaved(on.Node) || !IsOnRecord(on.Node)) ?? [],
            ];
            ring.Addresses.Clear();
            ring.Addresses.Add(addresses.DistinctBy(on => on.Node));
        }

        return next;

        bool IsOnRecord(string name) => saved.ContainsKey($"Node/{name}");

        // The same machine: one that has joined, or has replaced another, has addresses of its own.
        bool IsAsSaved(string name) => now.GetValueOrDefault($"Node/{name}") is { } member
            && (!IsOnRecord(name) || saved[$"Node/{name}"].Node.Id == member.Node.Id);
    }

    private static bool IsPrinted(V1.Object item) => item.Metadata?.Revision > 0;

    private static string Names(List<V1.Object> objects) =>
        string.Join(", ", objects.Take(NamesMax).Select(o => o.Title()))
            + (objects.Count > NamesMax ? $" and {objects.Count - NamesMax} more" : string.Empty);
}
