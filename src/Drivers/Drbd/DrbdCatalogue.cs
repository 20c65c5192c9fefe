using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd;

/// <summary>What drbd:resource tells of itself.</summary>
internal static class DrbdCatalogue
{
    public static Agent Describe(string name) => new Agent
    {
        Name = name,
        Summary = "Replicates a disk between nodes by DRBD.",
        Description = """
            A promotable clone with an instance on each node that has a side. The driver writes the resource's file
            for drbdadm, brings the disk up, and lets only a node be promoted whose data is the newest. When a node
            loses its peer, its I/O waits until the peer's copy is marked as outdated, or the peer is fenced.
            """.ReplaceLineEndings(" ").Trim(),
        Traits = new AgentTraits
        {
            // By them DRBD learns that a peer was fenced; it would otherwise hold all writes until its own timeout.
            NeedsNotifications = true,
            ExclusiveUses =
            {
                new ExclusiveUse { Kind = "DRBD resource", Parameters = { "resource" }, DefaultsToName = true },
            },
        },
        Parameters =
        {
            Text("resource", "Name of the DRBD resource; that of the Resource when not given."),
            new Parameter
            {
                Name = "dialect", Type = ParameterType.Select, Options = { "8.4", "9" },
                Deprecated = true,
                Summary = "Without effect: the configuration is written as the kernel's module wants it.",
            },
            Select("create-metadata", "Whether a disk without metadata gets some; never one that holds data.",
                "never", "if-missing"),
            Integer(
                "max-peers", "Peers that new metadata has room for; as many as have a disk when not given (DRBD 9)."),
            Text("initial-source", "Node whose disk counts when all are new; until it is named none is promoted."),
            Required(Text("address", "Address and port, such as 10.0.0.71:7789; given for each node.", perNode: true)),
            new Parameter
            {
                Name = "address-to.PEER", Type = ParameterType.String, Family = true, PerNode = true,
                Summary =
                    "Address and port for the connection with PEER alone; several, with commas, make several paths.",
            },
            Integer(
                "node-id",
                "Number of the node, for DRBD 9; the order of names when not given. It is in the metadata: give "
                    + "it where nodes may join later.",
                perNode: true),
            Text("host", "What the node calls itself (uname -n), where that is not its name.", perNode: true),
            Required(Volume("device", "The replicated device, such as /dev/drbd0, or /dev/drbd_NAME minor 3.")),
            Required(Volume("disk", "The disk beneath, or none on a node that only votes (DRBD 9).")),
            Volume("meta-disk", "internal, a disk, or a disk with index as /dev/sdb1[0]; internal when not given."),
            Select("protocol", "When a write is done: sent (A), at the peer (B), on its disk (C).", "C", "A", "B"),
            new Parameter
            {
                Name = "dual-primary", Type = ParameterType.Boolean, DefaultValue = "false",
                Summary = "Whether both sides may be promoted; only a cluster file system may be on it.",
            },
            Text("resync-rate", "Bytes a second for resynchronization, such as 33M; regulated when not given."),
            VerifyInterval(),
            OnMismatch(),
            Select("fencing", "What a node does about a peer that it has lost.",
                "resource-and-stonith", "resource-only", "dont-care"),
            Text("after-sb-0pri", "What follows a split brain while no side is promoted, drbd.conf(5); disconnect."),
            Text("after-sb-1pri", "The same while one side is promoted."),
            Text("after-sb-2pri", "The same while both are."),
            Select("on-io-error", "What follows an error of the disk beneath.",
                "detach", "pass_on", "call-local-io-error"),
            Integer("al-extents", "Size of the activity log; DRBD's when not given."),
            Family("net.X"), Family("disk.X"), Family("options.X"), Family("handlers.X"),
            new Parameter
            {
                Name = "shared-secret", Type = ParameterType.String, Secret = true,
                Summary = "What peers prove to each other, by net.cram-hmac-alg (sha256 when not given).",
            },
        },
        Actions =
        {
            Action("start", 240), Action("stop", 100), Action("monitor", 20), Action("promote", 90),
            Action("demote", 90), Action("reload", 60), Action("notify", 90),
        },
        Commands =
        {
            Verify(),
            new AgentCommand
            {
                Name = "resize",
                Summary = "Take the new size",
                Warning = "The disks beneath it must have grown on every node.",
            },
        },
    }.RestartsOnlyFor(
        "resource", "dialect", "address", "address-to.PEER", "node-id", "host", "volume.N.device", "volume.N.disk",
        "volume.N.meta-disk");

    public static Parameter VerifyInterval() => new()
    {
        Name = "verify-interval",
        Type = ParameterType.Duration,
        Summary = "Time between two comparisons of the copies, from 1m to 366d, such as 30d. Default: never.",
    };

    public static Parameter OnMismatch() => Select(
        "on-mismatch", "What a copy that is known to differ does when the other host is lost.", "wait", "take-over");

    public static Parameter Text(string name, string summary, bool perNode = false) =>
        new() { Name = name, Type = ParameterType.String, Summary = summary, PerNode = perNode };

    private static Parameter Integer(string name, string summary, bool perNode = false) =>
        new() { Name = name, Type = ParameterType.Integer, Summary = summary, PerNode = perNode };

    public static Parameter Select(string name, string summary, params string[] options) => new()
    {
        Name = name,
        Type = ParameterType.Select,
        Summary = summary,
        Options = { options },
        DefaultValue = options[0],
    };

    private static Parameter Volume(string name, string summary) => new()
    {
        Name = $"volume.N.{name}",
        Type = ParameterType.String,
        Summary = summary,
        Family = true,
        PerNode = true,
    };

    private static Parameter Family(string name) => new()
    {
        Name = name,
        Type = ParameterType.String,
        Family = true,
        Summary = $"Any other option X of the section {name[..^2]}, drbd.conf(5).",
    };

    public static AgentCommand Verify() => new()
    {
        Name = "verify",
        Summary = "Compare the copies",
        Warning = "They are read block by block while they are used, which takes disk and network time. "
            + "A difference appears as a problem.",
    };

    public static Parameter Required(Parameter parameter)
    {
        parameter.Required = true;
        return parameter;
    }

    public static AgentAction Action(string name, int seconds) => new()
    {
        Name = name,
        Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)),
        Interval = name == "monitor" ? Duration.FromTimeSpan(TimeSpan.FromSeconds(10)) : null,
    };
}
