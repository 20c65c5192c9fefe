namespace Microkernel.Security.Identities;

/// <summary>What a caller may do. docs/generate puts the other comments here into the manual.</summary>
/// <remarks>
/// A certificate or token carries exactly one role. The calls that anyone may make need none, because they are how a
/// host joins or a person signs in: a join token, a boot token, a password or a node's certificate authenticates the
/// exchange. <c>CompareHistory</c> answers nodes, even with a revoked certificate.
/// </remarks>
[Flags]
public enum Role
{
    /// <summary>Nothing: the caller showed neither certificate nor token.</summary>
    None = 0,

    /// <summary>Sees everything but secrets, and changes nothing.</summary>
    Viewer = 1,

    /// <summary>
    /// Does the daily work, such as moves, standby, fencing and clean-up, but declares nothing. It may start and cancel
    /// the jobs that rebalance, restart a database or resolve a pool. It may not use the commands of
    /// <c>InstructResource</c> whose names begin with <c>admin-</c>.
    /// </summary>
    Operator = 2,

    /// <summary>Does everything that people may do.</summary>
    Admin = 4,

    /// <summary>A driver. In the store, it reaches only its own keys under <c>/drivers/NAME/</c>.</summary>
    Driver = 8,

    /// <summary>
    /// A member of the cluster. It may make the calls with which administrators manage other nodes, because it
    /// forwards them to the target node or to the leader.
    /// </summary>
    Node = 16,

    /// <summary>
    /// Sees the configuration and the status, and the events, history and incidents of the resources with its labels.
    /// It can use <c>Restart</c> and <c>Apply</c> only on those, and can change only <c>targetRole</c>. The only
    /// jobs that it sees, starts and cancels are the restarts of its databases.
    /// </summary>
    ResourceOperator = 32,

    /// <summary>Like a resource-operator, but it can only restart.</summary>
    ResourceRestarter = 64,
}

/// <summary>Names of roles, as certificates and commands have them.</summary>
public static class RoleNames
{
    /// <summary>Gets the roles that a certificate or token may carry.</summary>
    public static IReadOnlyList<Role> All { get; } =
    [
        Role.Viewer, Role.ResourceRestarter, Role.ResourceOperator, Role.Operator, Role.Admin, Role.Driver, Role.Node,
    ];

    /// <summary>Returns the name, in lower case.</summary>
    public static string Text(this Role role) => role switch
    {
        Role.Viewer => "viewer",
        Role.ResourceRestarter => "resource-restarter",
        Role.ResourceOperator => "resource-operator",
        Role.Operator => "operator",
        Role.Admin => "admin",
        Role.Driver => "driver",
        Role.Node => "node",
        _ => "none",
    };

    /// <summary>Finds a role by its name; <see cref="Role.None"/> where there is no such.</summary>
    public static Role Parse(string name) => All.FirstOrDefault(role => role.Text() == name);
}
