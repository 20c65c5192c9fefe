using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Sessions;

/// <summary>What the agent for logins tells of itself.</summary>
internal static class SessionCatalogue
{
    public static Agent Describe(string name) => new()
    {
        Name = name,
        Summary = "Logs in to an iSCSI target, so that its disks are on the node.",
        Description = """
            Each portal is asked whether it has the target, then logged in at. One is enough to start; the others are
            tried again for as long as the resource runs. While the target is away the disks wait for it, and the
            resource counts as running; it has failed when open-iscsi has given up waiting at every portal
            (replacement-timeout). It is not stopped while one of its disks is in use. iscsid must run on the node.
            """.ReplaceLineEndings(" ").Trim(),
        Parameters =
        {
            new Parameter
            {
                Name = "target", Required = true, Type = ParameterType.String,
                Summary = "Name of the target, such as iqn.2026-01.org.example:disk.",
            },
            new Parameter
            {
                Name = "portals", Required = true, PerNode = true, Reloadable = true, Type = ParameterType.String,
                Summary =
                    "Comma-separated addresses or hosts to log in to, such as 10.0.0.1:3260. Each is a separate path.",
            },
            new Parameter
            {
                Name = "initiator-name", PerNode = true, Type = ParameterType.String,
                Summary = "Name that the node says; that of /etc/iscsi/initiatorname.iscsi when not given.",
            },
            new Parameter
            {
                Name = "interface", PerNode = true, Type = ParameterType.String, DefaultValue = "default",
                Summary = "Interface record of open-iscsi (iscsiadm -m iface) that the sessions go by.",
            },
            new Parameter
            {
                Name = "optional", Type = ParameterType.Boolean, DefaultValue = "false",
                Summary = "Whether it starts and runs also while the target is away, as for a leg of md:array. It logs "
                    + "in as soon as it can.",
            },
            Time("login-timeout", "Time for one login."),
            new Parameter
            {
                Name = "login-retries", Type = ParameterType.Integer, PerNode = true,
                Summary = "Logins tried at a start before it fails; open-iscsi's own when not given.",
            },
            Time("replacement-timeout", "How long I/O waits for a session to come back before it fails."),
            Time("noop-interval", "How often the target is asked for a sign of life; 0 never."),
            Time("noop-timeout", "How long that sign may take before the session counts as lost."),
            Time("abort-timeout", "Time for the target to abort a command."),
            Time("lun-reset-timeout", "Time for the target to reset a LUN."),
            Time("target-reset-timeout", "Time for the target to reset itself."),
            User("user", "User that the node logs in as (CHAP); none when not given."),
            Password("password", "Password of that user."),
            User("mutual-user", "User that the target must prove to be (mutual CHAP)."),
            Password("mutual-password", "Password of mutual-user."),
            User("discovery-user", "User that the node says when it asks which targets there are."),
            Password("discovery-password", "Password of discovery-user."),
            new Parameter
            {
                Name = "option.X", Family = true, PerNode = true, Type = ParameterType.String,
                Summary = "Any other open-iscsi node setting X, such as option.node.session.iscsi.InitialR2T.",
            },
        },
        Actions = { AgentActions.Of(("start", 120), ("stop", 60), ("monitor", 20), ("reload", 120)) },
    };

    private static Parameter Time(string name, string summary) => new()
    {
        Name = name,
        PerNode = true,
        Type = ParameterType.Duration,
        Unit = "s",
        Summary = summary,
        Description = "In whole seconds; open-iscsi's own when not given.",
    };

    private static Parameter User(string name, string summary) =>
        new() { Name = name, PerNode = true, Type = ParameterType.String, Summary = summary };

    private static Parameter Password(string name, string summary) =>
        new() { Name = name, PerNode = true, Type = ParameterType.String, Secret = true, Summary = summary };
}
