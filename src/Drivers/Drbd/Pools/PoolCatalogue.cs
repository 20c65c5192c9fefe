using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Drbd.Backups;
using static Microkernel.Drivers.Drbd.DrbdCatalogue;

namespace Microkernel.Drivers.Drbd.Pools;

/// <summary>The descriptions of drbd:pool and drbd:volume.</summary>
internal static class PoolCatalogue
{
    public static Agent Pool { get; } = new Agent
    {
        Name = "drbd:pool",
        Traits = new AgentTraits { FixedName = true },
        Summary = "Provides space for replicated volumes, on one disk in each of two nodes.",
        Description = "A clone on the two nodes. Each creates an LVM volume group on its disk, if the disk is empty.",
        Parameters =
        {
            Required(Text("disk", "The disk, such as /dev/sdb. One that holds data is refused.", perNode: true)),
            Required(Text("address", "The node's IP address for replication.", perNode: true)),
            Text("resync-max-rate", "Bytes per second that a resync may use. Default: 100M."),
            Text("resync-min-rate", "The same while the volume is in use. Default: three quarters of the maximum."),
        },
        Actions =
        {
            Action("start", 120), Action("stop", 20), Action("monitor", 60), Action("reload", 60),
            Action("notify", 120),
        },
        Commands = { new AgentCommand { Name = "admin-grow", Summary = "Use the space that its disk has gained" } },
    }.RestartsOnlyFor("address");

    public static Agent Volume { get; } = new Agent
    {
        Name = "drbd:volume",
        Traits = new AgentTraits
        {
            FixedName = true,
            FixedParameters = { "pool" },
            NeedsNotifications = true,
            ReportsCopies = true,
        },
        Summary = "A replicated disk in a pool, which appears as /dev/microkernel/NAME.",
        Description = "A clone that runs with its pool. It gets a DRBD minor and a port at its first start, and its "
            + "space in the background. Stopping or deleting the resource keeps the data.",
        Parameters =
        {
            Required(Text("pool", "Name of the drbd:pool resource.")),
            Required(Text("size", "Its size, such as 20G. It grows while in use, and never shrinks.")),
            Select("file-system", "Created on a new volume that has no image, and grown with it.", "none", "ext4"),
            Text("image", "Fills a new volume: a raw, qcow2, VMDK or VHDX file on the source, or a backup's image."),
            Select("image-format", "raw copies the image as it is, whatever it begins with.", "auto", "raw"),
            Text("source", "The node that fills a new volume. Default: the pool's first node by name."),
            new Parameter
            {
                Name = "create-alone", Type = ParameterType.Boolean, DefaultValue = "false",
                Summary = "Whether the source fills a new volume without the other node, which copies it later.",
            },
            Select(
                "promoted-by", "cluster: the clone is promotable. guest: it is not, and libvirt:domain opens it.",
                "cluster", "guest"),
            VerifyInterval(),
            OnMismatch(),
            BackupSchedule.Parameters,
        },
        Actions = { Describe("").Actions },
        Commands = { Verify(), new AgentCommand { Name = VolumeBackups.Command, Summary = "Back it up now" } },
    }.RestartsOnlyFor("pool", "promoted-by");
}
