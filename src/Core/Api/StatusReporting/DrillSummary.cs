using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>Puts the last drill into a status: its line, and what it found as problems. Pure.</summary>
internal static class DrillSummary
{
    /// <summary>Problems of one weight; <c>mkctl drill</c> lists the rest.</summary>
    private const int ProblemsMax = 10;

    /// <summary>Drills that may be missed before the last one no longer counts.</summary>
    private const int MissedMax = 3;

    /// <summary>Adds them to a status that has everything else.</summary>
    public static void AddTo(GetStatusResponse status, ClusterSnapshot snapshot, IQuorum quorum)
    {
        var problems = Quarantined(snapshot).ToList();
        var hasExaminer = DrillInputs.Examiner(snapshot) is not null;
        if (snapshot.Drill is not { } report)
        {
            if (hasExaminer)
            {
                status.Drill = new DrillStatus { Verdict = DrillVerdict.Unknown, Summary = "not checked yet" };
            }
        }
        else
        {
            var isOverdue = (status.Time - report.Time)
                .ToTimeSpan() > (report.Interval.ToTimeSpan() + report.Took.ToTimeSpan()) * MissedMax;
            var doubt = !status.Quorate ? "there is no quorum"
                : !hasExaminer ? "no node runs microkernel-drill"
                : isOverdue ? "the drill is overdue"
                : report.Basis != DrillInputs.Of(snapshot, quorum) ? "the cluster has changed since the last drill"
                : null;
            status.Drill = doubt is null
                ? new DrillStatus
                {
                    Verdict = report.Verdict(),
                    Assurance = report.Assurance,
                    Summary = report.Summary(),
                    Time = report.Time,
                    Losses = { report.Losses },
                }
                : new DrillStatus
                {
                    Verdict = DrillVerdict.Unknown,
                    Summary = $"not known: {doubt}",
                    Time = report.Time,
                };
            // Findings stay until the next drill: a change of the cluster is no reason to report them resolved.
            if (!isOverdue)
            {
                problems.AddRange(Found(report, status)
                    .Select(one => doubt is null ? one : new(one) { Message = $"At the last drill, {one.Message}" }));
            }
            else if (status.Quorate)
            {
                problems.Add(Overdue(status, hasExaminer));
            }
        }
        foreach (var problem in problems)
        {
            status.Problems.Insert(
                status.Problems.TakeWhile(other => other.Severity >= problem.Severity).Count(), problem);
        }
    }

    private static IEnumerable<Problem> Quarantined(ClusterSnapshot snapshot) =>
        from node in snapshot.OfKind(Object.SpecOneofCase.Node)
        where node.Node.Standby && node.Metadata.Annotations.ContainsKey(DrillReports.Quarantined)
        select ProblemKind.NodeQuarantined.About("Node", node.Name(),
            $"{node.Name()} was fenced too often within an hour: it is in standby, and gets no resources until it is released.",
            $"See why with 'mkctl fence history {node.Name()}'. When that is fixed: mkctl unstandby {node.Name()}",
            Advice.EndStandby);

    /// <summary>One problem for each object and weight, however many losses it matters for.</summary>
    private static IEnumerable<Problem> Found(DrillReport report, GetStatusResponse status) =>
        report.Findings.Where(finding => !status.Problems.Any(known => known.Code == finding.Problem
            && finding.About.Equals(known.About)))
            // The drill has these from the status, which knows of a repair sooner.
            .Where(finding => finding.Problem != ProblemKind.StartsAtBoot.Code)
            .GroupBy(KindOf)
            .SelectMany(alike => alike.GroupBy(finding => finding.About).Take(ProblemsMax)
                .Select(same => alike.Key.About(same.Key.Kind, same.Key.Name,
                    $"{Message([.. same])}", $"{same.First().Remedy} Then: mkctl drill")));

    private static string Message(List<DrillFinding> same) =>
        $"{same[0].Message}{(same.Count > 1 ? $" (and {same.Count - 1} more)" : "")}."
        + (same[0].Weight == DrillWeight.Warning
            ? ""
            : $" The cluster {DrillReports.Sentence(same[0].Weight, same.SelectMany(one => one.Losses), [])}.");

    /// <summary>
    /// What cannot be checked stays so, as a site's own fence script: that must not hide real warnings for ever.
    /// </summary>
    private static ProblemKind KindOf(DrillFinding finding) => finding.Weight switch
    {
        _ when finding.Problem == ProblemKind.OldLibraries.Code => ProblemKind.OldLibraries,
        DrillWeight.Obstacle => ProblemKind.Drill,
        DrillWeight.Unchecked => ProblemKind.DrillUnknown with { Severity = Severity.Info },
        _ => ProblemKind.DrillWarning,
    };

    /// <summary>Who removes the sidecar from all nodes does so on purpose.</summary>
    private static Problem Overdue(GetStatusResponse status, bool hasExaminer) =>
        (ProblemKind.DrillUnknown with { Severity = hasExaminer ? Severity.Warning : Severity.Info }).About(
        "Cluster", status.Cluster,
        $"The last {MissedMax} drills did not take place: it is not known whether a failover would work.",
        hasExaminer ? "This says why: mkctl drill" : "On each node: systemctl start microkernel-drill");
}
