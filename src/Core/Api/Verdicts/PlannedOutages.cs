using Microkernel.Api.Impacts;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Verdicts;

/// <summary>Tells a first start or a requested change from a recovery. In doubt it is a recovery. Pure.</summary>
internal sealed class PlannedOutages(GetStatusResponse status, ClusterSnapshot snapshot, Plan? plan)
{
    /// <summary>How long a new database may take to create its files and to elect a primary.</summary>
    private static readonly TimeSpan FirstElection = TimeSpan.FromMinutes(5);

    private readonly bool _isTroubled = !status.Quorate
        || status.Resources.Any(one => one.State is RunState.Failed or RunState.Unclean);

    /// <summary>The revision at which a node last came or went unasked.</summary>
    private readonly long _lastSurprise = snapshot.Members
        .Where(member => member.Value is not { State: Node.V1.MemberState.Online, MayBeShutDown: true })
        .Where(member => !GracefulLeave.IsWantedOf(snapshot, member.Key) || member.Value.Proof is not null)
        .Select(member => snapshot.Members.RevisionOf(member.Key)).DefaultIfEmpty().Max();

    private ILookup<string, ResourceStatus> Resources => field ??= status.Resources.ToLookup(one => one.Name);

    /// <summary>Whether the last thing that happened to a resource that is down was a request.</summary>
    public bool Include(ResourceStatus resource) => IsUntroubled(resource)
        && (snapshot.Find(Kind.Resource, resource.Name)?.Metadata.Revision > _lastSurprise
            || snapshot.Find(Kind.Group, resource.Group)?.Metadata.Revision > _lastSurprise
            || resource.State is RunState.Stopping or RunState.Demoting
            || LastInterruptionOf(resource) > _lastSurprise);

    public bool IsUntroubled(ResourceStatus resource) => !_isTroubled && resource.Failures.Count == 0
        && resource.Instances.All(one => one.Check?.State != CheckState.Failing);

    /// <summary>Whether its only hosts are drained, or its first start waits for the end of a maintenance.</summary>
    public bool AwaitsOperator(ResourceStatus resource) =>
        plan?.Demands.GetValueOrDefault(resource.Name)?.Shortfall is { } lack && lack.Cause switch
        {
            ShortfallCause.Reserved when status.Maintenance => HasNeverStarted(resource),
            ShortfallCause.Drained or ShortfallCause.Reserved =>
                lack.Nodes.All(IsDrainedOnRequest) && Pins.AreDeclared(lack, snapshot),
            _ => false,
        };

    /// <summary>Whether it waits for a new volume or database, whose agent works without an action.</summary>
    public bool AwaitsFirstPrimary(ResourceStatus resource) =>
        plan?.Demands.GetValueOrDefault(resource.Name)?.Shortfall is { } lack
        && AwaitedBy(resource, lack).SelectMany(name => Resources[name])
            .Any(clone => LastInterruptionOf(clone) == 0 && Include(clone) && IsAtWork(clone));

    /// <summary>A guest needs no primary: a rule holds up its first start until its volumes are filled.</summary>
    private IEnumerable<string> AwaitedBy(ResourceStatus resource, Shortfall lack) =>
        lack.Cause == ShortfallCause.ReplicaNotReady ? [lack.Resource]
        : HasNeverStarted(resource)
            ? snapshot.OfKind(Kind.Order).Where(one => one.Order.Then == lack.Resource).Select(one => one.Order.First)
        : [];

    private bool HasNeverStarted(ResourceStatus resource) =>
        RecordsOf(resource).All(record => record.StartSequence == 0);

    private bool IsAtWork(ResourceStatus clone) =>
        snapshot.Find(Kind.Resource, clone.Name)?.Metadata.Generation == 1
        && (clone.Instances.Any(one => one.Progress is not null)
            || (snapshot.Agents.Has(clone.Agent, traits => traits.ElectsPrimary) && clone.Created is { } created
                && (status.Time - created).ToTimeSpan().Duration() < FirstElection));

    private bool IsDrainedOnRequest(string node) => snapshot.IsDrained(node)
        && snapshot.Find(Kind.Node, node)?.Metadata.Annotations.ContainsKey(DrillReports.Quarantined) == false;

    private long LastInterruptionOf(ResourceStatus resource) =>
        RecordsOf(resource).Select(record => record.InterruptedRevision).DefaultIfEmpty().Max();

    private IEnumerable<Node.V1.ResourceRecord> RecordsOf(ResourceStatus resource) => snapshot.Members.Keys
        .Select(node => new ResourceOnNode(node, resource.Name)).Where(snapshot.Resources.HasOwnKey)
        .Select(at => snapshot.Resources[at]);
}
