using Microkernel.Import;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Migration;

/// <summary>Something that a cluster manager would do.</summary>
/// <param name="Operation">As "start", "promote" or "fence".</param>
/// <param name="Resource">The resource; empty for a fencing.</param>
/// <param name="Node">The node.</param>
/// <param name="Reason">Why; may be empty.</param>
internal sealed record ManagerAction(string Operation, string Resource, string Node, string Reason = "")
{
    /// <inheritdoc/>
    public override string ToString() =>
        Resource.Length == 0 ? $"{Operation} {Node}" : $"{Operation} {Resource} on {Node}";
}

/// <summary>Where the two cluster managers see or decide otherwise. Pure.</summary>
internal static class Differences
{
    /// <summary>Names of the two.</summary>
    public const string Theirs = "Pacemaker", Ours = "Microkernel";

    /// <summary>Returns what runs well, by a status.</summary>
    public static IReadOnlyList<ActiveResource> ActiveIn(GetStatusResponse status) =>
    [
        .. from resource in status.Resources
           from node in resource.Nodes.Distinct()
           let instances = resource.Instances.Where(instance => instance.Node == node).ToList()
           where instances.TrueForAll(instance => instance.State == RunState.Started)
           select new ActiveResource(resource.Name, node, instances.Exists(instance => instance.Promoted)),
    ];

    /// <summary>Returns what a plan does, other than to probe.</summary>
    public static IReadOnlyList<ManagerAction> ActionsOf(GetPlanResponse plan) =>
    [
        .. plan.Actions.Where(action => action.Operation is not ("probe" or "notify"))
            .Select(action => new ManagerAction(
                action.Operation, Outlook.ResourceOf(action.Resource), action.Node, action.Reason)),
    ];

    /// <summary>Compares what Pacemaker runs with what our probes have found.</summary>
    public static IEnumerable<MigrationFinding> ToTakeOver(PacemakerState theirs, GetStatusResponse ours) => OfProbes(
        Theirs, [.. theirs.Active], Ours, ActiveIn(ours), [.. ours.Resources.Select(resource => resource.Name)],
        "See 'mkctl status'.");

    /// <summary>Compares what we run with what Pacemaker's probes have found.</summary>
    public static IEnumerable<MigrationFinding> ToRollBack(GetStatusResponse ours, PacemakerState theirs) => OfProbes(
        Ours, ActiveIn(ours), Theirs, [.. theirs.Active], [.. theirs.Resources],
        "See crm_mon; 'mkctl refresh' probes again here.");

    /// <summary>Returns what a manager would do as soon as it manages.</summary>
    public static IEnumerable<MigrationFinding> OfPlan(string manager, IEnumerable<ManagerAction> actions) =>
        actions.Distinct().Select(action =>
            new MigrationFinding(
                FindingWeight.Difference,
                $"{manager} would {action}{(action.Reason.Length > 0 ? $": {action.Reason}" : "")}"));

    /// <summary>Compares where the two would bring resources back after the loss of a node.</summary>
    public static IEnumerable<MigrationFinding> OfLoss(
        string node, IEnumerable<ManagerAction> theirs, IEnumerable<ManagerAction> ours)
    {
        var (left, right) = (Recoveries(theirs), Recoveries(ours));
        return
            from resource in left.Select(one => one.Key).Union(right.Select(one => one.Key))
            let texts = (Theirs: Text(resource, left[resource]), Ours: Text(resource, right[resource]))
            where texts.Theirs != texts.Ours
            select new MigrationFinding(
                FindingWeight.Warning,
                $"after the loss of {node}, {Theirs} would {texts.Theirs}; {Ours} would {texts.Ours}");

        static ILookup<string, ManagerAction> Recoveries(IEnumerable<ManagerAction> actions) =>
            actions.Where(action => action.Operation is "start" or "promote").ToLookup(action => action.Resource);

        static string Text(string resource, IEnumerable<ManagerAction> actions) => string.Join(
            " and ",
            actions.Select(action => action.ToString()).Distinct().Order(StringComparer.Ordinal)
                .DefaultIfEmpty($"not recover {resource}"));
    }

    /// <summary>Returns what an import has left out because it is wrong or missing in the CIB.</summary>
    public static IEnumerable<MigrationFinding> OfImport(ImportResult result) => result.Report
        .Where(entry => entry.Severity == ImportSeverity.LeftOut)
        .Select(entry => new MigrationFinding(FindingWeight.Difference, entry.ToString()));

    /// <summary>Returns what the hosts do only as long as they have Pacemaker.</summary>
    public static IEnumerable<MigrationFinding> OfHosts(IReadOnlyList<PacemakerHost> hosts, string cib) =>
    [
        .. hosts.Where(host => host.Facts.Contains("kdump")
            && cib.Contains("type=\"fence_kdump\"", StringComparison.Ordinal)).Select(host => new MigrationFinding(
            FindingWeight.Warning,
            $"kdump on {host.Node} asks Pacemaker whom to notify of a crash, so fence_kdump would hear nothing",
            "Name the other nodes as fence_kdump_nodes in /etc/kdump.conf, and restart kdump.")),
        .. hosts.Where(host => host.Variables.Any()).Select(host => new MigrationFinding(
            FindingWeight.Warning,
            $"agents on {host.Node} get {string.Join(", ", host.Variables)} from Pacemaker's settings, and not here",
            "For fence agents, see --pass-env in docs/operator-guide/cloud-fencing.md.")),
    ];

    /// <summary>Returns what a drill has found.</summary>
    public static IEnumerable<MigrationFinding> OfDrill(IEnumerable<DrillFinding> findings) =>
        findings.Select(finding => new MigrationFinding(
            finding.Weight == DrillWeight.Obstacle ? FindingWeight.Difference : FindingWeight.Warning,
            $"{Ours} {DrillReports.Sentence(finding.Weight, finding.Losses, [finding])}", finding.Remedy));

    /// <summary>
    /// A manager that takes a running resource for stopped would start it a second time: nobody can accept that.
    /// </summary>
    private static IEnumerable<MigrationFinding> OfProbes(
        string giver, IReadOnlyList<ActiveResource> given, string taker, IReadOnlyList<ActiveResource> found,
        HashSet<string> known, string remedy)
    {
        foreach (var one in given.Except(found))
        {
            var seen = found.FirstOrDefault(other => (other.Resource, other.Node) == (one.Resource, one.Node));
            yield return known.Contains(one.Resource)
                ? MigrationFinding.Obstacle(
                    $"{giver} has {one.Resource} {State(one)} on {one.Node}, and {taker} finds it {(seen is null ? "stopped or failed" : State(seen))}",
                    remedy)
                : new(
                    FindingWeight.Difference,
                    $"{one.Resource} runs on {one.Node}, and {taker} has no such resource: nobody would manage it");
        }

        foreach (var one in found.ExceptBy(
            given.Select(one => (one.Resource, one.Node)), one => (one.Resource, one.Node)))
        {
            yield return new(
                FindingWeight.Difference,
                $"{taker} finds {one.Resource} {State(one)} on {one.Node}, and {giver} does not", remedy);
        }

        static string State(ActiveResource active) => active.Promoted ? "promoted" : "running";
    }
}
