using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Waiting;

/// <summary>The store, the status and the plan of one moment. All waits share it, so nobody may change it.</summary>
/// <param name="Snapshot">The store.</param>
/// <param name="Outlook">Status and plan as clients see them.</param>
/// <param name="Plan">The scheduler's own plan; null where it fails.</param>
internal sealed record Observation(ClusterSnapshot Snapshot, Outlook Outlook, Plan? Plan)
{
    private readonly Lazy<ResourceLinks> _links = new(() => new ResourceLinks(Snapshot));

    private readonly Lazy<ILookup<string, (string Node, ResourceRecord Record)>> _records = new(() =>
        Snapshot.Resources.Keys.Where(Snapshot.Resources.HasOwnKey)
            .ToLookup(at => InstanceNames.ResourceOf(at.Resource), at => (at.Node, Snapshot.Resources[at])));

    public V1.GetStatusResponse Status => Outlook.Status;

    public ResourceLinks Links => _links.Value;

    /// <summary>For how long waits have seen each resource down with nothing planned for it.</summary>
    public Dictionary<string, TimeSpan> IdleFor { get; init; } = [];

    /// <summary>The nodes that have stopped or demoted a healthy copy since a revision, or are about to.</summary>
    public IEnumerable<string> InterruptionsOf(string resource, long revision) =>
        from copy in _records.Value[resource]
        where copy.Record.InterruptedRevision >= revision || (copy.Record.State == RecordedState.Started
            && Outlook.ActionsOf(resource).Any(one => one.Node == copy.Node && one.Operation is "stop" or "demote"))
        select copy.Node;

    /// <summary>The nodes on which a resource has failed since a revision.</summary>
    public IEnumerable<string> FailuresOf(string resource, long revision) =>
        from copy in _records.Value[resource]
        where copy.Record.LookedRevision >= revision && copy.Record.Failures > 0
        select copy.Node;

    /// <summary>Says, for each node, that a monitor has found a resource failed since a revision.</summary>
    public IEnumerable<string> CrashesOf(string resource, long revision) =>
        from copy in _records.Value[resource]
        let failure = copy.Record.LastFailure
        where failure is { Operation: "monitor" } && failure.Revision >= revision
        select $"{resource} has failed on {copy.Node} meanwhile: {failure.Reason}";

    /// <summary>The nodes that have acted on a resource since a revision.</summary>
    public IEnumerable<string> ActorsOn(string resource, long revision) =>
        _records.Value[resource].Where(copy => copy.Record.LookedRevision >= revision).Select(copy => copy.Node);
}
