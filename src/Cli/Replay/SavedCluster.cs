using System.Xml;
using Microkernel.Import;
using Microkernel.Replay.Status;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Replay;

/// <summary>A saved state of Pacemaker as the input that a running cluster gives the scheduler. Immutable.</summary>
public sealed class SavedCluster
{
    private SavedCluster(SavedObjects objects, SchedulerInput input) => (Objects, Input) = (objects, input);

    /// <summary>Gets what was configured and what was seen.</summary>
    public SchedulerInput Input { get; }

    internal SavedObjects Objects { get; }

    internal IReadOnlyList<string> Notes => Objects.Implied.Notes;

    /// <summary>Reads a CIB.</summary>
    /// <param name="cib">The CIB: configuration and status, as XML.</param>
    /// <param name="options">What happens after it was saved, and when it is.</param>
    /// <exception cref="XmlException">It is no XML.</exception>
    /// <exception cref="FormatException">It is no CIB, is too large, or an option names what is not there.</exception>
    public static SavedCluster Read(string cib, CibSimulationOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var root = CibXml.Parse(cib);
        var time = options.Now ?? CibXml.Time(root.Text("execution-date")) ?? DateTimeOffset.UnixEpoch;
        var objects = new SavedObjects(SavedConfiguration.Read(cib, time), root);
        CheckSizes(objects.Implied);
        var isQuorate = CibXml.IsTrue(root.Text("have-quorum"));
        return new SavedCluster(objects, new SchedulerInput
        {
            Time = time,
            Quorate = isQuorate,

            // Pacemaker sets this flag when it loses a quorum: without it the cluster has not had one yet.
            Forming = !isQuorate && objects.Cluster.NoQuorumPolicy == V1.NoQuorumPolicy.Fence
                && !CibXml.IsTrue(root.Text("no-quorum-panic")),
            Configuration = ClusterConfiguration.FromObjects(objects.Implied.All),
            Nodes = NodeStates.Read(root, objects, options, time),
        });
    }

    /// <summary>Returns where each resource is active; instances of a clone stand under the resource's name.</summary>
    public SortedDictionary<string, IReadOnlyList<SimulatedPlace>> Places() => StateReport.Places(Objects, Input.Nodes);

    /// <summary>Returns the state after actions have succeeded, and those that were under way.</summary>
    internal SavedCluster After(IReadOnlyList<PlannedAction> actions)
    {
        var byNode = actions.ToLookup(a => a.Node);
        return new SavedCluster(Objects, Input with { Nodes = [.. Input.Nodes.Select(n => After(n, byNode[n.Name]))] });
    }

    // A running cluster refuses these when they are applied.
    private static void CheckSizes(ImpliedObjects objects)
    {
        if (objects.Nodes.Count > Limits.Nodes)
        {
            throw new FormatException($"There are {objects.Nodes.Count} nodes; expected at most {Limits.Nodes}.");
        }

        foreach (var one in objects.All)
        {
            if ((one.Resource?.Clone_ ?? one.Group?.Clone_) is { Max: > Limits.CloneInstances } clone)
            {
                throw new FormatException(
                    $"clone-max of {one.Metadata.Name} is {clone.Max}; expected at most {Limits.CloneInstances}.");
            }
        }
    }

    private NodeObservation After(NodeObservation node, IEnumerable<PlannedAction> actions)
    {
        var seen = node.Resources.ToDictionary(s => s.Resource, StringComparer.Ordinal);
        foreach (var action in actions)
        {
            if (action.Kind == ActionKind.Fence)
            {
                return node with { Condition = NodeCondition.Offline, Reason = "it was fenced", Resources = [] };
            }

            Carry(action.Resource, action.Kind, action.Peer.Length > 0 ? action.Peer : null);
        }

        if (node.Condition is NodeCondition.Online or NodeCondition.Joining)
        {
            seen.Values.Where(s => s.Pending is not null).ToList()
                .ForEach(s => Carry(s.Resource, s.Pending!.Value, s.MigratingTo));
        }

        return node with { Resources = [.. seen.Values] };

        void Carry(string resource, ActionKind kind, string? peer)
        {
            var before = seen.GetValueOrDefault(resource)
                ?? new() { Resource = resource, State = ObservedState.Unknown };
            var after = Effects.Of(before, kind, peer);
            var digest = Objects.DigestOf(resource);
            seen[resource] = kind switch
            {
                ActionKind.Stop when node.Leaving && !Objects.IsFenceDevice(resource) =>
                    after with { LeftAt = Input.Time },
                ActionKind.Demote when Objects.IsMendedByDemotion(after) =>
                    after with { State = ObservedState.Started },
                ActionKind.Reload => after with { Digest = digest, Reloadable = false },

                // Failures belong to a definition: a changed one starts without any.
                ActionKind.Start or ActionKind.MigrateFrom when before.Digest.Length > 0 && before.Digest != digest =>
                    after with { Digest = digest, Reloadable = false, FailureCount = 0, LastFailure = null },
                _ => after,
            };
        }
    }
}
