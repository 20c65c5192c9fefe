using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>Describes jobs for people.</summary>
public static class JobTitles
{
    /// <summary>Returns what a job does, such as "destroy the volume data".</summary>
    public static string Title(this JobSpec spec) => spec switch
    {
        { Patch: not null } => "patch the hosts",
        { Rebalance: not null } => "rebalance",
        { DestroyVolume: { } destroy } => $"destroy the volume {destroy.Volume}",
        { ReplaceDisk: { } replace } => $"replace a disk of {replace.Pool}",
        { RevertGuest: { Snapshot: [_, ..] } back } => $"roll the guest {back.Guest} back to {back.Snapshot}",
        { RevertGuest: { } revert } => $"put the guest {revert.Guest} back to a backup",
        { SnapshotGuest: { } snapshot } => $"make the snapshot {snapshot.Name} of {snapshot.Guest}",
        { DeleteSnapshot: { } snapshot } => $"delete the snapshot {snapshot.Name} of {snapshot.Guest}",
        { CloneGuest: { } clone } => $"clone the guest {clone.Guest} as {clone.Name}",
        { TestRestore: { } test } => $"test a restore of {test.Guest}",
        { FollowGuest: { } follow } => $"refresh the standby copy of {follow.Guest}",
        { AddDisk: { } disk } => $"add a disk to {disk.Guest}",
        { RepairArray: { } repair } => $"repair the array {repair.Resource}",
        { RestartDatabase: { } restart } => $"restart the database {restart.Database}",
        { RestoreDatabase: { } restore } => $"restore the database {restore.Database}",
        { DeleteDatabase: { } delete } => $"delete the database {delete.Database}",
        { ResolvePool: { } resolve } => $"resolve the pool {resolve.Pool}",
        _ => "work of a later version",
    };

    /// <summary>Returns its id and what it does.</summary>
    public static string Title(this Job job) => $"job {job.Id} ({job.Spec.Title()})";

    /// <summary>Returns how far it is, such as "rebooting vapp2, 1 of 3 done", or how it ended.</summary>
    public static string Summary(this Job job)
    {
        if (job.State != JobState.Running)
        {
            var wasRefused = job is { Phase: JobPhase.Checking, Failure.Kind: JobFailureKind.Refused };
            var state = wasRefused ? "refused" : job.State.ToString().ToLowerInvariant();
            return job.Failure is null
                ? state
                : $"{state}: {job.Failure.Message.TrimEnd('.')}. {job.Situation}".TrimEnd();
        }

        return $"{job.Phase.ToString().ToLowerInvariant()} {job.Node}".TrimEnd()
            + (job.Total > 0 ? $", {job.Done} of {job.Total} done" : "")
            + (job.Waiting.Length > 0 ? $"; {job.Waiting}" : "");
    }
}
