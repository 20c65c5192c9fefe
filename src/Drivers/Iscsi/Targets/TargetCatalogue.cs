using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Targets;

/// <summary>What the agent for targets tells of itself.</summary>
internal static class TargetCatalogue
{
    public static Agent Describe(string name) => new Agent
    {
        Name = name,
        Summary = "Exports disks by iSCSI.",
        Description = """
            The target listens only when it is whole, and stops listening before anything else of it goes: an
            initiator that is logged in stalls while the target moves to another node, and continues there. For that,
            give it the same disk on each node, and an address that moves with it. Put ocf:heartbeat:IPaddr2 after it in
            a group, so that the address starts last and stops first. Persistent reservations do not move with the
            target.
            """.ReplaceLineEndings(" ").Trim(),
        Traits = new AgentTraits
        {
            ExclusiveUses = { new ExclusiveUse { Kind = "iSCSI target", Parameters = { "iqn" } } },
        },
        Parameters =
        {
            new Parameter
            {
                Name = "iqn", Required = true, Unique = true, Type = ParameterType.String,
                Summary = "Name of the target, such as iqn.2026-01.org.example:disk.",
            },
            new Parameter
            {
                Name = "implementation", Type = ParameterType.Select, Options = { "lio", "tgt" }, DefaultValue = "lio",
                Summary = "Software that exports the disks.",
                Description = "lio is the kernel's own and needs no program; tgt needs its daemon, tgtd, on the node.",
            },
            new Parameter
            {
                Name = "portals", Type = ParameterType.String, DefaultValue = "0.0.0.0:3260", PerNode = true,
                Summary = "Addresses that it listens on, with commas between.",
                Description =
                    "The portals of tgt are those of all its targets: it listens on what it has and on these.",
            },
            OfLun("device", "Disk or file behind LUN N, 0 to 255 (tgt: 1 to 255).", required: true),
            OfLun(
                "kind", "What the device is; seen from its path when not given.", ParameterType.Select,
                "block", "file", "passthrough"),
            OfLun("serial", "Serial number by which initiators know the disk; made from iqn and N when not given."),
            OfLun("scsi-id", "SCSI identification of the disk (tgt; LIO makes it from the serial number)."),
            OfLun("vendor", "Vendor that initiators see, at most 8 characters."),
            OfLun("product", "Product that initiators see, at most 16 characters."),
            OfLun("revision", "Revision that initiators see, at most 4 characters."),
            OfLun("read-only", "Whether initiators may only read; with LIO, for block devices.", ParameterType.Boolean),
            OfLun(
                "write-cache",
                "Whether writes may be acknowledged from the host's memory, and be lost with the host; false when not "
                    + "given. With LIO for files alone: a disk is written to directly.",
                ParameterType.Boolean),
            OfLun("block-size", "Bytes of a block, 512 to 4096; with LIO for files alone.", ParameterType.Integer),
            new Parameter
            {
                Name = "never-moves", Type = ParameterType.Boolean,
                Summary = "Says that the target never fails over, so that a write cache is not reported as unsafe.",
            },
            new Parameter
            {
                Name = "initiators", Type = ParameterType.String, PerNode = true,
                Summary = "Initiators that may log in, with commas between; all when not given.",
                Description = "Names as iqn.2026-01.org.example:host. tgt takes addresses and networks as well.",
            },
            new Parameter
            {
                Name = "user", Type = ParameterType.String,
                Summary = "User that an initiator logs in as (CHAP); none when not given.",
            },
            Password("password", "Password of that user."),
            new Parameter
            {
                Name = "user.N", Family = true, Type = ParameterType.String,
                Summary = "Another user, such as user.2 (tgt).",
            },
            Password("password.N", "Password of user.N.", isFamily: true),
            new Parameter
            {
                Name = "mutual-user", Type = ParameterType.String,
                Summary = "User that the target proves to be to the initiator (mutual CHAP).",
            },
            Password("mutual-password", "Password of mutual-user."),
            new Parameter
            {
                Name = "option.X", Family = true, Type = ParameterType.String,
                Summary = "Any other setting X of the target, such as option.MaxRecvDataSegmentLength.",
            },
        },
        Actions = { AgentActions.Of(("start", 60), ("stop", 60), ("monitor", 20), ("reload", 60)) },
    }.RestartsOnlyFor("iqn", "implementation");

    private static Parameter OfLun(
        string name, string summary, ParameterType type = ParameterType.String, params string[] options) => new()
        {
            Name = $"lun.N.{name}",
            Family = true,
            Type = type,
            Summary = summary,
            Options = { options },
        };

    private static Parameter OfLun(string name, string summary, bool required)
    {
        var parameter = OfLun(name, summary);
        (parameter.Required, parameter.PerNode) = (required, true);
        return parameter;
    }

    private static Parameter Password(string name, string summary, bool isFamily = false) => new()
    {
        Name = name,
        Family = isFamily,
        Type = ParameterType.String,
        Secret = true,
        Summary = summary,
    };
}
