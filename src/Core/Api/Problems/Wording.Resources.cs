using Microkernel.Kernel.State;
using Microkernel.Model.Verdicts;
using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Api.Problems;

/// <summary>The problems of resources and their Files.</summary>
internal static partial class Wording
{
    public static Problem ResourceDown(string resource, string reason) =>
        ProblemKind.ResourceDown.About("Resource", resource,
            $"{resource} is down: {reason}.",
            $"To see what keeps it from each node: mkctl why {resource}");

    public static Problem ApplicationFails(string resource, string reason) => new(ResourceDown(resource, reason))
    {
        Remedy = $"Look at its own log and at what it needs, then perhaps: mkctl restart {resource} --alone",
    };

    public static Problem ResourceDownAsPlanned(string resource, string reason, IEnumerable<string> commands) =>
        new(ResourceDown(resource, reason))
        {
            Severity = Severity.Warning,
            Remedy = $"When the work is done: {string.Join(" or ", commands.DefaultIfEmpty("mkctl node up NODE"))}",
        };

    public static Problem ResourceDegraded(string resource, string reason) =>
        ProblemKind.ResourceDegraded.About("Resource", resource,
            $"{resource} is degraded: {reason}.",
            $"To see what keeps it from each node: mkctl why {resource}");

    public static Problem ResourceUnknown(string resource, string reason) =>
        ProblemKind.ResourceUnknown.About("Resource", resource,
            $"It is not known whether {resource} serves: {reason}.",
            "Check it by hand until the cluster monitors it again.");

    /// <summary>One problem for all resources with a verdict that is expected to pass, however many they are.</summary>
    public static Problem InTransition(string cluster, IReadOnlyList<string> resources, Verdict first)
    {
        var resource = resources[0];
        var reason = first.Reason;
        var problem = ProblemKind.InTransition.About("Cluster", cluster,
            $"The cluster is still working on {resource} ({reason})"
            + $"{(resources.Count > 1 ? $" and on {resources.Count - 1} more" : "")}.",
            "Wait. To see the steps that remain: mkctl plan");
        problem.Headline = $"{Headlines.Are(resources, "resources")} {first.Availability.Word()} during a change";
        problem.Severity = first is { Availability: Availability.Down, Planned: false }
            ? Severity.Critical
            : Severity.Warning;
        problem.Transient = true;
        return problem;
    }

    public static Problem ResourceFailed(string resource, IEnumerable<string> nodes, string reason, bool isOfStop) =>
        ProblemKind.ResourceFailed.About("Resource", resource,
            $"{resource} failed on {nodes}: {reason}",
            (isOfStop ? "It may still be running. If its agent cannot stop it, end it by hand and clean up with --node "
                + "and --i-know-it-is-stopped. " : "") + $"Fix the cause, then: mkctl cleanup {resource}",
            Advice.CleanUp);

    public static Problem ResourceFailures(string resource, IEnumerable<ResourceFailure> failures) =>
        ProblemKind.ResourceFailures.About("Resource", resource,
            $"{string.Join("; ", failures.Select(failure => Describe(resource, failure)))}",
            $"Fix the cause, then: mkctl cleanup {resource}", Advice.CleanUp);

    public static Problem FencedForStop(string resource, IEnumerable<string> nodes) =>
        ProblemKind.ResourceFailures.About("Resource", resource,
            $"{resource} failed to stop on {nodes}, which only the end of that boot resolved. If a stop fails "
            + $"again it stays blocked, and no node is fenced for it.",
            $"Fix the cause, then: mkctl cleanup {resource}", Advice.CleanUp);

    public static Problem AgentSilent(string resource, string node, string agent) =>
        ProblemKind.ResourceFailures.About("Resource", resource,
            $"{resource} is not watched on {node}: {agent} does not answer there.",
            $"See the log of {node}; is the agent still installed?");

    public static Problem ResourceMultiple(string instance, string nodes) =>
        ProblemKind.ResourceMultiple.About("Resource", InstanceNames.ResourceOf(instance),
            $"{instance} is active on {nodes}.",
            "It is stopped on all and started on one; check its data.");

    public static Problem SameService(string resource, string other) =>
        ProblemKind.SameService.About("Resource", resource,
            $"{resource} and {other} are the same service, so stopping or moving one interrupts the other.",
            $"Keep one of them. This restarts the service once: mkctl delete resource {resource}");

    public static Problem StartsAtBoot(string resource, string node, string command) =>
        ProblemKind.StartsAtBoot.About("Resource", resource,
            $"{node} is set to start {resource} when it boots, and not every such start can be held back.",
            $"On {node}: {command}");

    public static Problem ActionRefused(string resource, string refusal) =>
        ProblemKind.ActionRefused.About("Resource", resource,
            $"The action {refusal}.",
            $"Check where it runs, then: mkctl refresh {resource}");

    public static Problem ClaimKept(string resource, string instance, string node, bool isRole) =>
        ProblemKind.ClaimKept.About("Resource", resource,
            $"{instance} is no longer {(isRole ? "promoted" : "active")} on {node}, which is in maintenance. No "
            + $"other node takes it over, as you may be restarting it.",
            $"Bring it back by hand, or let the cluster recover it: mkctl maintenance off {node}");

    public static Problem FileFails(string file, string node, string reason) =>
        ProblemKind.File.About("File", file,
            $"{reason}. What needs it does not start there, and its state there may be unknown.",
            $"Fix the cause on {node}; it tries again every 10 seconds.");

    public static Problem FileReplaced(string file, string path, string node, string savedIn) =>
        ProblemKind.FileReplaced.About("File", file,
            $"{path} on {node} had other content than File/{file}, and was replaced.",
            $"On {node}, look at the copies in {savedIn}, then remove them.");

    public static Problem FileExpires(string file, DateTime end, bool hasExpired) =>
        ProblemKind.FileExpires.About("File", file,
            $"The certificate in File/{file} {(hasExpired ? "has expired" : "expires")} on {end:yyyy-MM-dd HH:mm} UTC.",
            $"Renew it, then: mkctl create file {file} --from NEW --replace");

    public static Problem RestartPending(string resource, IReadOnlyList<InstanceStatus> instances)
    {
        var files = instances.SelectMany(one => one.ChangedFiles).Distinct().Select(name => $"File/{name}");
        var failure = instances.FirstOrDefault(one => one.ReloadFailure.Length > 0)?.ReloadFailure;
        var problem = ProblemKind.RestartPending.About("Resource", resource,
            $"{resource} has a restart pending on {instances.Select(one => one.Node).Distinct()}, because it has not "
            + $"read the change of {files}{(failure is null ? "" : $". The cluster has failed to apply it: {failure}")}.",
            $"The next failover would be its first try. To try it now: mkctl restart {resource}, or mkctl reload {resource}");
        problem.Severity = failure is null ? problem.Severity : Severity.Warning;
        problem.Transient = instances.All(one => one.ReloadDue);
        return problem;
    }

    private static string Describe(string resource, ResourceFailure failure) =>
        failure is { Operation: "probe", Unfit: true }
            ? $"{resource} cannot run on {failure.Node}: {failure.Reason}"
            : $"{failure.Operation} of {resource} failed {TimesOf(failure)} on {failure.Node}: {failure.Reason}";

    private static string TimesOf(ResourceFailure failure) =>
        failure.OperationCount > 0 && failure.OperationCount < failure.Count
            ? $"{CountText.Times((int)failure.OperationCount)} ({failure.Count} failures in all)"
            : CountText.Times((int)failure.Count);
}
