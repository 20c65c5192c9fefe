using Etcdserverpb;
using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Api.Impacts;
using Microkernel.Api.Planning;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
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
/// <param name="IsForced">Whether its risks are accepted, so that nobody is asked just to find them.</param>
/// <param name="Answers">The cores that answer. They are asked once, and only if a rule needs them.</param>
internal sealed record Change(
    ClusterSnapshot Before, ClusterSnapshot After, bool IsForced,
    Lazy<Task<Dictionary<string, CheckResponse>>> Answers);

/// <summary>A change that may be made.</summary>
/// <param name="Writes">What makes it.</param>
/// <param name="Plan">The plan for the changed state, which spares the caller one of its own.</param>
/// <param name="Assessment">What it costs; null for nothing.</param>
internal sealed record Admitted(List<RequestOp> Writes, Plan? Plan = null, V1.Assessment? Assessment = null)
{
    /// <summary>Its <see cref="PreviewDigest"/>. That takes another plan, so only previews ask for it.</summary>
    public Lazy<string> Digest { get; init; } = new(PreviewDigest.OfNothing);
}

/// <summary>
/// The one check that every change by the API passes, and its dry run too. It judges the state that the writes would
/// leave, whichever call they come from (ADR 0045).
/// </summary>
internal sealed class Admission(
    PlanQuery plans, NodeSurvey survey, IQuorum quorum, MemberDirectory members, StateWriter writer,
    ClusterTracker tracker, ImpactSurvey impactSurvey, IHostChecks hosts, PeerTable peers, KernelContext kernel)
{
    /// <summary>Checks a change; returns its writes together with those that it calls for.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<Admitted> AdmitAsync(
        ClusterSnapshot before, IReadOnlyList<RequestOp> writes, bool force, CancellationToken ct,
        bool acceptsOutages = false, string previewDigest = "")
    {
        var after = before.With(writes);
        var admitted = await CheckAsync(before, after, force, ct, acceptsOutages, previewDigest);
        var refreshes = Refreshes.Writes(Refreshes.CalledFor(before, after)).Where(one => !writes.Contains(one))
            .ToList();
        return admitted with
        {
            Writes =
            [
                .. writes, .. refreshes, .. EarlierFiles.Keep(before, after),
                .. EarlierDefinitions.Keep(after.With(refreshes)),
            ],
        };
    }

    /// <summary>Checks a change by the state that it would leave, and against its preview if it had one.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<Admitted> CheckAsync(
        ClusterSnapshot before, ClusterSnapshot after, bool force, CancellationToken ct, bool acceptsOutages = false,
        string previewDigest = "")
    {
        // Where the planner fails already, a change may be a step of the repair.
        var earlierPlan = new Lazy<Plan?>(() => plans.TryPlanOnceProbed(before));
        var expected = PlanComparison.Expected(before, after);
        var plan = plans.TryPlanOnceProbed(expected) ?? (earlierPlan.Value is null ? null : plans.PlanOf(after));
        var digest = new Lazy<string>(() => PreviewDigest.Of(plans, before, expected, plan, earlierPlan));
        if (previewDigest.Length > 0 && previewDigest != digest.Value)
        {
            throw CallErrors.Precondition("the cluster has changed, so this would not do what its preview showed")
                .WithCode(V1.CallFailureCode.PreviewOutdated);
        }

        var question = new CheckRequest
        {
            WithAddresses = !force && HostAddressRule.Added(before, after).Any(),
            Declarations = { force ? [] : ConflictRule.Declared(before, after) },
        };
        var change = new Change(before, after, force, new(() => survey.AskAsync(before, question, ct)));
        var answers = question is { WithAddresses: false, Declarations: [] } ? [] : await change.Answers.Value;
        var impacts = plan is null || acceptsOutages
            ? []
            : await ImpactsAsync(change, new(before, expected, plan, earlierPlan), ct);
        var risks = Enforce(await ObjectionsAsync(change, answers, plan, impacts, ct), impacts, digest, force);

        // The wait for a node that does not answer is long enough for it to be declared lost.
        var lost = tracker.Current.Members.Where(now => now.Value.State == MemberState.Unclean
            && before.Members.GetValueOrDefault(now.Key)?.State == MemberState.Online).ToList();
        if (!force && lost.Count > 0)
        {
            return await CheckAsync(
                before with { Members = before.Members.SetItems(lost) },
                after with { Members = after.Members.SetItems(lost) }, force, ct, acceptsOutages, previewDigest);
        }

        var caveats = Caveats.Of(before, plan);
        var assessment = impacts.Count + risks.Count + caveats.Count == 0 ? null : new V1.Assessment
        {
            Impacts = { impacts },
            AcceptedRisks = { risks },
            Warnings = { ImpactRule.Warnings(impacts), caveats },
        };
        return new Admitted([], plan, assessment) { Digest = digest };
    }

    /// <summary>Checks a change and commits it; null where a condition does not hold.</summary>
    /// <exception cref="RpcException">FAILED_PRECONDITION: it is refused.</exception>
    public async Task<long?> CommitAsync(
        ClusterSnapshot before, IEnumerable<Compare> conditions, IReadOnlyList<RequestOp> writes, bool force,
        CancellationToken ct) => await writer.CommitAsync(
            new Transaction((await AdmitAsync(before, writes, force, ct)).Writes).If(conditions), ct);

    private async Task<List<V1.Impact>> ImpactsAsync(Change change, PlanComparison comparison, CancellationToken ct)
    {
        if (comparison.Interruptions.Count == 0)
        {
            return [];
        }

        return change.IsForced
            ? new ImpactFinder(comparison, new Findings(change.Before)).Find()
            : await impactSurvey.FindAsync(change, comparison, ct);
    }

    private async Task<List<Objection>> ObjectionsAsync(
        Change change, Dictionary<string, CheckResponse> answers, Plan? plan, List<V1.Impact> impacts,
        CancellationToken ct)
    {
        var before = change.Before;
        var after = change.After;
        var majority = await MajorityRule.CheckAsync(change, quorum, [.. members.All.Select(member => member.Name)]);
        var patches = await PatchRule.CheckAsync(change, hosts, ct);
        var guests = await GuestRule.CheckAsync(change, hosts, ct);
        var heard = RingRule.DeletesOne(before, after) ? await kernel.InvokeAsync(HeardRings) : [];
        Objection?[] all =
        [
            .. EmptyNodeRule.Check(before, after), CutOverRule.Check(before, after), .. ResumeRule.Check(before, after),
            .. NewCheckRule.Check(before, after), majority, .. HostAddressRule.Check(before, after, answers),
            .. ConflictRule.Check(before, after, answers), .. ServiceRule.Check(before, after),
            .. patches, .. guests, RingRule.Check(before, after, heard), .. ImpactRule.Check(impacts),
            .. DateRule.Check(before, after, plan, plans.TryPlanAt), .. TargetRule.Check(before, after),
            UpgradeRule.Check(before, after), .. GuestCopyRule.Check(before, after),
        ];
        return [.. all.OfType<Objection>().Distinct()];
    }

    private List<string> HeardRings() =>
    [
        .. members.All.SelectMany(member => peers.Find(member.Name)?.Change.Rings ?? [])
            .Where(ring => ring.Heard).Select(ring => ring.Ring),
    ];

    /// <summary>Returns the risks that are accepted.</summary>
    private static List<string> Enforce(
        List<Objection> objections, List<V1.Impact> impacts, Lazy<string> digest, bool force)
    {
        if (objections.Find(one => !one.IsRisk) is { } certain)
        {
            throw new RefusalException(CallErrors.Precondition(certain.Reason), impacts, digest);
        }

        var risks = objections.ConvertAll(one => one.Reason);
        return force || risks.Count == 0 ? risks : throw new RefusalException(RiskErrors.Of(risks), impacts, digest);
    }
}
