using Microkernel.V1;

namespace Microkernel.Model.Verdicts;

/// <summary>Adds the short forms of problems to a status, so that no client has to cut its sentences.</summary>
public static class ProblemSummaries
{
    /// <summary>Sets the cause of each problem, and the common headline of those that are alike.</summary>
    public static void AddTo(GetStatusResponse status)
    {
        var failed = status.Resources.Where(resource => resource.Failures.Count > 0).ToLookup(one => one.Name);
        foreach (var problem in status.Problems)
        {
            var isFailure = problem.Code is "MK-RESOURCE-FAILED" or "MK-RESOURCE-FAILURES";
            var failures = isFailure ? failed[problem.About.Name].SelectMany(resource => resource.Failures) : [];
            problem.Cause = CauseOf(problem, failures.MaxBy(failure => failure.Time));
        }

        foreach (var alike in status.Problems.GroupBy(problem => (problem.Code, problem.Severity)))
        {
            alike.First().CommonHeadline = alike.Count() > 1 ? Headlines.OfAll([.. alike]) : "";
        }
    }

    private static string CauseOf(Problem problem, ResourceFailure? last)
    {
        if (last is { Operation: [var initial, .. var rest] })
        {
            return $"{char.ToUpperInvariant(initial)}{rest} on {last.Node}: {last.Reason}";
        }

        var repeated = $"{Headlines.Of(problem)}: ";
        return problem.Message.StartsWith(repeated, StringComparison.Ordinal)
            ? problem.Message[repeated.Length..]
            : problem.Message;
    }
}
