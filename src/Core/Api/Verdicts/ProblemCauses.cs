using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Api.Verdicts;

/// <summary>Links each problem to the one from which it follows, so that one fault is shown once. Pure.</summary>
internal sealed class ProblemCauses(GetStatusResponse status, Plan? plan)
{
    /// <summary>Of several about one node, the first explains the others.</summary>
    private static readonly string[] OfAbsentNodes =
    [
        "MK-TWO-NODES", "MK-NODE-UNCLEAN", "MK-CANNOT-JOIN", "MK-NODE-OFFLINE", "MK-WITNESS-LOST", "MK-NODE-SUSPECT",
        "MK-NODE-LEFT",
    ];

    private readonly ILookup<(string Code, string Name), Problem> _problems =
        status.Problems.ToLookup(problem => (problem.Code, problem.About?.Name ?? ""));

    private ILookup<string, ResourceStatus> Resources => field ??= status.Resources.ToLookup(one => one.Name);

    private Problem? AbsentHost => AbsenceOf(status.Nodes.Where(node => !node.Witness).Select(node => node.Name));

    public void Link()
    {
        foreach (var problem in status.Problems)
        {
            var root = problem;
            var seen = new HashSet<Problem>(ReferenceEqualityComparer.Instance) { problem };
            while (CauseOf(root) is { } cause && seen.Add(cause))
            {
                root = cause;
            }

            problem.CausedBy = seen.Count == 1 ? null : new ProblemReference { Code = root.Code, About = root.About };
        }
    }

    private Problem? CauseOf(Problem problem) => problem.Code switch
    {
        "MK-QUORUM-LOST" => First("MK-TWO-NODES"),
        "MK-DRILL" when problem.About.Kind == "Node" && status is { Maintenance: true, Quorate: true } =>
            First("MK-MAINTENANCE"),
        "MK-DRILL" or "MK-DRILL-WARNING" or "MK-DRILL-UNKNOWN" or "MK-NO-LEADER" =>
            First("MK-QUORUM-LOST") ?? AbsenceOf(status.Nodes.Select(node => node.Name))
            ?? (problem is { Code: "MK-DRILL", About.Kind: "Node" } ? First("MK-NODE-UNHEALTHY") : null),
        "MK-IN-TRANSITION" or "MK-ARRAY-DEGRADED" or "MK-POOL-COPIES" => AbsentHost,
        "MK-NODE-OFFLINE" or "MK-NODE-SUSPECT" or "MK-NODE-UNKNOWN" or "MK-CORE-MISSING" or "MK-NEAR-MISS" =>
            AbsenceOf([problem.About.Name]),
        "MK-RESOURCE-DOWN" => OfOutage(problem.About.Name),
        "MK-RESOURCE-DEGRADED" => OfMissingCopy(problem.About.Name) ?? FailureOf(problem.About.Name),
        "MK-DRBD-DISCONNECTED" or "MK-DRBD-SUSPENDED" => OfMissingCopy(problem.About.Name),
        _ => null,
    };

    private Problem? OfOutage(string resource) => plan?.Demands.GetValueOrDefault(resource)?.Shortfall switch
    {
        null => FailureOf(resource),
        var other when other.Resource != resource && Find("MK-RESOURCE-DOWN", other.Resource) is { } down => down,
        { Cause: ShortfallCause.FailedThere } failed => FailureOf(failed.Resource),
        { Cause: ShortfallCause.Reserved } when status.Maintenance && IsPlanned(resource) => First("MK-MAINTENANCE"),
        { Cause: ShortfallCause.NodeLost } => First("MK-NODE-UNCLEAN"),
        { Cause: ShortfallCause.NodeUnavailable or ShortfallCause.Drained } away => AbsenceOf(away.Nodes),
        _ => null,
    };

    /// <summary>A clone that runs on every host that is there lacks only those that are not.</summary>
    private Problem? OfMissingCopy(string name) => Resources[name].Any(clone => clone.Cloned
        && status.Nodes.All(node => node.Witness || clone.Nodes.Contains(node.Name) || AbsenceOf([node.Name]) is { }))
        ? AbsentHost
        : null;

    private bool IsPlanned(string name) => Resources[name].Any(resource => resource.Verdict.Planned);

    private Problem? FailureOf(string name) => Find("MK-RESOURCE-FAILED", name) ?? Find("MK-RESOURCE-FAILURES", name);

    private Problem? AbsenceOf(IEnumerable<string> nodes) =>
        OfAbsentNodes.SelectMany(code => nodes.SelectMany(node => _problems[(code, node)])).FirstOrDefault();

    private Problem? Find(string code, string name) => _problems[(code, name)].FirstOrDefault();

    private Problem? First(string code) => status.Problems.FirstOrDefault(problem => problem.Code == code);
}
