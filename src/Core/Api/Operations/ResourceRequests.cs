using Etcdserverpb;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Admitting;
using Microkernel.Api.Calls;
using Microkernel.Api.Planning;
using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Operations;

/// <summary>
/// Records moves, restarts and cleanups for the cluster to carry out. What the planner would not grant is refused.
/// </summary>
internal sealed class ResourceRequests(
    ClusterTracker tracker, StateWriter writer, PlanQuery plans, StatusBuilder status, EventRecorder events,
    Admission admission, TimeProvider time)
{
    public async Task<MoveResponse> MoveAsync(MoveRequest request, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var name = request.Resource;
        var from = MoveSourceResolver.Of(snapshot, name);
        if (request.Node.Length > 0)
        {
            RequestedNames.NodeOf(snapshot, request.Node);
        }
        else if (from.Length == 0)
        {
            throw CallErrors.Precondition($"{name} does not run: name the node that it is to run on");
        }

        var move = new MoveRecord { To = request.Node, From = from, Time = time.GetUtcNow().ToTimestamp() };
        var supposed = snapshot with { Moves = snapshot.Moves.SetItem(name, move) };
        var outlook = request.Force && plans.TryPlan(supposed) is null ? null : await OutlookAsync(supposed);
        var obstacle = outlook?.AgainstMove(name);
        if (!request.Force && outlook is { KnowsWhereToRun: true } && obstacle is not null)
        {
            throw CallErrors.Precondition(obstacle);
        }

        var admitted = await admission.AdmitAsync(
            snapshot, [Tables.Moves.Put(name, move)], request.Force, ct, previewDigest: request.PreviewDigest);
        var written = await WriteAllAsync(admitted);
        events.Record(EventFactory.About("Resource", name, "MoveRequested", Severity.Info,
            request.Node.Length > 0 ? $"{name} is to move to {request.Node}" : $"{name} is to leave {from}"));
        return new MoveResponse
        {
            Node = request.Node.Length > 0 || outlook is null ? request.Node : DestinationOf(outlook, name),
            Obstacles = { obstacle is null ? Array.Empty<string>() : [obstacle] },
            Assessment = admitted.Assessment,
            Revision = written,
        };
    }

    public async Task<RestartResponse> RestartAsync(RestartRequest request, CancellationToken ct)
    {
        if (request.Resources.Count == 0)
        {
            throw CallErrors.Invalid("resources: none: expected at least one");
        }

        // A node that lags would name copies that have ended, and nothing would be restarted.
        var snapshot = await writer.ReadBarrierAsync(ct);
        var admitted = await AdmitAsync(snapshot, request, ct);
        var written = await WriteAllAsync(admitted);
        foreach (var name in request.Resources.Distinct())
        {
            events.Record(
                EventFactory.About("Resource", name, "RestartRequested", Severity.Info, $"{name} is to be restarted"));
        }

        return new RestartResponse { Revision = written, Assessment = admitted.Assessment };
    }

    /// <summary>Checks a restart, and returns its writes.</summary>
    public async Task<Admitted> AdmitAsync(
        ClusterSnapshot snapshot, RestartRequest request, CancellationToken ct)
    {
        var restarts = request.Resources.Distinct().ToDictionary(
            name => Tables.RestartKey(name, snapshot.Revision), name => RestartOf(snapshot, name));
        if (snapshot.Restarts.Count + restarts.Count > Limits.Restarts)
        {
            throw CallErrors.Precondition(
                $"{snapshot.Restarts.Count} restarts are pending, and {Limits.Restarts} may be: wait, or cancel some");
        }

        var outlook = await OutlookAsync(snapshot with { Restarts = snapshot.Restarts.SetItems(restarts) });
        if (restarts.Values.SelectMany(restart => restart.Copies).Select(copy => AgainstRestart(outlook, copy))
            .OfType<string>().FirstOrDefault() is { } obstacle)
        {
            throw CallErrors.Precondition(obstacle);
        }

        return await admission.AdmitAsync(
            snapshot, [.. restarts.Select(one => Tables.Restarts.Put(one.Key, one.Value))], request.Force, ct,
            previewDigest: request.PreviewDigest);
    }

    public async Task<CleanupResponse> CleanupAsync(CleanupRequest request)
    {
        var snapshot = tracker.Current;
        var members = request.OtherResources.Prepend(request.Resource)
            .SelectMany(name => RequestedNames.MembersOf(snapshot, name)).ToHashSet();
        if (request.Node.Length > 0)
        {
            RequestedNames.NodeOf(snapshot, request.Node);
        }

        var failed = snapshot.Resources.OfResources(members.Contains)
            .Where(pair => request.Node.Length == 0 || pair.Key.Node == request.Node)
            .Where(pair => ResourceOutcome.NeedsCleanup(pair.Value)).ToList();
        if (request.ConfirmStopped && (request.Node.Length == 0
            || !failed.Exists(pair => pair.Value.State is RecordedState.Failed or RecordedState.StopFailed)))
        {
            throw CallErrors.Precondition($"name a node on which {request.Resource} is in a failed state");
        }

        var cleanup = new CleanupRecord { Time = time.GetUtcNow().ToTimestamp(), Stopped = request.ConfirmStopped };
        var writes = failed.ConvertAll(one => Tables.Cleanups.Put(one.Key, cleanup));
        await WriteAllAsync(await admission.AdmitAsync(snapshot, writes, force: true, CancellationToken.None));
        return new CleanupResponse
        {
            Forgotten = (uint)failed.Sum(pair => pair.Value.Failures),
            OthersIncluded = request.OtherResources.Count > 0,
        };
    }

    /// <summary>Takes back what is pending for a resource, group or node.</summary>
    public async Task<CancelResponse> CancelAsync(string name, bool isAdministrator, CancellationToken ct)
    {
        while (true)
        {
            var snapshot = await writer.ReadBarrierAsync(ct);
            List<(string Kind, string What, RequestOp Deletion)> pending =
            [
                .. snapshot.Moves.Keys.Where(moved => moved == name)
                    .Select(_ => ("Resource", "move", Tables.Moves.Delete(name))),
                .. snapshot.Restarts.Where(restart => restart.Value.Resource == name)
                    .Select(restart => ("Resource", "restart", Tables.Restarts.Delete(restart.Key))),
            ];
            var (removal, revision) = snapshot.Removals.GetValueOrDefault(name);
            if (removal is not null)
            {
                pending.Add(("Node", "removal", Tables.Removals.Delete(name)));
            }

            if (snapshot.FenceRequests.ContainsKey(name))
            {
                pending.Add(("Node", "fencing", Tables.FenceRequests.Delete(name)));
            }

            var node = snapshot.Find(Object.SpecOneofCase.Node, name);
            if (pending.Count == 0 && node is null)
            {
                RequestedNames.MembersOf(snapshot, name);
            }

            if (removal is not null && !isAdministrator)
            {
                throw CallErrors.Denied($"only an admin can cancel the removal of {name}");
            }

            if (removal is { Begun: true } && node?.Node.Id == removal.NodeId)
            {
                throw CallErrors.Precondition($"{name} is being taken out of the cluster at this moment");
            }

            if (await admission.CommitAsync(
                snapshot, [Tables.Removals.AtRevision(name, revision)],
                [.. pending.Select(one => one.Deletion)], force: true, ct) is not { } written)
            {
                continue;
            }

            await tracker.WaitForAsync(written, ct);
            var response = new CancelResponse();
            foreach (var (kind, what, _) in pending.DistinctBy(one => one.What))
            {
                response.Cancelled.Add($"the {what} of {name}");
                events.Record(EventFactory.About(
                    kind, name, "RequestCancelled", Severity.Info, $"the {what} of {name} is cancelled"));
            }
            return response;
        }
    }

    /// <summary>Of a clone it is the promoted role that moves. Empty where the plan moves nothing.</summary>
    private static string DestinationOf(Outlook outlook, string name) => (
        from resource in outlook.Status.Of([name])
        from action in outlook.ActionsOf(resource.Name)
        where resource.Cloned ? action.Operation == "promote" : action.Operation is "start" or "migrate_from"
        select action.Node).FirstOrDefault("");

    private static string? AgainstRestart(Outlook outlook, RunningCopy copy)
    {
        var resource = InstanceNames.ResourceOf(copy.Instance);
        var actions = outlook.ActionsOf(resource).Where(action => action.Resource == copy.Instance).ToList();
        if (!actions.Exists(action => action.Operation == "stop" && action.Node == copy.Node))
        {
            return outlook.KnowsWhatRuns ? outlook.WhyStays(copy.Instance, copy.Node) : null;
        }

        return outlook.KnowsWhereToRun && !actions.Exists(action => action.Operation == "start")
            ? $"after its stop {outlook.WhyIdle(resource)}"
            : null;
    }

    private RestartRecord RestartOf(ClusterSnapshot snapshot, string name)
    {
        var members = RequestedNames.MembersOf(snapshot, name);
        var restart = Restarts.Of(snapshot, name, members, time.GetUtcNow());
        if (restart.Copies.Count == 0)
        {
            throw CallErrors.Precondition(
                $"{name} does not run: 'mkctl enable {name}' starts what is disabled, 'mkctl cleanup {name}' what has failed");
        }

        return restart.Copies.FirstOrDefault(copy => !snapshot.IsManagedOn(copy.Instance, copy.Node)) is { } untouched
            ? throw CallErrors.Precondition(
                $"{untouched.Instance} is unmanaged or in maintenance on {untouched.Node}, so the cluster does not stop it")
            : restart;
    }

    private async Task<Outlook> OutlookAsync(ClusterSnapshot supposed) =>
        new(await status.BuildAsync(), plans.Read(supposed));

    /// <summary>Writes in as many transactions as it takes, and to the end also when the caller is gone.</summary>
    /// <returns>The revision of the first.</returns>
    private async Task<long> WriteAllAsync(Admitted admitted)
    {
        long? first = null;
        foreach (var batch in admitted.Writes.Chunk(Transaction.BatchMax))
        {
            var revision = await writer.CommitAsync(new Transaction(batch), CancellationToken.None);
            await tracker.WaitForAsync(revision ?? 0, CancellationToken.None);
            first ??= revision;
        }

        return first ?? 0;
    }
}
