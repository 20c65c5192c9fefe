using Etcdserverpb;
using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Api.Planning;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Api.Admitting;

/// <summary>Why a change is refused.</summary>
/// <param name="Reason">The cause, and what to do about it.</param>
/// <param name="IsRisk">Whether an operator may accept it; otherwise the harm is certain.</param>
internal sealed record Objection(string Reason, bool IsRisk = true);

/// <summary>What the rules judge.</summary>
/// <param name="Before">The store now.</param>
/// <param name="After">The store as the change would leave it.</param>
/// <param name="Answers">The cores that answer. They are asked once, and only if a rule needs them.</param>
internal sealed record Change(
    ClusterSnapshot Before, ClusterSnapshot After, Lazy<Task<Dictionary<string, CheckResponse>>> Answers);

/// <summary>
/// The one check that every change by the API passes, and its dry run too. It judges the state that the writes would
/// leave, whichever call they come from (ADR 0045).
/// </summary>
internal sealed class Admission(
    PlanQuery plans, NodeSurvey survey, IQuorum quorum, MemberDirectory members, StateWriter writer,
    ClusterTracker tracker, IEnumerable<IObstacleSource> sources, TimeProvider time)
{
    /// <summary>Checks a change; returns its writes together with those that it calls for.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<List<RequestOp>> AdmitAsync(
        ClusterSnapshot before, IReadOnlyList<RequestOp> writes, bool force, CancellationToken ct) =>
        (await AdmitWithPlanAsync(before, writes, force, ct)).Writes;

    /// <summary>The same, with the plan for the changed state, which spares the caller one of its own.</summary>
    public async Task<(List<RequestOp> Writes, Plan? Plan)> AdmitWithPlanAsync(
        ClusterSnapshot before, IReadOnlyList<RequestOp> writes, bool force, CancellationToken ct)
    {
        var after = before.With(writes);
        var plan = await CheckAsync(before, after, force, ct);
        var refreshes = Refreshes.Writes(Refreshes.CalledFor(before, after)).Where(one => !writes.Contains(one))
            .ToList();
        List<RequestOp> all =
        [
            .. writes, .. refreshes, .. EarlierFiles.Keep(before, after),
            .. EarlierDefinitions.Keep(after.With(refreshes)),
        ];
        return (all, plan);
    }

    /// <summary>Checks a change by the state that it would leave, and returns the plan for that state.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<Plan?> CheckAsync(ClusterSnapshot before, ClusterSnapshot after, bool force, CancellationToken ct)
    {
        Enforce(EmptyNodeRule.Check(before, after));
        Enforce(CutOverRule.Check(before, after));
        Enforce(PatchRule.Check(before, after));
        Enforce(NewCheckRule.Check(before, after));

        // Where the planner fails already, a change may be a step of the repair.
        var earlierPlan = new Lazy<Plan?>(() => plans.TryPlan(before));
        var plan = plans.TryPlan(StartFollowsRule.WithNewNodesLost(after))
            ?? (earlierPlan.Value is null ? null : plans.PlanOf(after));
        var change = new Change(before, after, new(() => survey.AskAsync(
            before, withAddresses: HostAddressRule.Added(before, after).Any(), ct)));
        Enforce(await MajorityRule.CheckAsync(change, quorum, [.. members.All.Select(member => member.Name)], force));
        if (!force)
        {
            Enforce(plan is null ? null : await StartFollowsRule.CheckAsync(change, plan, earlierPlan, plans));
            Enforce(await HostAddressRule.CheckAsync(change));
            Enforce(ServiceRule.Check(before, after));
            Enforce(plan is null
                ? null
                : await new TakeoverRule(plan, earlierPlan).CheckAsync(after, sources, tracker, time, ct));

            Enforce(plan is null ? null : await MissingAgentRule.CheckAsync(after, plan, earlierPlan, survey, ct));

            // The wait for a node that does not answer is long enough for it to be declared lost.
            var lost = tracker.Current.Members.Where(now => now.Value.State == MemberState.Unclean
                && before.Members.GetValueOrDefault(now.Key)?.State == MemberState.Online).ToList();
            if (lost.Count > 0)
            {
                await CheckAsync(
                    before with { Members = before.Members.SetItems(lost) },
                    after with { Members = after.Members.SetItems(lost) }, force, ct);
            }
        }

        // Last, so that an operator who forces a restart has heard of every other risk.
        Enforce(plan is null ? null : EditRule.Check(change, plan, earlierPlan, plans));
        return plan;

        void Enforce(Objection? objection)
        {
            if (objection is not null && !(force && objection.IsRisk))
            {
                throw objection.IsRisk ? RiskErrors.Of(objection.Reason) : CallErrors.Precondition(objection.Reason);
            }
        }
    }

    /// <summary>Checks a change and commits it; null where a condition does not hold.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<long?> CommitAsync(
        ClusterSnapshot before, IEnumerable<Compare> conditions, IReadOnlyList<RequestOp> writes, bool force,
        CancellationToken ct) => await writer.CommitAsync(
            new Transaction(await AdmitAsync(before, writes, force, ct)).If(conditions), ct);
}
