using Microkernel.Scheduling.Reporting;
using Microkernel.V1;

namespace Microkernel.Api.Problems;

/// <summary>The problems of nodes and their drivers.</summary>
internal static partial class Wording
{
    public static Problem NodeUnclean(
        string node, string reason, bool isHeld, bool isBeingFenced, uint failures, string failure,
        bool hasDevice = true) =>
        ProblemKind.NodeUnclean.About("Node", node,
            $"{node} may still run anything: {reason}.{(isHeld ? " Maintenance holds its fencing back." : "")}"
            + $"{(failures > 0 ? $" Fencing failed {CountText.Times((int)failures)}: {failure}." : "")} "
            + $"{(isBeingFenced
                ? "It is being fenced; what it ran is recovered afterwards."
                : "Its resources are not recovered until it is fenced.")}",
            isBeingFenced && failures == 0
                ? $"Wait for the fencing to end. If you know that it is off: mkctl fence confirm {node}."
                : !hasDevice ? $"Switch it off by hand, and then say so: mkctl fence confirm {node}."
                : $"If you know that it is off: mkctl fence confirm {node}. To try again: mkctl fence {node}.",
            (isBeingFenced && failures == 0) || !hasDevice ? [Advice.ConfirmOff] : [Advice.Fence, Advice.ConfirmOff]);

    public static Problem NodeLeft(string node, bool wasFenced = false) =>
        ProblemKind.NodeLeft.About("Node", node,
            $"{node} {(wasFenced ? "was fenced while it was leaving, and is out of service" : "has left gracefully")}. "
            + $"What is started there by hand is unknown until it returns.",
            $"If it is off, power it on. Otherwise: mkctl node up {node}. "
            + $"If it was reinstalled: mkctl node replace {node}",
            Advice.Rejoin, Advice.PowerOn);

    public static Problem NodeLeftWithAll(string node) =>
        new(NodeLeft(node)) { Remedy = "The whole cluster was stopped. Power all hosts on, then: mkctl cluster start" };

    public static Problem NodeLeftForPatch(string node, string job) =>
        ProblemKind.NodeLeft.About("Node", node,
            $"{node} has left to be patched.", $"Job {job} brings it back. To follow it: mkctl job watch {job}");

    public static Problem NewNodeOffline(string node, string reason, NodeSpec? declared, bool isWitness) =>
        ProblemKind.NodeOffline.About("Node", node,
            $"{node} is offline: {reason}.",
            declared switch
            {
                { Addresses.Count: > 0 } => "Boot its host; with a boot token it joins by itself. "
                    + "If it is on, the log of its core says why it does not.",
                { Id: 0 } => "On its host, run the line that this prints: "
                    + $"mkctl node add {node}{(isWitness ? " --witness" : "")}",
                _ => $"Start microkerneld there, or take it out: mkctl node remove {node}",
            });

    public static Problem NodeOffline(string node, string reason, bool cannotJoin, bool hasReported) =>
        ProblemKind.NodeOffline.About("Node", node,
            $"{node} is offline: {reason}.",
            cannotJoin ? $"See {ProblemKind.CannotJoin.Code} first."
            : hasReported ? "Its core has reported since, but it joins only when heartbeats pass both ways. "
                + "If this lasts, check its heartbeat driver, and that no firewall drops the rings' UDP port. "
                + $"If it is off again: mkctl node power-on {node}"
            : $"Find out why it was lost. It joins by itself once it has power: mkctl node power-on {node}. "
                + $"If it was reinstalled: mkctl node replace {node}",
            cannotJoin ? [] : [Advice.PowerOn]);

    public static Problem NodeLeftBehind(string node, string reason, bool isWitness) =>
        (isWitness ? ProblemKind.WitnessLost : ProblemKind.NodeOffline).About("Node", node,
            $"{node} has been offline since the backup was restored: {reason}.",
            "It may still have the old cluster's log, so boot it only while it can reach a restored node. "
            + $"Restore the same backup there if it is a member, or reinstall it: mkctl node replace {node}");

    public static Problem NodeAwaited(string node, string reason) =>
        ProblemKind.WaitingForAll.About("Node", node,
            $"Nothing starts before {node} is back or fenced: {reason}.",
            $"Power it on. To continue without it now: mkctl fence {node}",
            Advice.PowerOn, Advice.Fence, Advice.ConfirmOff);

    public static Problem NodeNotMet(string node, string reason, bool isWitness) =>
        ProblemKind.NodeOffline.About("Node", node,
            $"The state of {node}{(isWitness ? "" : " and of what it runs")} is unknown: {reason}.",
            $"Start microkerneld there. If you know that it is off: mkctl fence confirm {node}");

    public static Problem WitnessAwaited(string node, string reason) =>
        ProblemKind.WaitingForAll.About("Node", node,
            $"Nothing starts before {node} is back, as it may have become a host: {reason}.",
            $"Restore the backup there too. If you know that it is off: mkctl fence confirm {node}",
            Advice.ConfirmOff);

    public static Problem NodeNeverJoined(string node) =>
        ProblemKind.NodeOffline.About("Node", node,
            $"{node} has not joined since it was declared.",
            $"Start microkerneld there, or take it out: mkctl node remove {node}");

    public static Problem WitnessLost(string node) =>
        ProblemKind.WitnessLost.About("Node", node,
            $"Witness {node} does not respond: one more loss costs the quorum.",
            "Bring it back.");

    public static Problem FencingMayHit(string node) =>
        ProblemKind.NodeOffline.About("Node", node,
            $"{node} is back, but a fencing that began earlier may still hit it: what it may run waits.",
            "Wait: it joins when the timeout of that fencing has passed.");

    public static Problem NoFencing(string node) =>
        ProblemKind.NoFencing.About("Node", node,
            $"{node} cannot be fenced: no FencingLevel is declared for it.",
            "Declare one: otherwise what it runs is not recovered when it is lost.");

    public static Problem NodeUnhealthy(string node, string reason) =>
        ProblemKind.NodeUnhealthy.About("Node", node,
            $"{node} is not fit to run resources: {reason}.",
            "Remove the cause. To see what it means for a resource: mkctl why RESOURCE");

    public static Problem NodeUnknown(string node, string reason) =>
        ProblemKind.NodeUnknown.About("Node", node,
            $"{node} is not ready ({reason}).",
            $"Wait for its probes. If this lasts, look at the log of microkerneld on {node}.");

    public static Problem Undeclared(string node, IEnumerable<string> resources) =>
        ProblemKind.Undeclared.About("Node", node,
            $"{node} may run {resources}, which the restored configuration does not declare.",
            "Declare the resources again, with the Files and passwords that they have now. "
            + $"To stop them instead, empty the node: mkctl standby {node}");

    public static Problem SharedIdentity(string node, string nodes, string name, string value) =>
        ProblemKind.SharedIdentity.About("Node", node,
            $"{nodes} have the same {name}, {value}: one can cut the other off.",
            "Give each a name of its own; the run-book says where.");

    public static Problem DriverMissing(string node, IEnumerable<string> agents, bool blocks) =>
        (ProblemKind.DriverMissing with { Severity = blocks ? Severity.Critical : Severity.Warning })
        .About("Node", node,
            $"No driver on {node} runs {agents}: their resources "
            + $"{(blocks ? "do not start before it is there" : "run on other nodes only")}. "
            + $"Their state there is unknown.",
            $"Start that driver on {node}, or install it there.{(blocks ? " " + IfRemoved("NAME") : "")}");

    public static Problem DriverUnreachable(string node, string driver, string reason) => driver is "jobs" or "drill"
        ? (ProblemKind.DriverUnreachable with { Severity = Severity.Warning }).About("Node", node,
            $"The {driver} sidecar on {node} does not answer: {reason}",
            $"Start it again there; the cluster starts no {driver.TrimEnd('s')} until then. {IfRemoved(driver)}")
        : ProblemKind.DriverUnreachable.About("Node", node,
            $"Driver {driver} on {node} does not answer: {reason}",
            "Start it again there; what it manages keeps running, but is not monitored. "
            + IfRemoved(driver));

    public static Problem DriverUnwell(string node, string driver, string reason) =>
        ProblemKind.DriverUnwell.About("Node", node,
            $"Driver {driver} on {node} reports a fault: {reason}",
            "Correct that fault. The driver's log has the details.");

    public static Problem CannotJoin(string node, string host, string reason) =>
        ProblemKind.CannotJoin.About("Node", node,
            $"The host {host} is on, but cannot run the core of {node}: {reason}.",
            "Remove the cause on that host. Its core tries again by itself.");

    public static Problem Internal(string node, IEnumerable<string> controllers) =>
        ProblemKind.Internal.About("Node", node,
            $"The core of {node} had an internal error in {controllers}.",
            "It keeps running and tries again. Its log has the details; please report them: mkctl report");

    public static Problem OldCore(string node, string version) =>
        ProblemKind.OldCore.About("Node", node,
            $"{node} runs version {version}, which cannot work with this one: resources may fail to start or move.",
            $"Run 'mkctl node down {node} --wait', stop microkerneld there, and upgrade its packages.");

    public static Problem DiskFull(string node) =>
        ProblemKind.DiskFull.About("Node", node,
            $"The disk of the data directory on {node} is nearly full: its core ends when it can write no more.",
            "Free space there; 'mkctl doctor' on that node shows the directory and what is left.");

    /// <summary>The argument "leader" is a node whose clock agrees with the majority.</summary>
    public static Problem Clock(string node, string leader, long seconds)
    {
        var offset = TimeSpan.FromSeconds(Math.Abs(seconds));
        return ProblemKind.Clock.About("Node", node,
            $"The clock of {node} is {offset} {(seconds > 0 ? "ahead of" : "behind")} that of {leader}.",
            $"Run time synchronisation, such as chrony, on {node}: certificates, logs and rules with dates need it.");
    }

    public static Problem ClocksDiffer(string cluster, string leader, string node, long seconds)
    {
        var offset = TimeSpan.FromSeconds(Math.Abs(seconds));
        var problem = ProblemKind.Clock.About("Cluster", cluster,
            $"The clocks of {leader} and {node} differ by {offset}, and either may be wrong.",
            "Run timedatectl on both to see which is wrong, and set up time synchronisation, such as chrony.");
        problem.Headline = $"The clocks of {leader} and {node} differ";
        return problem;
    }

    public static Problem NodeSuspect(string node, TimeSpan gracePeriod) =>
        ProblemKind.NodeSuspect.About("Node", node,
            $"{node} is silent, but may only be paused or cut off. It is lost unless it answers within its grace "
            + $"period of {gracePeriod}.",
            $"Wait. To recover its resources now: mkctl fence {node}");

    public static Problem NearMiss(string node, double seconds, double limit) =>
        ProblemKind.NearMiss.About("Node", node,
            $"{node} was silent for {seconds:F1} s in the last hour, and answered in time. A node is lost after "
            + $"about {limit:F0} s.",
            "Look for a snapshot or a network change. If longer pauses are possible, raise gracePeriod.");

    public static Problem Certificate(string node, DateTime begin, DateTime end, DateTime now, bool renewsItself) =>
        (ProblemKind.Certificate with { Severity = now < begin || now > end ? Severity.Critical : Severity.Warning })
        .About("Node", node,
            $"The certificate of {node} is valid from {begin:yyyy-MM-dd HH:mm} to {end:yyyy-MM-dd HH:mm} UTC; by "
            + $"its clock it is {now:yyyy-MM-dd HH:mm}.",
            "Check the clock. " + (renewsItself
                ? "The node renews its certificate as soon as it has a quorum."
                : "Then have your PKI replace the file that tls-cert names: other nodes refuse an expired one."));

    public static Problem EmptyDataDirectory(string node, string reason, bool isQuorate) =>
        ProblemKind.DataDirectory.About("Node", node,
            $"{node} came back with an empty data directory, and waits to rejoin: {reason}.",
            "If its directory is only not mounted, mount it. Otherwise it rejoins by itself " + (isQuorate
                ? $"once its previous instance is verified off. To fence it now: mkctl fence {node}"
                : "once the others have a quorum without it."));

    public static Problem OtherDataDirectory(string node) =>
        ProblemKind.DataDirectory.About("Node", node,
            $"{node} came back with another data directory, and is refused: it has lost its log and its votes.",
            "Mount its own directory again. If that is gone, empty this one and start its core: it rejoins by "
            + "itself.");

    public static Problem FencingContinues(string node) =>
        ProblemKind.NodeUnclean.About("Node", node,
            $"{node} is being fenced. A request that was sent may take effect even if the node answers again.",
            "Wait for the fencing to end.");

    public static Problem FenceWithdrawn(string node) =>
        ProblemKind.FenceWithdrawn.About("Node", node,
            $"The fencing of {node} was stopped, but its device may have accepted the request already.",
            $"Wait for a minute. If the host goes off and stays off: mkctl node power-on {node}");

    public static Problem CoreMissing(string node, double seconds, double limit) =>
        ProblemKind.CoreMissing.About("Node", node,
            $"Heartbeats of {node} arrive, but its core has been missing for {seconds:F0} s: what runs there "
            + $"continues unwatched. After {limit:F0} s the node is fenced, unless it is a witness or in maintenance.",
            $"Look at the log of microkerneld on {node}: its last line says why it ended.");

    public static Problem CoreFails(string node, string reason, double limit) =>
        ProblemKind.CoreMissing.About("Node", node,
            $"The core of {node} {reason}: what runs there is not known. After {limit:F0} s the node is fenced, "
            + $"unless it is a witness or in maintenance.",
            "Check that the cores reach each other on their TCP port, and look at the log of microkerneld on "
            + $"{node}.");

    private static string IfRemoved(string driver) =>
        $"If you removed it after draining the node, run 'touch /run/microkernel/drivers/{driver}/removed' there.";
}
