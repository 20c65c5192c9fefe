using Microkernel.V1;

namespace Microkernel.Api.Problems;

/// <summary>The problems of backups and restores.</summary>
internal static partial class Wording
{
    public static Problem BackupFailed(string node, string reason) =>
        ProblemKind.Backup.About("Node", node,
            $"The scheduled backup on {node} failed: {reason}",
            "Remove the cause. The timer tries again, or run this on that node: mkctl backups run");

    public static Problem BackupOverdue(string node, string last) =>
        ProblemKind.Backup.About("Node", node,
            $"The scheduled backup on {node} is overdue; the last one is from {last}.",
            "On that node: systemctl enable --now microkernel-backup.timer; journalctl -u microkernel-backup");

    public static Problem Superseded(string cluster, string hosts) =>
        ProblemKind.Superseded.About("Cluster", cluster,
            $"These hosts have a log from before the restore, so their cores wait: {hosts}.",
            "Restore the same backup on a member. Purge the packages on any other host, and have it join again.");

    public static Problem OthersNotRestored(string cluster, string node) =>
        ProblemKind.QuorumLost.About("Cluster", cluster,
            $"{node} was restored from a backup, and waits for the other members. Services are left as they are.",
            "Run 'mkctl restore' with the same file and options on each member, and then: mkctl resume");

    public static Problem NotRestoredYet(string cluster, string node, string peer) =>
        ProblemKind.QuorumLost.About("Cluster", cluster,
            $"{peer} was restored from a backup, and {node} has an earlier log. Services are left as they are.",
            $"Run 'mkctl restore' on {node} with the same file and options as on {peer}, and then: mkctl resume");

    public static Problem FileDiffers(string file, string path, string nodes, string source) =>
        ProblemKind.FileDiffers.About("File", file,
            $"{path} on {nodes} differs from File/{file}, and is overwritten when the maintenance ends.",
            $"To keep its contents, put them into {source} first.");

    public static Problem HeldSinceRestore(string cluster) =>
        ProblemKind.Maintenance.About("Cluster", cluster,
            $"The cluster is in maintenance since its state was restored: nothing is started, stopped or recovered.",
            "To see what it has found on the hosts, and let it act: mkctl resume");
}
