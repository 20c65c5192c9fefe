using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Jobs;

/// <summary>Decides who may start and see which job, and when. Pure.</summary>
internal static class JobPolicy
{
    private const int SpecBytesMax = 256 << 10, RunningMax = 64;
    private const int TimeoutSecondsMax = 365 * 24 * 3600;

    /// <summary>The sidecar acts as an admin, so the caller needs the role that the job's steps would need.</summary>
    public static void Authorize(Caller caller, ResourceScope? scope, JobSpec spec)
    {
        scope?.Require(
            spec.RestartDatabase?.Database ?? throw CallErrors.Denied($"{caller.Name} may only restart a database"));
        var isForOperators =
            spec is { Rebalance: not null } or { RestartDatabase: not null } or { ResolvePool: not null };
        if (!isForOperators && caller.Role != Role.Admin)
        {
            throw CallErrors.Denied($"a job to {spec.Title()} needs the role admin");
        }
    }

    public static void Validate(JobSpec? spec)
    {
        var mistake = spec switch
        {
            null or { WorkCase: JobSpec.WorkOneofCase.None } =>
                "spec: none: expected patch, rebalance, destroy_volume, replace_disk, resolve_pool, repair_array, "
                + "revert_guest, snapshot_guest, delete_snapshot, clone_guest, test_restore, follow_guest, add_disk, "
                + "restart_database, restore_database or delete_database",
            { PhaseTimeout: { Seconds: < 0 or > TimeoutSecondsMax } or { Nanos: < 0 or > 999_999_999 } } =>
                $"spec.phase_timeout: '{spec.PhaseTimeout.Seconds}s': expected 0s to 365 days",
            { RestoreDatabase.To: { Seconds: < 0 or > uint.MaxValue } or { Nanos: < 0 or > 999_999_999 } } =>
                "spec.restore_database.to: expected a time after 1970",
            { Patch.Command: [] or ["", ..] } => "spec.patch.command: none: expected a program and its arguments",
            { Rebalance.Moves: var moves } when moves.Any(move => move.Node.Length == 0) =>
                "spec.rebalance.moves.node: none: expected a node for each move",
            { RepairArray: { } repair } when repair.Forget == (repair.AcceptedNodes.Count > 0) =>
                "spec.repair_array: expected either accepted_nodes or forget",
            _ when spec.CalculateSize() > SpecBytesMax =>
                $"spec: {spec.CalculateSize()} bytes: expected at most {SpecBytesMax}",
            _ => null,
        };
        if (mistake is not null)
        {
            throw CallErrors.Invalid(mistake);
        }
    }

    public static void Admit(ClusterSnapshot snapshot, JobSpec spec)
    {
        var running = StoredJobs.Of(snapshot).FindAll(job => job.State == JobState.Running);
        if (running.Find(job => Conflict(job.Spec, spec)) is { } other)
        {
            throw CallErrors.Precondition(
                $"{other.Title()} is running: see 'mkctl job watch {other.Id}' or 'mkctl job cancel {other.Id}'");
        }

        if (running.Count >= RunningMax)
        {
            throw CallErrors.Precondition($"{RunningMax} jobs are running: wait until one has ended");
        }

        // Otherwise a patch could take the only node that runs jobs out of service.
        var without = OnlineNodes.Reports(snapshot).Select(report => report.Key)
            .Except(OnlineNodes.With(snapshot, Capability.Jobs))
            .FirstOrDefault(node => snapshot.Find(V1.Object.SpecOneofCase.Node, node)?.Node.Role != NodeRole.Witness);
        if (without is not null || StoredJobs.Runner(snapshot) is null)
        {
            throw new RpcException(new Status(
                StatusCode.Unimplemented,
                $"the jobs sidecar does not run on {without ?? "any node"}: start it, or install microkernel-jobs"));
        }

        // Any node may come to store or to run the job.
        if (spec.IsNew() && snapshot.Reports.FirstOrDefault(one => IsPrevious(one.Value)).Key is { } outdated)
        {
            throw new RpcException(new Status(
                StatusCode.Unimplemented,
                $"the version on {outdated} has no job to {spec.Title()}: finish the upgrade, or use mkctl"));
        }
    }

    public static bool IsVisible(ResourceScope? scope, Job job) =>
        scope is null || (job.Spec.RestartDatabase is { } restart && scope.Has(restart.Database));

    public static Job ShownTo(Caller caller, Job job) =>
        caller.Role == Role.Admin && job.State == JobState.Running ? job : WithoutArguments(job);

    /// <summary>The arguments of a command may hold secrets.</summary>
    public static Job WithoutArguments(Job job)
    {
        var copy = job.Clone();
        if (copy.Spec.Patch is { Command: [var program, ..] } patch)
        {
            patch.Command.Clear();
            patch.Command.Add(program);
            patch.RebootCommand = "";
        }

        return copy;
    }

    private static bool IsPrevious(Node.V1.NodeReport report) => report.Drivers
        .Where(driver => driver.Capabilities.Contains((int)Capability.Jobs)).Select(driver => driver.Version)
        .Append(report.Version).Any(JobVersions.IsPrevious);

    private static bool Conflict(JobSpec one, JobSpec other) =>
        SubjectOf(one) == SubjectOf(other) || Disturbs(one, other) || Disturbs(other, one);

    /// <summary>A host that leaves could have the only member that is not restarting.</summary>
    private static bool Disturbs(JobSpec mover, JobSpec restart) =>
        SubjectOf(mover) is null && restart is { RestartDatabase: not null } or { RestoreDatabase: not null };

    /// <summary>Null for the jobs that move services, which concern the whole cluster.</summary>
    private static string? SubjectOf(JobSpec spec) =>
        spec.DestroyVolume?.Volume ?? spec.ReplaceDisk?.Pool ?? spec.RepairArray?.Resource
        ?? spec.RevertGuest?.Guest ?? spec.ResolvePool?.Pool ?? spec.RestartDatabase?.Database
        ?? spec.DeleteDatabase?.Database ?? spec.RestoreDatabase?.Database ?? spec.SnapshotGuest?.Guest
        ?? spec.DeleteSnapshot?.Guest ?? spec.CloneGuest?.Guest ?? spec.FollowGuest?.Guest ?? spec.AddDisk?.Guest
        ?? (spec.TestRestore is { } test ? $"{test.Guest}-trial" : null);
}
