using System.Xml.Linq;
using Microkernel.Model;
using Microkernel.Scheduling.Observation;
using Operation = Microkernel.V1.Operation;

namespace Microkernel.Replay.Status;

/// <summary>What is known of the resources on one node: from its histories, and from the attributes that Pacemaker
/// keeps failure counts and promotion scores in.</summary>
internal sealed class NodeResources
{
    // Stands for a definition that is not today's; which one it was, a history does not say.
    private const string EarlierDigest = "earlier";

    private readonly SavedObjects _objects;
    private readonly ILookup<string, XElement> _histories;
    private readonly ILookup<string, (string Id, string Value)> _counts, _failedAt, _scores;

    public NodeResources(SavedObjects objects, XElement? state, IReadOnlyDictionary<string, string> attributes)
    {
        _objects = objects;
        _histories = (state?.Elements("lrm").Elements("lrm_resources").Elements("lrm_resource") ?? [])
            .ToLookup(h => objects.NameOf(h.Text("id")));
        (_counts, _failedAt, _scores) = (Named("fail-count-"), Named("last-failure-"), Named("master-"));

        // PREFIX RESOURCE[:INSTANCE][#OPERATION_INTERVAL]
        ILookup<string, (string Id, string Value)> Named(string prefix) => attributes
            .Where(a => a.Key.StartsWith(prefix, StringComparison.Ordinal))
            .Select(a => (Id: a.Key[prefix.Length..].Split('#')[0], a.Value)).ToLookup(a => objects.NameOf(a.Id));
    }

    public bool HasHistory(string id) => _histories.Contains(_objects.NameOf(id));

    /// <summary>Returns what was seen. What is no longer declared matters only while it is active.</summary>
    /// <param name="faults">Operations that fail after all that was saved.</param>
    /// <param name="now">When they do.</param>
    public IEnumerable<ResourceObservation> Read(IReadOnlyList<OperationFault> faults, DateTimeOffset now) =>
        _histories.Select(h => h.Key).Union(_counts.Select(c => c.Key)).Union(_scores.Select(s => s.Key))
            .Select(name => faults.Where(f => _objects.NameOf(f.Resource) == name)
                .Aggregate(Read(name), (seen, fault) => fault.ApplyTo(seen, now)))
            .Where(seen => seen.IsActive() || _objects.SpecOf(seen.Resource) is not null);

    /// <summary>Returns the nodes that a failed migration may have left a resource on.</summary>
    public IEnumerable<string> MigrationTargets(string name) => _histories[name].SelectMany(OperationRecord.ReadAll)
        .Where(o => o.Name == "migrate_to").TakeLast(1).Select(o => o.Target).OfType<string>();

    private ResourceObservation Read(string name)
    {
        // Old versions kept a history for each number that an anonymous instance ever had; the worst of them counts.
        var (id, seen) = _histories[name].Select(h => (Id: h.Text("id"), Seen: Reduce(name, h)))
            .DefaultIfEmpty((Id: name, Seen: Unseen(name))).MaxBy(h => (h.Seen.IsActive(), h.Seen.State));
        var scores = _scores[name].OrderByDescending(s => s.Id == id).ThenByDescending(s => s.Id == name)
            .ThenByDescending(s => ScoreOf(s.Value));
        return WithFailures(seen) with { PromotionScore = scores.Select(s => ScoreOf(s.Value)).FirstOrDefault() };
    }

    private ResourceObservation Reduce(string name, XElement history)
    {
        var operations = OperationRecord.ReadAll(history);
        var seen = operations.Aggregate(Unseen(name), ResourceHistory.After);

        // Only a start takes up a definition; what was found running has the one that it was probed with.
        var defining = operations.FindLast(o => o.Name is "start" or "migrate_from")
            ?? operations.FindLast(o => !o.Recurs && ActionNames.KindOf(o.Name) is not null);
        var change = defining is not null && _objects.HasFixedParameters(name)
            ? ParameterDigests.ChangeSince(defining.Source!, _objects.SpecOf(name)!) : DefinitionChange.None;
        return seen with
        {
            State = CountsAsStopped(seen, operations) ? ObservedState.Stopped
                : RunsUnasked(name, operations) ? ObservedState.Failed
                : operations is [.., { Name: "demote", Code: OperationRecord.Success }]
                    && _objects.IsMendedByDemotion(seen)
                    ? ObservedState.Started : seen.State,
            Digest = change == DefinitionChange.None ? _objects.DigestOf(name) : EarlierDigest,
            Reloadable = change == DefinitionChange.Reload,
            LeftAt = seen.IsActive() ? null : CibXml.Time(history.Text("shutdown-lock")),
        };
    }

    private bool CountsAsStopped(ResourceObservation seen, List<OperationRecord> operations) => seen.State switch
    {
        // A running cluster probes what is not managed and was found gone, and so learns that it is stopped.
        ObservedState.Failed => operations[^1] is { Name: "monitor", Code: OperationRecord.NotRunning }
            && !_objects.IsManaged(seen.Resource),

        // Only Pacemaker can be told to ignore a failed stop.
        ObservedState.StopFailed => _objects.OnFailOf(seen) == V1.OnFail.Ignore,
        _ => false,
    };

    // Nothing repairs this of a resource that is not managed.
    private bool RunsUnasked(string name, List<OperationRecord> operations) =>
        operations
        is [.., { Name: "monitor", Recurs: true, Code: OperationRecord.Success, Expected: OperationRecord.NotRunning }]
        && !_objects.IsManaged(name);

    private ResourceObservation WithFailures(ResourceObservation seen)
    {
        var count =
            _counts[seen.Resource].Aggregate(0, (sum, c) => Scores.Add(sum, Math.Max(ScoreOf(c.Value) ?? 0, 0)));
        if (count == 0 && !seen.HasFailed() && (seen.IsActive() || seen.LastFailure is null))
        {
            return seen with { LastFailure = null };
        }

        var failure = seen.LastFailure ?? new FailureRecord(Operation.Monitor, DateTimeOffset.UnixEpoch);
        return seen with
        {
            FailureCount = count,
            LastFailure = failure with
            {
                Time = _failedAt[seen.Resource].Max(t => CibXml.Time(t.Value)) ?? failure.Time,

                // A count of INFINITY is how Pacemaker bans a node.
                Scope = count == Scores.Infinity && failure.Scope == FailureScope.Passing
                    ? FailureScope.Node : failure.Scope,
            },
        };
    }

    private static ResourceObservation Unseen(string name) => new() { Resource = name, State = ObservedState.Unknown };

    private static int? ScoreOf(string text) => CibXml.Number(text) is { } number
        ? (int)Math.Clamp(number, Scores.MinusInfinity, Scores.Infinity)
        : Scores.TryParse(text, out var score) ? score : null;
}
