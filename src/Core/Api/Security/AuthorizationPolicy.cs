using System.Collections.Frozen;
using Microkernel.Security.Identities;

namespace Microkernel.Api.Security;

/// <summary>
/// The authorization table: which roles may call which method. A method that is not in it is refused to everybody.
/// </summary>
internal static class AuthorizationPolicy
{
    private const Role View = Role.Viewer | Role.Operator | Role.Admin | Role.Node;
    private const Role Operate = Role.Operator | Role.Admin;
    private const Role Administer = Role.Admin;
    private const Role Nodes = Role.Node;
    private const Role OwnKeys = Role.Admin | Role.Driver;
    private const Role Named = Role.Viewer | Scoped | Role.Operator | Role.Admin | Role.Driver | Role.Node;

    // ResourceScope looks at each request that changes something, and ScopedHistory at each record of the past.
    private const Role Scoped = ResourceScope.Roles;

    private static readonly FrozenDictionary<string, MethodRule> Rules = new MethodRule[]
    {
        new("/microkernel.v1.ClusterService/GetStatus", View | Scoped),
        new("/microkernel.v1.ClusterService/WatchStatus", View | Scoped),
        new("/microkernel.v1.EventService/ListEvents", View | Scoped),
        new("/microkernel.v1.IncidentService/ListIncidents", View | Scoped),
        new("/microkernel.v1.IncidentService/SetSilence", Operate, Changes: true),
        new("/microkernel.v1.IncidentService/EndSilence", Operate, Changes: true),
        new("/microkernel.v1.AvailabilityService/GetAvailability", View | Scoped),
        new("/microkernel.v1.HistoryService/ListHistory", View | Scoped),
        new("/microkernel.v1.HistoryService/ListJournals", View | Scoped),
        new("/microkernel.v1.ObjectService/Get", View | Scoped),
        new("/microkernel.v1.ObjectService/List", View | Scoped),
        new("/microkernel.v1.ObjectService/Watch", View | Scoped),
        new("/microkernel.v1.ObjectService/Apply", Administer | Role.ResourceOperator, Changes: true),
        new("/microkernel.v1.ObjectService/Delete", Administer, Changes: true),
        new("/microkernel.v1.ObjectService/Rename", Administer, Changes: true),
        new("/microkernel.v1.ObjectService/ReadManifests", Administer),
        new("/microkernel.v1.RecipeService/Expand", Administer),
        new("/microkernel.v1.GuestService/ListGuests", View | Scoped),
        new("/microkernel.v1.GuestService/PowerOffGuest", Administer | Nodes, Changes: true),
        new("/microkernel.v1.GuestService/ResetGuest", Operate | Nodes, Changes: true),
        new("/microkernel.v1.GuestService/DescribeGuestHost", Administer | Nodes),
        new("/microkernel.v1.GuestService/StartGuestBackup", Administer | Nodes, Changes: true),
        new("/microkernel.v1.GuestService/ListGuestBackups", Administer | Nodes),
        new("/microkernel.v1.GuestService/FetchGuestFile", Administer | Nodes),
        new("/microkernel.v1.GuestService/OpenScreen", Administer | Nodes, Changes: true),
        new("/microkernel.v1.GuestService/ReadScreen", Administer | Nodes),
        new("/microkernel.v1.GuestService/WriteScreen", Administer | Nodes),
        new("/microkernel.v1.OperationService/GetPlan", View | Scoped),
        new("/microkernel.v1.OperationService/Wait", View | Scoped),
        new("/microkernel.v1.OperationService/Move", Operate, Changes: true),
        new("/microkernel.v1.OperationService/Restart", Operate | Scoped, Changes: true),
        new("/microkernel.v1.OperationService/Reload", Operate | Scoped | Nodes, Changes: true),
        new("/microkernel.v1.OperationService/Cancel", Operate, Changes: true),
        new("/microkernel.v1.OperationService/SetStandby", Operate, Changes: true),
        new("/microkernel.v1.OperationService/SetLeave", Operate, Changes: true),
        new("/microkernel.v1.FencingService/ListFencings", View),
        new("/microkernel.v1.OperationService/Fence", Operate, Changes: true),
        new("/microkernel.v1.OperationService/ConfirmFenced", Operate, Changes: true),
        new("/microkernel.v1.OperationService/PowerOn", Operate, Changes: true),
        new("/microkernel.v1.OperationService/Recover", Operate, Changes: true),
        new("/microkernel.v1.OperationService/Cleanup", Operate, Changes: true),
        new("/microkernel.v1.OperationService/Refresh", Operate, Changes: true),
        // They start programs by their path, as the core's own user. A node hands them on to the one that is meant.
        new("/microkernel.v1.NodeDriverService/GetDriver", View | Scoped | Nodes),
        new("/microkernel.v1.NodeDriverService/GetAgent", View | Scoped | Nodes),
        new("/microkernel.v1.NodeDriverService/GetHostLoad", View | Scoped | Nodes),
        new("/microkernel.v1.NodeDriverService/SwapDriver", Administer | Nodes, Changes: true),
        new("/microkernel.v1.NodeDriverService/UpgradeCore", Administer | Nodes, Changes: true),
        new("/microkernel.v1.NodeDriverService/InstructResource", Operate | Nodes, Changes: true),
        new("/microkernel.v1.NodeDriverService/TestAlert", Operate | Nodes),
        new("/microkernel.v1.AuditService/ListAudit", Administer),

        // The sidecar calls its own core as an administrator. A node hands them on to the one that is meant.
        new("/microkernel.v1.DrillService/GetDrill", View),
        new("/microkernel.v1.DrillService/RunDrill", Operate | Nodes),
        new("/microkernel.v1.DrillService/CheckAgent", Administer | Nodes),
        new("/microkernel.v1.DrillService/CheckFenceStep", Administer | Nodes),
        new("/microkernel.v1.DrillService/ExamineNode", Administer | Nodes),
        new("/microkernel.v1.DrillService/StartHostCommand", Administer | Nodes, Changes: true),
        new("/microkernel.v1.DrillService/GetHostCommand", Administer | Nodes),

        // JobPolicy asks for the role that a job's steps need. The steps are in the audit trail, their progress is not.
        new("/microkernel.v1.JobService/StartJob", Operate | Scoped, Changes: true),
        new("/microkernel.v1.JobService/CancelJob", Operate | Scoped, Changes: true),
        new("/microkernel.v1.JobService/ListJobs", View | Scoped),
        new("/microkernel.v1.JobService/WatchJob", View | Scoped),
        new("/microkernel.v1.JobService/UpdateJob", Administer),

        // What drivers on the caller's node have in common with their peers. There is too much of it for the audit
        // trail.
        new("/microkernel.driver.v1.GroupService/JoinGroup", OwnKeys),
        new("/microkernel.driver.v1.GroupService/LeaveGroup", OwnKeys),
        new("/microkernel.driver.v1.GroupService/FollowGroup", OwnKeys),
        new("/microkernel.driver.v1.GroupService/PassBarrier", OwnKeys),
        new("/microkernel.driver.v1.GroupService/SendToGroup", OwnKeys),
        new("/microkernel.driver.v1.FactsService/GetFacts", Administer),

        // Who may call these shows it otherwise: by a token, or by comparing what is answered with one.
        new("/microkernel.v1.IdentityService/GetAuthorities", Named, Anyone: true),
        new("/microkernel.v1.IdentityService/GetCaller", Named),
        new("/microkernel.v1.IdentityService/Join", Named, Anyone: true, Changes: true),
        // A host that waits asks again and again: only the call that lets it in is in the audit trail.
        new("/microkernel.v1.IdentityService/Rejoin", Named, Anyone: true),
        new("/microkernel.v1.IdentityService/Leave", Administer | Nodes, Changes: true),
        new("/microkernel.v1.IdentityService/ReplaceNode", Administer | Nodes, Changes: true),
        new("/microkernel.v1.IdentityService/RemoveNode", Administer | Nodes, Changes: true),
        new("/microkernel.v1.IdentityService/CreateToken", Administer, Changes: true),
        new("/microkernel.v1.IdentityService/ListTokens", Administer),
        new("/microkernel.v1.IdentityService/DeleteToken", Administer, Changes: true),
        new("/microkernel.v1.IdentityService/SignOut", Role.Viewer | Scoped | Operate, Changes: true),
        new("/microkernel.v1.IdentityService/IssueCertificate", Administer, Changes: true),
        new("/microkernel.v1.IdentityService/RenewCertificate", Named, Changes: true),
        new("/microkernel.v1.IdentityService/ListCertificates", Administer),
        new("/microkernel.v1.IdentityService/RevokeCertificate", Administer, Changes: true),
        new("/microkernel.v1.IdentityService/RotateAuthority", Administer, Changes: true),
        new("/microkernel.v1.IdentityService/RotateDataKey", Administer | Nodes, Changes: true),

        // Only sign-ins that succeed are in the audit trail, which strangers could otherwise fill.
        new("/microkernel.v1.SignInService/GetSignInMethods", Named, Anyone: true),
        new("/microkernel.v1.SignInService/BeginOpenIdSignIn", Named, Anyone: true),
        new("/microkernel.v1.SignInService/SignIn", Named, Anyone: true),

        new("/microkernel.node.v1.NodeService/Execute", Nodes),
        new("/microkernel.node.v1.NodeService/Shoot", Nodes),
        new("/microkernel.node.v1.NodeService/Check", Nodes),
        new("/microkernel.node.v1.NodeService/CheckAgents", Nodes),
        new("/microkernel.node.v1.NodeService/AskDevice", Nodes),
        new("/microkernel.node.v1.NodeService/GetDeviceCheck", Nodes),
        new("/microkernel.node.v1.TrustService/PutDataKeys", Nodes),
        new("/microkernel.node.v1.TrustService/CompareHistory", Named, Anyone: true),
        new("/microkernel.node.v1.TrustService/GetDataKeys", Nodes),
        new("/microkernel.node.v1.TrustService/PutSessions", Nodes),
        new("/microkernel.raft.v1.RaftService/Deliver", Nodes),
        new("/microkernel.raft.v1.RaftService/InstallSnapshot", Nodes),
        new("/microkernel.raft.v1.RaftService/GetSnapshotProgress", Nodes),

        // What gRPC's own tools ask: whether it serves, and what.
        new("/grpc.health.v1.Health/Check", Named),
        new("/grpc.health.v1.Health/Watch", Named),
        new("/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", Named),
        new("/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", Named),

        // etcd's API is the store itself. A driver reaches its own keys: StoreAuthorizer looks at each request. Nodes
        // write by Raft, and only hand changes of members on to the leader.
        new("/etcdserverpb.Auth/Authenticate", OwnKeys),
        new("/etcdserverpb.KV/Range", OwnKeys),
        new("/etcdserverpb.KV/Put", OwnKeys, Changes: true),
        new("/etcdserverpb.KV/DeleteRange", OwnKeys, Changes: true),
        new("/etcdserverpb.KV/Txn", OwnKeys, Changes: true),
        new("/etcdserverpb.KV/Compact", Administer, Changes: true),
        new("/etcdserverpb.Watch/Watch", OwnKeys),
        new("/etcdserverpb.Lease/LeaseGrant", Administer),
        new("/etcdserverpb.Lease/LeaseRevoke", Administer),
        new("/etcdserverpb.Lease/LeaseKeepAlive", Administer),
        new("/etcdserverpb.Lease/LeaseTimeToLive", Administer),
        new("/etcdserverpb.Lease/LeaseLeases", Administer),
        new("/etcdserverpb.Cluster/MemberAdd", Administer | Nodes, Changes: true),
        new("/etcdserverpb.Cluster/MemberRemove", Administer | Nodes, Changes: true),
        new("/etcdserverpb.Cluster/MemberUpdate", Administer | Nodes, Changes: true),
        new("/etcdserverpb.Cluster/MemberPromote", Administer | Nodes, Changes: true),
        new("/etcdserverpb.Cluster/MemberList", View),
        new("/etcdserverpb.Maintenance/Alarm", Administer, Changes: true),
        new("/etcdserverpb.Maintenance/Status", View),
        new("/etcdserverpb.Maintenance/Defragment", Administer, Changes: true),
        new("/etcdserverpb.Maintenance/Hash", Administer),
        new("/etcdserverpb.Maintenance/HashKV", Administer),
        new("/etcdserverpb.Maintenance/Snapshot", Administer, Changes: true),
        new("/etcdserverpb.Maintenance/MoveLeader", Administer, Changes: true),
        new("/etcdserverpb.Maintenance/Downgrade", Administer, Changes: true),
    }.ToFrozenDictionary(rule => rule.Method);

    /// <summary>Gets every method that has a rule.</summary>
    public static IReadOnlyCollection<string> Methods => Rules.Keys;

    /// <summary>Finds the rule of a method, <c>/package.Service/Method</c>; null when it has none.</summary>
    public static MethodRule? Find(string method) => Rules.GetValueOrDefault(method);
}

/// <summary>Who may call a method.</summary>
/// <param name="Method">Its path.</param>
/// <param name="Roles">The roles that may.</param>
/// <param name="Anyone">Even who shows neither certificate nor token.</param>
/// <param name="Changes">It changes something, or hands out everything: it stands in the audit trail.</param>
internal sealed record MethodRule(string Method, Role Roles, bool Anyone = false, bool Changes = false)
{
    /// <summary>Returns whether a role may call it.</summary>
    public bool Allows(Role role) => Anyone || (Roles & role) != 0;
}
