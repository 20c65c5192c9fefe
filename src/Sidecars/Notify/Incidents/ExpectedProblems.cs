using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Keeps problems from becoming incidents while they are to be expected: those that the cluster is working on, those
/// of planned work, and the reserve that is missing because a node is. What outlasts its cause is reported after all.
/// Pure.
/// </summary>
internal static class ExpectedProblems
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);
    private static readonly Timestamp NotYet = new();

    /// <summary>Notes the expected problems in the state, and returns the others by topic.</summary>
    public static ILookup<string, Problem> Filter(NotifyState state, GetStatusResponse status)
    {
        var known = state.Incidents.SelectMany(incident => incident.Topics).Select(topic => topic.Name).ToHashSet();
        var hasLoss = state.Incidents.Any(incident => incident.HasLoss);
        var isAway = hasLoss && status.Problems.Any(problem =>
            problem.Code is "MK-NODE-OFFLINE" or "MK-NODE-UNCLEAN" or "MK-WITNESS-LOST");
        FollowLoss(state, hasLoss, status.Time);
        var work = new PlannedWork(state, status);
        work.Follow();
        var before = state.Expected.Clone();
        state.Expected.Clear();
        var news = new List<Problem>();
        foreach (var topic in status.Problems.Where(one => one.Severity >= Severity.Warning).GroupBy(Topics.Of))
        {
            var earlier = before.GetValueOrDefault(topic.Key);
            var since = earlier is null || earlier.Equals(NotYet) ? status.Time : earlier;
            var followsLoss = (state.LossEnded is not null || earlier is not null) && topic.All(IsLackOfReserve);
            // An operator has taken that host out of service, and knows that it is no reserve.
            var isPlanned = topic.All(one => work.Explains(one, wasExpected: earlier is not null)
                || (IsLackOfReserve(one) && one.CausedBy?.Code == "MK-NODE-LEFT"));
            if (known.Contains(topic.Key) || status.Time.Since(since) >= Patience
                || !(followsLoss || isPlanned || topic.All(one => one.Transient || work.MayHaveLeft(one))))
            {
                news.AddRange(topic);
            }
            else
            {
                state.Expected[topic.Key] = isPlanned || (followsLoss && isAway) ? NotYet : since;
            }
        }

        return news.ToLookup(Topics.Of);
    }

    /// <summary>A host is back before its copies are, as while PostgreSQL recovers and is rewound.</summary>
    private static void FollowLoss(NotifyState state, bool hasLoss, Timestamp now) =>
        state.LossEnded = state.LossEnded switch
        {
            _ when hasLoss => NotYet,
            { } ended when ended.Equals(NotYet) => now,
            { } ended when now.Since(ended) < Patience => ended,
            _ => null,
        };

    private static bool IsLackOfReserve(Problem problem) => problem.Severity == Severity.Warning
        && (Topics.IsForecast(problem.Code) || Topics.IsLackOfCopy(problem.Code)
            || problem.Code is "MK-ARRAY-DEGRADED" or "MK-ISCSI-SESSION-LOST" or "MK-PATHS-MISSING" or "MK-ARBITER");
}
