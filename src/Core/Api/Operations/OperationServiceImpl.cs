using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Applications;
using Microkernel.Api.Audit;
using Microkernel.Api.Calls;
using Microkernel.Api.Members;
using Microkernel.Api.Objects;
using Microkernel.Api.Planning;
using Microkernel.Api.Security;
using Microkernel.Api.StatusReporting;
using Microkernel.Api.Waiting;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.Node.V1;
using Microkernel.V1;
using static Microkernel.Api.Calls.RequestedNames;
using FenceRequest = Microkernel.V1.FenceRequest;
using FenceResponse = Microkernel.V1.FenceResponse;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Operations;

/// <summary>Serves operators' requests: each is written to the store, where the leader finds it.</summary>
internal sealed class OperationServiceImpl(
    ClusterTracker tracker, StateWriter writer, ObjectWriter objects, PlanQuery plans, PeerTable peers,
    FencingRecorder fencings, ResourceRequests resources, LeaveRequests leaves, AuditTrail trail, EventRecorder events,
    PeerInquiry inquiry, NodeIdentity self, TimeProvider time, Admission admission, RemovalRequests removals,
    PowerRequests power, KernelContext kernel, GoalWaiter goals, GoalForecast forecast, DeviceOutages outages,
    ConfirmationCheck confirmations, ReloadRequests reloads, TwoNodeTakeover? takeover = null)
    : OperationService.OperationServiceBase
{
    public override Task<MoveResponse> Move(MoveRequest request, ServerCallContext context) =>
        resources.MoveAsync(request, context.CancellationToken);

    public override Task<RestartResponse> Restart(RestartRequest request, ServerCallContext context)
    {
        if (ResourceScope.Of(Caller.Of(context), tracker.Current) is { } scope)
        {
            foreach (var name in request.Resources)
            {
                scope.Require(name);
            }
        }

        return resources.RestartAsync(request, context.CancellationToken);
    }

    public override Task<ReloadResponse> Reload(ReloadRequest request, ServerCallContext context)
    {
        ResourceScope.Of(Caller.Of(context), tracker.Current)?.Require(request.Resource);
        return reloads.ReloadAsync(request, context.CancellationToken);
    }

    public override Task<CancelResponse> Cancel(CancelRequest request, ServerCallContext context) =>
        resources.CancelAsync(
            request.Name, (Caller.Of(context).Role & Microkernel.Security.Identities.Role.Admin) != 0,
            context.CancellationToken);

    public override async Task<SetStandbyResponse> SetStandby(SetStandbyRequest request, ServerCallContext context)
    {
        var node = NodeOf(tracker.Current, request.Node).Clone();
        var goal = Goal.Of(request.Standby ? NodeTarget.Standby : NodeTarget.Active, request.Node);
        Holds.TakeOver(node, "standby");
        if (node.Node.Standby == request.Standby && !node.Metadata.ManifestHolds.Contains("standby"))
        {
            return new SetStandbyResponse { Obstacles = { await goals.ObstaclesAsync(goal) } };
        }

        node.Node.Standby = request.Standby;
        var audit = trail.Begin(context, node.Title(), request.Standby ? "standby" : "unstandby");
        var written = await objects.ApplyAsync(
            new() { Objects = { node }, Force = request.Force, PreviewDigest = request.PreviewDigest }, audit,
            context.CancellationToken);
        AuditInterceptor.MarkWritten(context);
        events.Record(EventFactory.About("Node", request.Node, "StandbyChanged", Severity.Info,
            request.Standby ? $"{request.Node} goes into standby" : $"{request.Node} comes out of standby"));
        var obstacles = await goals.ObstaclesAsync(goal);
        return new() { Obstacles = { obstacles }, Assessment = written.Assessment, Revision = written.Revision };
    }

    public override async Task<SetLeaveResponse> SetLeave(SetLeaveRequest request, ServerCallContext context)
    {
        var written = await leaves.SetAsync(
            NodesOf(request), request.Leave, IsForced(request, context), request.PreviewDigest, context);
        if (request is { Leave: true, AllNodes: false } && request.Node == self.Node)
        {
            await leaves.AnnounceAsync(request.PowersOff ? Shutdown.PowerOff : Shutdown.Any, context.CancellationToken);
        }

        return new SetLeaveResponse
        {
            Obstacles = { await goals.ObstaclesAsync(Goal.Of(request)) },
            Assessment = IsShutdown(request) ? null : written?.Assessment,
            Revision = written?.Revision ?? 0,
        };
    }

    private List<Object> NodesOf(SetLeaveRequest request) => request.AllNodes
        ? [.. tracker.Current.OfKind(Object.SpecOneofCase.Node)]
        : [NodeOf(tracker.Current, request.Node)];

    /// <summary>To stop everything is the purpose of a shutdown, and no risk of it.</summary>
    private static bool IsShutdown(SetLeaveRequest request) => request is { AllNodes: true, Leave: true };

    private bool IsForced(SetLeaveRequest request, ServerCallContext context) => IsShutdown(request)
        || (request.HasForce ? request.Force : request.Node == self.Node && Caller.Of(context).Origin == "local");

    public override Task<WaitResponse> Wait(WaitRequest request, ServerCallContext context) =>
        goals.WaitAsync(request, context.CancellationToken);

    public override async Task<FenceResponse> Fence(FenceRequest request, ServerCallContext context)
    {
        var ct = context.CancellationToken;
        var snapshot = tracker.Current;
        if (request.UnlessStopped.Length > 0 && snapshot.Members.GetValueOrDefault(request.Node)?.Proof is null &&
            await FenceExemption.HoldsAsync(tracker, writer, request.Node, request.UnlessStopped, ct))
        {
            return new FenceResponse { Spared = true };
        }

        CheckCanFence(snapshot, request);
        var record = new FenceRequestRecord
        {
            Id = Guid.NewGuid().ToString("N"),
            Reason = request.Reason.Length > 0 ? request.Reason : "an operator asked for it",
            Time = time.GetUtcNow().ToTimestamp(),
            IsTest = request is { Expires: false, UnlessStopped: "" },
        };
        if (request.Expires)
        {
            await outages.OutlastAsync(request.Node, ct);
        }

        if (takeover is not null)
        {
            await kernel.InvokeAsync(() => takeover.FenceAsync(request.Node, record.Reason, record.IsTest, ct));
        }

        snapshot = tracker.Current;
        while (true)
        {
            // It is off already: a request would wait for it to come back. DRBD asks so, of the peer whose loss it has
            // just seen.
            if (snapshot.Members.GetValueOrDefault(request.Node) is { State: MemberState.Offline, Proof: { } off })
            {
                return new FenceResponse { Device = off.Device, Duration = off.Duration };
            }

            record.BootId = snapshot.Reports.GetValueOrDefault(request.Node)?.BootId ?? "";
            var earlier = snapshot.FenceRequests.GetValueOrDefault(request.Node);
            record.Origin = earlier is null || earlier.Origin == self.Node ? self.Node : "";
            if (!MutualFencing.IsSecond(snapshot, self.Node, request.Node))
            {
                var admitted = await AdmitAsync(snapshot, request, record, ct);
                var write = new Transaction(admitted.Writes).IfUnchanged(Tables.Members, request.Node, snapshot)
                    .IfUnchanged(Tables.FenceRequests, self.Node, snapshot);
                if (await writer.CommitAsync(write, ct) is { } revision)
                {
                    var fenced = await FencedAsync(request.Node, record.Id, revision, ct);
                    return new FenceResponse(fenced) { Assessment = admitted.Assessment };
                }
            }

            snapshot = await tracker.WaitForAsync(snapshot.Revision + 1, ct);
        }
    }

    private void CheckCanFence(ClusterSnapshot snapshot, FenceRequest request)
    {
        // Nobody would act on it: a witness runs nothing, so nothing waits for its end.
        if (NodeOf(snapshot, request.Node).Node.EffectiveRole() == NodeRole.Witness)
        {
            throw CallErrors.Precondition(
                $"{request.Node} is a witness: it runs no resources, so it is never fenced; switch it off by hand");
        }

        var others = snapshot.Members.Where(member => member.Key != request.Node).ToList();
        if (request.Node == self.Node && others.Count > 0
            && others.TrueForAll(member => member.Value is { State: MemberState.Offline, Proof: not null }))
        {
            throw CallErrors.Precondition(
                $"no other node is left to fence {request.Node}, so the first one to return would. Power one on first");
        }

        var atRisk = snapshot.Members.Keys
            .FirstOrDefault(node => node != request.Node && LateRequests.MayHit(snapshot, node));
        if (atRisk is not null && !IsForced(request))
        {
            throw RiskErrors.Of($"{atRisk} {LateRequests.Reason}. Repeat in a minute");
        }

        if (!snapshot.OfKind(Object.SpecOneofCase.FencingLevel).Any(level => level.FencingLevel.Node == request.Node))
        {
            throw CallErrors.Precondition(
                $"no FencingLevel is declared for {request.Node}: declare a FenceDevice and a FencingLevel for it, "
                + $"or switch it off by hand and say: mkctl fence confirm {request.Node}");
        }
    }

    /// <summary>
    /// DRBD's handler makes the requests that expire. Its writes wait for the fencing, so it accepts the loss of the
    /// peer's services, but no risk to the quorum.
    /// </summary>
    private Task<Admitted> AdmitAsync(
        ClusterSnapshot snapshot, FenceRequest request, FenceRequestRecord record, CancellationToken ct) =>
        admission.AdmitAsync(
            snapshot, [Tables.FenceRequests.Put(request.Node, record)], IsForced(request), ct,
            acceptsOutages: request.Expires, request.PreviewDigest);

    /// <summary>A driver that asks to protect its data has no choice.</summary>
    private static bool IsForced(FenceRequest request) => request.Force || request.UnlessStopped.Length > 0;

    private async Task<FenceResponse> FencedAsync(string node, string requestId, long asked, CancellationToken ct)
    {
        var result = ResultIn(await tracker.WaitUntilAsync(now => ResultIn(now) is not null, ct))!;
        return result.Proof is { } proof
            ? new FenceResponse { Device = proof.Device, Duration = proof.Duration }
            : throw CallErrors.Aborted($"{node} could not be verified off: {result.Reason}")
                .WithCode(CallFailureCode.FencingFailed);

        // The fence action may have begun before it was asked for, or for somebody else: the node is off all the same.
        FenceResultRecord? ResultIn(ClusterSnapshot snapshot) =>
            snapshot.FenceResults.GetValueOrDefault(node) is { } own && own.RequestId == requestId ? own
            : snapshot.Members.GetValueOrDefault(node) is { State: MemberState.Offline, Proof: { } off }
                && snapshot.Members.RevisionOf(node) > asked ? new FenceResultRecord { Proof = off }
            : snapshot.Revision > asked && !snapshot.FenceRequests.ContainsKey(node)
                ? new FenceResultRecord { Reason = "the request was cancelled, or the node has rebooted" }
            : null;
    }

    public override async Task<ConfirmFencedResponse> ConfirmFenced(
        ConfirmFencedRequest request, ServerCallContext context)
    {
        NodeOf(tracker.Current, request.Node);
        await RequireSilentAsync(request.Node, context.CancellationToken);
        if (!request.Force)
        {
            await confirmations.RequireNotOnAsync(request.Node, context.CancellationToken);
            // It may have returned while its devices were asked.
            await RequireSilentAsync(request.Node, context.CancellationToken);
        }

        var snapshot = tracker.Current;
        if (await kernel.InvokeAsync(() => TryContinueAloneAsync(request.Node)))
        {
            return new ConfirmFencedResponse();
        }

        var state = snapshot.Members.GetValueOrDefault(request.Node)?.State ?? MemberState.Unspecified;
        var isSuspect = SilenceProblems.SuspectSince(snapshot, request.Node) is not null;
        // That ends what is reserved for it.
        var isOffInMaintenance = state == MemberState.Offline && snapshot.HasOwnMaintenance(request.Node);
        if (state is MemberState.Online or MemberState.Offline && !isSuspect && !isOffInMaintenance)
        {
            throw CallErrors.Precondition(
                $"{request.Node} is {state.ToString().ToLowerInvariant()}: only a node that is lost can be confirmed off");
        }

        var unchanged = Tables.Members.Unchanged(request.Node, snapshot);
        var reason = isSuspect ? "it was silent" : snapshot.Members.GetValueOrDefault(request.Node)?.Reason ?? "";
        var isRecorded = await fencings.RecordConfirmationAsync(request.Node, reason, writes =>
            admission.CommitAsync(snapshot, [unchanged], writes, force: true, context.CancellationToken));
        if (!isRecorded)
        {
            throw CallErrors.Aborted(
                $"{request.Node} has just changed: see 'mkctl status', then confirm again if it is still off");
        }

        events.Record(MembershipEvents.FencingConfirmed(request.Node, "an operator"));
        return new ConfirmFencedResponse();
    }

    private async Task RequireSilentAsync(string node, CancellationToken ct)
    {
        if (node == self.Node || peers.Find(node)?.Change.State == PeerState.Heard
            || await inquiry.IsHeardElsewhereAsync(tracker.Current, node, ct))
        {
            throw CallErrors.Precondition($"heartbeats of {node} arrive: it is not off");
        }
    }

    /// <summary>One of two nodes has no quorum with which it could record a confirmation.</summary>
    private async Task<bool> TryContinueAloneAsync(string node)
    {
        if (takeover?.CanContinueWithout(node) == true)
        {
            await takeover.RecoverAsync();
            return true;
        }
        return takeover?.Waiting is ({ } other, { } reason) && other == node
            ? throw CallErrors.Precondition(
                $"{self.Node} may lack changes, as {reason}. To continue without them: mkctl recover --i-know-the-others-are-off")
            : false;
    }

    public override async Task<PowerOnResponse> PowerOn(PowerOnRequest request, ServerCallContext context)
    {
        NodeOf(tracker.Current, request.Node);
        return new PowerOnResponse { Devices = { await power.PowerOnAsync(request.Node, context.CancellationToken) } };
    }

    public override async Task<RecoverResponse> Recover(RecoverRequest request, ServerCallContext context)
    {
        if (takeover is null)
        {
            throw CallErrors.Precondition("the cluster's state is kept in an external etcd: recover that one");
        }

        if (!request.Force)
        {
            await confirmations.RequireOtherNotOnAsync(context.CancellationToken);
        }

        return await kernel.InvokeAsync(takeover.RecoverAsync);
    }

    public override Task<CleanupResponse> Cleanup(CleanupRequest request, ServerCallContext context) =>
        resources.CleanupAsync(request);

    public override async Task<RefreshResponse> Refresh(RefreshRequest request, ServerCallContext context)
    {
        var snapshot = tracker.Current;
        if (request.Node.Length > 0)
        {
            NodeOf(snapshot, request.Node);
        }

        var resources = request.Resource.Length > 0 ? MembersOf(snapshot, request.Resource) : [""];
        await admission.CommitAsync(
            snapshot, [],
            [.. Refreshes.Writes([.. resources.Select(resource => new ResourceOnNode(request.Node, resource))])],
            force: true,
            context.CancellationToken);
        return new RefreshResponse();
    }

    public override async Task<GetPlanResponse> GetPlan(GetPlanRequest request, ServerCallContext context)
    {
        RequestLimits.Check(
            request, request.Objects.Count + request.Deleted.Count + request.Moves.Count + request.LostNodes.Count
            + request.StandbyNodes.Count + request.ActiveNodes.Count);
        if (request.CheckedLeave is { } leave)
        {
            request.Objects.Add(
                NodesOf(leave).Select(node => LeaveRequests.Switched(tracker.Current, node, leave.Leave)));
            request.Force = IsForced(leave, context);
        }

        // Without a quorum these calls fail. A leave and a fencing have ways of their own.
        if (request.Moves.Count + request.StandbyNodes.Count + request.ActiveNodes.Count > 0
            || request is { CheckedRestart: not null } or { CheckedRemoval: not null })
        {
            await writer.ReadBarrierAsync(context.CancellationToken);
        }

        var (plan, planned) = await forecast.PlanAsync(request, context.CancellationToken);
        if (request is { Goal: not null, Assess: false } && plan.Obstacles.Count == 0)
        {
            return plan;
        }

        try
        {
            var admitted = await DryRunAsync(planned, request, context.CancellationToken);
            plan.Assessment = admitted?.Assessment;
            plan.PreviewDigest = admitted?.Digest.Value ?? "";
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.FailedPrecondition)
        {
            plan.Notices.Add(new PlanNotice { Code = "refused", Message = $"it would be refused: {e.Status.Detail}" });
            plan.Obstacles.Add(e.Status.Detail);
            plan.Assessment = (e as RefusalException)?.Assessment;
            plan.PreviewDigest = (e as RefusalException)?.Digest ?? "";
        }
        return plan;
    }

    /// <summary>Runs the admission of the call that a preview is about.</summary>
    private async Task<Admitted?> DryRunAsync(ClusterSnapshot snapshot, GetPlanRequest request, CancellationToken ct)
    {
        switch (request)
        {
            case { CheckedRestart: { } restart }:
                return await resources.AdmitAsync(snapshot, restart, ct);
            case { CheckedRemoval: { } removal }:
                return await removals.AdmitAsync(snapshot, removal, ct);
            case { CheckedFence: { } fence }:
                CheckCanFence(snapshot, fence);
                return await AdmitAsync(snapshot, fence, new FenceRequestRecord { Reason = fence.Reason }, ct);
            case { LostNodes: [] } when request.Assess || request.Goal is not null
                || request.Objects.Any(found => found.Node is not null)
                || request.Moves.Count + request.StandbyNodes.Count + request.ActiveNodes.Count > 0:
                return await admission.CheckAsync(snapshot, plans.Suppose(snapshot, request), request.Force, ct);
            default:
                return null;
        }
    }
}
