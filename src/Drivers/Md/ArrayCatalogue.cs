using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Md;

/// <summary>The description of md:array.</summary>
internal static class ArrayCatalogue
{
    public static Agent Describe(string name) => new()
    {
        Name = name,
        Summary = "Joins the disks of several hosts into a RAID 1 or RAID 5.",
        Description = """
            Runs on one node, which is logged in to the disk of each host. The cluster's store records which legs are
            current; when a leg fails, writes wait until that is recorded. The array starts only from current legs,
            and a leg that returns is brought up to date.
            """.ReplaceLineEndings(" ").Trim(),
        Traits = new AgentTraits
        {
            ExclusiveUses = { new ExclusiveUse { Kind = "md array", Parameters = { "device" } } },
        },
        Parameters =
        {
            new Parameter
            {
                Name = "device", Required = true, Unique = true, Type = ParameterType.String,
                Summary = "The array's device: /dev/md0 to /dev/md127, or /dev/md_NAME.",
            },
            new Parameter
            {
                Name = "level", Required = true, Type = ParameterType.Select, Options = { "1", "5" },
                Summary = $"RAID level: 1 for two legs, 5 for 3 to {ArraySpec.LegsMax}.",
            },
            new Parameter
            {
                Name = "leg", Required = true, PerNode = true, Type = ParameterType.String,
                Summary = "The disk of a node, as on.NODE.leg: the name of the iSCSI target that has it as its only "
                    + "LUN, or a path that is the same on all nodes.",
            },
            new Parameter
            {
                Name = "initialize", Type = ParameterType.Select, Options = { "never", "if-empty" },
                DefaultValue = "never", Reloadable = true,
                Summary = "Whether empty disks become a new array, or replace a leg; never one that blkid recognizes.",
            },
            new Parameter
            {
                Name = "file-system", Type = ParameterType.Select, Options = { "none", "ext4", "xfs" },
                DefaultValue = "none", Reloadable = true,
                Summary = "File system that is made once, on a new array.",
            },
        },
        Actions = { Action("start", 600), Action("stop", 120), Action("monitor", 20), Action("reload", 20) },
    };

    private static AgentAction Action(string name, int seconds) => new()
    {
        Name = name,
        Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)),
        Interval = name == "monitor" ? Duration.FromTimeSpan(TimeSpan.FromSeconds(10)) : null,
    };
}
