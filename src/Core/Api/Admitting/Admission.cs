using Etcdserverpb;
using Grpc.Core;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;

namespace Microkernel.Api.Admitting;

/// <summary>Why a change is refused.</summary>
/// <param name="Reason">The cause, and what to do about it.</param>
/// <param name="IsRisk">Whether an operator may accept it; otherwise the harm is certain.</param>
internal sealed record Objection(string Reason, bool IsRisk = true);

/// <summary>
/// The one check that every change by the API passes, and its dry run too. It judges the state that the writes would
/// leave, whichever call they come from (ADR 0045).
/// </summary>
internal sealed class Admission(
    PlanQuery plans, MajorityRule majority, StartFollowsRule starts, HostAddressRule addresses, StateWriter writer)
{
    /// <summary>Checks a change; returns its writes together with those that it calls for.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<List<RequestOp>> AdmitAsync(
        ClusterSnapshot before, IReadOnlyList<RequestOp> writes, bool force, CancellationToken ct)
    {
        var after = before.With(writes);
        await CheckAsync(before, after, force, ct);
        var refreshes = Refreshes.Writes(Refreshes.CalledFor(before, after)).Where(one => !writes.Contains(one))
            .ToList();
        return
        [
            .. writes, .. refreshes, .. EarlierFiles.Keep(before, after),
            .. EarlierDefinitions.Keep(after.With(refreshes)),
        ];
    }

    /// <summary>Checks a change by the state that it would leave.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task CheckAsync(ClusterSnapshot before, ClusterSnapshot after, bool force, CancellationToken ct)
    {
        Enforce(EmptyNodeRule.Check(before, after));

        // Where the planner fails already, a change may be a step of the repair.
        var plan = plans.TryPlan(StartFollowsRule.WithNewNodesLost(after))
            ?? (plans.TryPlan(before) is null ? null : plans.PlanOf(after));
        Enforce(await majority.CheckAsync(before, after, force, ct));
        if (!force)
        {
            Enforce(plan is null ? null : await starts.CheckAsync(before, after, plan, ct));
            Enforce(await addresses.CheckAsync(before, after, ct));
        }

        void Enforce(Objection? objection)
        {
            if (objection is not null && !(force && objection.IsRisk))
            {
                throw new RpcException(new Status(
                    StatusCode.FailedPrecondition, objection.Reason + (objection.IsRisk ? ", or use --force" : "")));
            }
        }
    }

    /// <summary>Checks a change and commits it; null where a condition does not hold.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<long?> CommitAsync(
        ClusterSnapshot before, IEnumerable<Compare> conditions, IReadOnlyList<RequestOp> writes, bool force,
        CancellationToken ct) => await writer.TryAsync(conditions, await AdmitAsync(before, writes, force, ct), ct);
}
