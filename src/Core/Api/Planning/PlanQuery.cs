using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Api.Planning;

/// <summary>Answers what the scheduler would do now, or after a hypothetical change.</summary>
internal sealed class PlanQuery(
    ClusterTracker tracker, IQuorum quorum, TransitionPublisher publisher, SecretVault vault, TimeProvider time)
{
    private volatile CachedPlan? _cached;
    private int _made;

    /// <summary>How many plans it has made.</summary>
    public int Made => _made;

    /// <exception cref="RpcException">The request names what is not there, or objects that would not be
    /// accepted.</exception>
    public GetPlanResponse Read(GetPlanRequest request) => Read(tracker.Current, request);

    /// <summary>The same for a given state of the store.</summary>
    public GetPlanResponse Read(ClusterSnapshot current, GetPlanRequest request)
    {
        var snapshot = Suppose(current, request);
        var (input, plan) = PlanOf(snapshot, request.LostNodes.Count > 0 ? OnceJoined : null);
        var response = PlanMessages.Of(plan);
        if (request.Explain.Length > 0)
        {
            response.Explanations.Add(Explain(input, plan, snapshot, request.Explain));
        }

        KnownObstacles.AddTo(response, snapshot);
        return response;
    }

    /// <summary>The store as a request supposes it to be.</summary>
    public ClusterSnapshot Suppose(ClusterSnapshot snapshot, GetPlanRequest request) =>
        WhatIf.Apply(snapshot, request, new ObjectMerger(vault, time));

    /// <summary>What would be done if the store were so.</summary>
    public GetPlanResponse Read(ClusterSnapshot supposed) =>
        PlanMessages.Of(PlanOf(supposed));

    /// <summary>The same in the scheduler's terms.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: the planner fails.</exception>
    public Plan PlanOf(ClusterSnapshot supposed) => PlanOf(supposed, suppose: null).Plan;

    /// <summary>The same; null where the planner fails.</summary>
    public Plan? TryPlan(ClusterSnapshot supposed) => TryPlan(supposed, suppose: null);

    /// <summary>The same once the busy nodes are probed. Until then, no plan touches what they run.</summary>
    public Plan? TryPlanOnceProbed(ClusterSnapshot supposed) =>
        TryPlan(supposed, node => ActiveState.On(supposed, node.Name).Any() ? OnceJoined(node) : node);

    /// <summary>The same once all nodes are probed.</summary>
    public Plan? TryPlanAllProbed(ClusterSnapshot supposed) => TryPlan(supposed, OnceJoined);

    /// <summary>The plan at a later time, with all nodes probed; null where the planner fails.</summary>
    public Plan? TryPlanAt(ClusterSnapshot supposed, DateTimeOffset at) => TryPlan(supposed, OnceJoined, at);

    private Plan? TryPlan(
        ClusterSnapshot supposed, Func<NodeObservation, NodeObservation>? suppose, DateTimeOffset? at = null)
    {
        try
        {
            return PlanOf(supposed, suppose, at).Plan;
        }
        catch (RpcException)
        {
            return null;
        }
    }

    /// <summary>The plan that this node has made, or would make if it led; null where the planner fails.</summary>
    public Plan? ReadCurrent()
    {
        if (quorum.IsLeader && publisher.Plan is { } made)
        {
            return made;
        }

        var snapshot = tracker.Current;
        var now = time.GetUtcNow();
        var basis = (snapshot.ContentRevision, quorum.HasQuorum);
        if (_cached is not { } last || last.Basis != basis || now < last.From || now >= last.Plan?.RecheckAt)
        {
            last = new CachedPlan(basis, now, TryPlan(snapshot));
            _cached = last;
        }

        return last.Plan;
    }

    /// <summary>A node that is being probed, as after a maintenance, would take over when that has ended.</summary>
    private static NodeObservation OnceJoined(NodeObservation node) =>
        node.Condition == NodeCondition.Joining ? node with { Condition = NodeCondition.Online } : node;

    private (SchedulerInput Input, Plan Plan) PlanOf(
        ClusterSnapshot snapshot, Func<NodeObservation, NodeObservation>? suppose, DateTimeOffset? at = null)
    {
        try
        {
            Interlocked.Increment(ref _made);
            var input = new SchedulerInputs().Build(
                AsAlone(snapshot), quorum.HasQuorum, publisher.UnderWayKeys, at ?? time.GetUtcNow());
            input = input with
            {
                Holds = publisher.Holds,
                Nodes = suppose is null ? input.Nodes : [.. input.Nodes.Select(suppose)],
            };

            return (input, Scheduler.Plan(input));
        }
        catch (Exception e)
        {
            throw new RpcException(new Status(
                StatusCode.FailedPrecondition, $"the cluster cannot plan with this configuration: {e.Message}", e));
        }
    }

    /// <summary>By default, one of two nodes stops nothing when it loses the other.</summary>
    private ClusterSnapshot AsAlone(ClusterSnapshot snapshot)
    {
        if (quorum.HasQuorum || quorum.Voters != 2
            || snapshot.OfKind(V1.Object.SpecOneofCase.Cluster).FirstOrDefault()
                is not { Cluster.NoQuorumPolicy: NoQuorumPolicy.Unspecified } cluster)
        {
            return snapshot;
        }

        var frozen = new V1.Object(cluster) { Cluster = { NoQuorumPolicy = NoQuorumPolicy.Freeze } };
        return snapshot with { Objects = snapshot.Objects.SetItem(ObjectCodec.Key(frozen), frozen) };
    }

    /// <summary>Of a group each member is explained, of a clone each instance.</summary>
    private static IEnumerable<PlacementExplanation> Explain(
        SchedulerInput input, Plan plan, ClusterSnapshot snapshot, string name)
    {
        IEnumerable<string> resources =
            snapshot.Find(Microkernel.V1.Object.SpecOneofCase.Group, name) is { } group ? group.Group.Members : [name];
        var instances = resources.SelectMany(resource => plan.Placements.Select(placement => placement.Resource)
            .Where(each => each == resource || each.StartsWith(resource + ":", StringComparison.Ordinal))).ToList();
        return instances.Count > 0
            ? [.. instances.Select(each => PlanMessages.Of(Scheduler.Explain(input, each)))]
            : throw new RpcException(new Status(StatusCode.NotFound, $"there is no resource or group {name}"));
    }

    private sealed record CachedPlan((long Revision, bool Quorate) Basis, DateTimeOffset From, Plan? Plan);
}
