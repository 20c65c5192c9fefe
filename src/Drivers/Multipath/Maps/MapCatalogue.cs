using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Multipath.Maps;

/// <summary>What the agent for maps tells of itself.</summary>
internal static class MapCatalogue
{
    public static Agent Describe(string name) => new Agent
    {
        Name = name,
        Summary = "Makes one disk out of several paths to it.",
        Description = """
            multipathd must run on the node. The map is declared in a file of its own below /etc/multipath/conf.d,
            beside the host's configuration. While some paths fail it runs degraded, and says which; when all have
            failed for lost-after, its monitor fails, and I/O that waits for a path fails too, so that what uses the
            disk can be stopped. It is not stopped while it is in use.
            """.ReplaceLineEndings(" ").Trim(),
        Parameters =
        {
            Text("wwid", "What the disk is known by: /lib/udev/scsi_id -g -u /dev/sdb says it.", required: true),
            Text("alias", "Name below /dev/mapper; multipathd's own when not given."),
            new Parameter
            {
                Name = "path-grouping-policy", PerNode = true, Type = ParameterType.Select,
                Options = { "failover", "multibus", "group_by_serial", "group_by_prio", "group_by_node_name" },
                Summary = "Which paths are used at the same time.",
            },
            Text("path-selector", "Which path of several the next I/O takes, such as \"service-time 0\"."),
            Text("failback", "When a better path is gone back to: immediate, manual, followover, or seconds."),
            Text("no-path-retry", "What I/O does without a path: queue, fail, or wait for that number of checks."),
            Text("rr-weight", "Weight of paths for round-robin: priorities or uniform."),
            Text("rr-min-io", "I/Os before the next path of a group is taken."),
            Text("prio", "How the priority of a path is found, such as alua."),
            Text("prio-args", "Arguments of prio."),
            Text("features", "Features of the kernel's map."),
            new Parameter
            {
                Name = "paths-min", PerNode = true, Type = ParameterType.Integer, DefaultValue = "2",
                Summary = "Paths below which the map counts as degraded.",
            },
            new Parameter
            {
                Name = "lost-after", PerNode = true, Type = ParameterType.Duration,
                Summary = "How long the map may be without any path before its monitor fails.",
                Description =
                    "When not given, as long as I/O waits for a path by no-path-retry or the array's own entry in "
                        + "multipath-tools; 5m where it waits without end, and 30s at least.",
            },
            new Parameter
            {
                Name = "maintenance", PerNode = true, Type = ParameterType.String,
                Summary = "Paths that are not to be used for now, with commas between.",
                Description = "Each a device as sdb, or a part of udev's name for the path (/dev/disk/by-path), as the "
                    + "address 10.0.0.1. The last path that works stays in use.",
            },
            new Parameter
            {
                Name = "option.X", Family = true, PerNode = true, Type = ParameterType.String,
                Summary = "Any other setting X of a multipath section of multipath.conf.",
            },
        },
        Actions = { Action("start", 60), Action("stop", 60), Action("monitor", 20), Action("reload", 60) },
    }.RestartsOnlyFor("wwid", "alias");

    private static Parameter Text(string name, string summary, bool required = false) => new()
    {
        Name = name,
        Summary = summary,
        Required = required,
        Unique = required,
        PerNode = !required,
        Type = ParameterType.String,
    };

    private static AgentAction Action(string name, int seconds) => new()
    {
        Name = name,
        Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)),
        Interval = name == "monitor" ? Duration.FromTimeSpan(TimeSpan.FromSeconds(10)) : null,
    };
}
