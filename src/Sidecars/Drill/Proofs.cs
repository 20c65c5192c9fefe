using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill;

/// <summary>Keeps track of where resources have run with their present definitions. Pure.</summary>
internal static class Proofs
{
    private const int ProofsMax = 5000;

    /// <summary>Adds what runs now to the earlier proofs, and drops those that a change or failure voids.</summary>
    /// <param name="snapshot">The cluster, with the earlier proofs.</param>
    /// <param name="plan">What the cluster is about to do; a resource in it may run with an old definition.</param>
    /// <param name="now">The time of the drill.</param>
    public static List<DrillProof> Of(DrillSnapshot snapshot, GetPlanResponse plan, DateTimeOffset now)
    {
        var resources = snapshot.Objects.Where(one => one.Resource is not null).ToList();
        var files = FileNeeds.Of(resources, [.. snapshot.Objects.Where(one => one.File is not null)]);
        var definitions = resources.ToDictionary(
            one => one.Name(), one => Definition(snapshot, one, files[one.Name()]));
        var busy = plan.Actions.Select(action => Outlook.ResourceOf(action.Resource)).ToHashSet();
        var nodes = snapshot.Status.Nodes.ToDictionary(node => node.Name);
        var running =
            from resource in snapshot.Status.Resources
            where resource.Managed && !snapshot.Status.Maintenance && !busy.Contains(resource.Name)
            from instance in resource.Instances
            where instance is { State: RunState.Started, NotWatchedSince: null }
                && (instance.Promoted || !resource.Cloned)
            where nodes.GetValueOrDefault(instance.Node) is { State: NodeState.Online, Maintenance: false }
            select new DrillProof
            {
                Resource = resource.Name,
                Node = instance.Node,
                Promoted = instance.Promoted,
                Definition = Present(resource.Name, instance.Node) ?? 0,
                Time = now.ToTimestamp(),
            };
        var failures = snapshot.Status.Resources.SelectMany(one => one.Failures, (one, failure) => (one.Name, failure))
            .ToLookup(one => (one.Name, one.failure.Node), one => one.failure.Time);
        return
        [
            .. running.Concat(snapshot.Proofs).DistinctBy(proof => (proof.Resource, proof.Node))
                .Where(proof => proof.Definition == Present(proof.Resource, proof.Node))
                .Where(proof => !failures[(proof.Resource, proof.Node)].Any(time => time is null || time >= proof.Time))
                .Take(ProofsMax),
        ];

        // A machine that replaces another has the same name, but a new number.
        ulong? Present(string resource, string node) =>
            definitions.TryGetValue(resource, out var definition) && nodes.TryGetValue(node, out var machine)
                ? definition ^ machine.Id
                : null;
    }

    /// <summary>A Secret counts by its generation, as the sidecar never sees its values.</summary>
    private static ulong Definition(DrillSnapshot snapshot, Object resource, IEnumerable<Object> files)
    {
        var spec = resource.Resource;
        var secrets = spec.SecretParameters.Values.Concat(files.Select(file => file.File.Secret))
            .OfType<SecretReference>()
            .Select(one => snapshot.Find(Object.SpecOneofCase.Secret, one.Secret)).OfType<Object>();
        string[] parts =
        [
            $"{spec.Agent} {resource.Metadata.Created?.Seconds}",
            .. spec.Parameters.Select(pair => $"{pair.Key}={pair.Value}"),
            .. spec.SecretParameters.Select(pair => $"{pair.Key}={pair.Value.Secret}/{pair.Value.Key}"),
            .. files.Concat(secrets).Select(one => $"{one.Title()} {one.Metadata.Generation}"),
        ];
        return ulong.Parse(
            Traits.Digest(parts.Order(StringComparer.Ordinal)).AsSpan(0, 16), NumberStyles.HexNumber,
            CultureInfo.InvariantCulture);
    }
}
