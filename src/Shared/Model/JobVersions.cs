using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>Knows which jobs a cluster cannot run while it is being upgraded.</summary>
public static class JobVersions
{
    /// <summary>Tells whether the previous release lacks a job.</summary>
    public static bool IsNew(this JobSpec spec) =>
        spec is { RestartDatabase: not null } or { DeleteDatabase: not null } or { ResolvePool: not null }
            or { RestoreDatabase: not null } or { RevertGuest.Snapshot: [_, ..] } or { SnapshotGuest: not null }
            or { DeleteSnapshot: not null } or { CloneGuest: not null } or { TestRestore: not null }
            or { FollowGuest: not null } or { AddDisk: not null };

    /// <summary>Tells whether a core or sidecar is of the previous release.</summary>
    public static bool IsPrevious(string version) => version.StartsWith("0.4.", StringComparison.Ordinal);
}
