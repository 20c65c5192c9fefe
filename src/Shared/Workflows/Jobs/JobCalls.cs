using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The cluster's API as a job calls it. A call that fails throws an <see cref="RpcException"/>.</summary>
public abstract class JobCalls
{
    /// <summary>Makes a call that changes nothing.</summary>
    public abstract Task<T> ReadAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start);

    /// <summary>Makes a call that changes something.</summary>
    public abstract Task<T> ChangeAsync<T>(Func<CallInvoker, CallOptions, AsyncUnaryCall<T>> start);

    internal Task<GetStatusResponse> StatusAsync() =>
        ReadAsync((core, options) => new ClusterService.ClusterServiceClient(core).GetStatusAsync(new(), options));

    internal Task<GetPlanResponse> PlanAsync(GetPlanRequest supposed) =>
        ReadAsync((core, options) => Operations(core).GetPlanAsync(supposed, options));

    /// <summary>Waits briefly, so that the job sees a cancellation and a new failure in time.</summary>
    internal Task<WaitResponse> WaitAsync(WaitRequest goal) => ReadAsync((core, options) =>
        Operations(core).WaitAsync(new(goal) { Timeout = new() { Seconds = 1 } }, options));

    internal async Task<Outlook> OutlookAsync(GetPlanRequest? supposed = null)
    {
        // The plan first: where that has nothing left to do, the status shows the outcome.
        var plan = await PlanAsync(supposed ?? new());
        return new Outlook(await StatusAsync(), plan);
    }

    internal async Task<IReadOnlyList<V1.Object>> ListAsync(string kind = "") =>
        (await ReadAsync((core, options) => Objects(core).ListAsync(new() { Kind = kind }, options))).Objects;

    internal async Task<V1.Object> GetAsync(string kind, string name) =>
        (await ReadAsync((core, options) => Objects(core).GetAsync(new() { Kind = kind, Name = name }, options)))
            .Object;

    internal async Task<Storage> StorageAsync() => Storage.Of(await ListAsync(), await StatusAsync());

    internal Task<ApplyResponse> ApplyAsync(V1.Object changed) =>
        ChangeAsync((core, options) => Objects(core).ApplyAsync(new() { Objects = { changed } }, options));

    internal Task<ApplyResponse> ApplyAsync(ApplyRequest request) =>
        ChangeAsync((core, options) => Objects(core).ApplyAsync(request, options));

    internal Task<DeleteResponse> DeleteAsync(IEnumerable<V1.Object> objects, bool isDryRun = false) =>
        ChangeAsync((core, options) => Objects(core).DeleteAsync(
            new() { Objects = { objects.Select(one => one.Reference()) }, DryRun = isDryRun }, options));

    internal Task SetLeaveAsync(string node, bool leave) => ChangeAsync((core, options) =>
        Operations(core).SetLeaveAsync(new() { Node = node, Leave = leave, Force = false }, options));

    internal Task SetStandbyAsync(string node, bool standby) => ChangeAsync((core, options) =>
        Operations(core).SetStandbyAsync(new() { Node = node, Standby = standby }, options));

    internal Task<MoveResponse> MoveAsync(MoveRequest move) =>
        ChangeAsync((core, options) => Operations(core).MoveAsync(move, options));

    internal Task CleanupAsync(string resource) =>
        ChangeAsync((core, options) => Operations(core).CleanupAsync(new() { Resource = resource }, options));

    internal Task<InstructResourceResponse> InstructAsync(InstructResourceRequest request) => ChangeAsync(
        (core, options) => new NodeDriverService.NodeDriverServiceClient(core).InstructResourceAsync(request, options));

    internal async Task<DrillReport> DrillAsync() =>
        (await ChangeAsync((core, options) => Drills(core).RunDrillAsync(new(), options))).Report;

    internal Task StartCommandAsync(StartHostCommandRequest request) =>
        ChangeAsync((core, options) => Drills(core).StartHostCommandAsync(request, options));

    /// <summary>Reads the state of a command, by default without its output.</summary>
    internal Task<GetHostCommandResponse> CommandAsync(string node, string id, long offset = 1L << 40) => ReadAsync(
        (core, options) => Drills(core).GetHostCommandAsync(new() { Node = node, Id = id, Offset = offset }, options));

    private static OperationService.OperationServiceClient Operations(CallInvoker core) => new(core);

    private static ObjectService.ObjectServiceClient Objects(CallInvoker core) => new(core);

    private static DrillService.DrillServiceClient Drills(CallInvoker core) => new(core);
}
