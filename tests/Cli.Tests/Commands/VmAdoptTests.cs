using Microkernel.Cli.Tests.Cluster;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>The pool fast on a and b has 100 MiB free, and b has the images of the guest mail.</summary>
public sealed class VmAdoptTests : IDisposable
{
    /// <summary>Printed by virsh 9.0 from libvirt's test driver, whose type "test" is replaced here.</summary>
    private const string Mail = """
        <domain type='kvm'>
          <name>mail</name>
          <uuid>f69f4ed5-83f0-408b-a115-97b9780382ec</uuid>
          <memory unit='KiB'>2097152</memory>
          <currentMemory unit='KiB'>2097152</currentMemory>
          <vcpu placement='static'>2</vcpu>
          <os>
            <type arch='x86_64'>hvm</type>
            <boot dev='hd'/>
          </os>
          <clock offset='utc'/>
          <on_poweroff>destroy</on_poweroff>
          <on_reboot>restart</on_reboot>
          <on_crash>destroy</on_crash>
          <devices>
            <disk type='file' device='disk'>
              <driver type='qcow2'/>
              <source file='/images/mail.qcow2'/>
              <target dev='vda' bus='virtio'/>
            </disk>
            <disk type='file' device='disk'>
              <source file='/images/data.raw'/>
              <target dev='vdb' bus='virtio'/>
            </disk>
            <disk type='file' device='cdrom'>
              <target dev='hdc' bus='ide'/>
              <readonly/>
              <address type='drive' controller='0' bus='1' target='0' unit='0'/>
            </disk>
            <controller type='ide' index='0'/>
            <interface type='bridge'>
              <mac address='52:54:00:ea:0b:61'/>
              <source bridge='br0'/>
              <target dev='testnet0'/>
              <model type='virtio'/>
            </interface>
          </devices>
        </domain>
        """;

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Guest_KeepsItsMemoryProcessorsAndAddresses_AndGetsAVolumeForEachDisk()
    {
        await using var cluster = await StartAsync();

        await AdoptAsync(cluster, Mail, "--from b --no-wait");

        var declared = cluster.Requests.OfType<ApplyRequest>().Last().Objects.Where(o => o.Resource is not null)
            .Select(o => string.Join(
                ' ', o.Resource.Parameters.Select(one => $"{one.Key}={one.Value}").Order()
                    .Where(one => !one.StartsWith("backup-series", StringComparison.Ordinal)).Prepend(o.Name())));
        Assert.Equal(
            [
                "mail bridges=br0 cloud-init=false cpus=2 mac-addresses=52:54:00:ea:0b:61 memory=2048M"
                    + " system-uuid=f69f4ed5-83f0-408b-a115-97b9780382ec volumes=mail-disk0,mail-disk1",
                "libvirt",
                "mail-disk0 image=/images/mail.qcow2 pool=fast promoted-by=guest size=24M source=b",
                "mail-disk1 image=/images/data.raw pool=fast promoted-by=guest size=8M source=b",
            ],
            declared);
    }

    [Theory]
    [InlineData("--from a", "", "", "there is no file")]
    [InlineData("--from c", "", "", "a or b")]
    [InlineData("--from b", "data.raw", "large.raw", "too little")]
    [InlineData("--from b", "<name>mail", "<name>mail.example.org", "--name")]
    [InlineData("--from b --name fast", "", "", "fast")]
    [InlineData("--from b", "</domain>", "", "virsh dumpxml")]
    [InlineData("--from b", "<domain ", "<domain id='1' ", "Shut it down")]
    public async Task Adoption_ThatCannotSucceed_ChangesNothing(string flags, string part, string changed, string words)
    {
        await using var cluster = await StartAsync();

        var error = await AdoptAsync(cluster, part.Length == 0 ? Mail : With(part, changed), flags);

        Assert.Contains(words, error, StringComparison.Ordinal);
        Assert.Empty(cluster.Requests.OfType<ApplyRequest>());
    }

    [Theory]
    [InlineData("type='kvm'", "type='xen'", "not a KVM")]
    [InlineData("x86_64", "aarch64", "for x86")]
    [InlineData("<os>", "<os><kernel>/vmlinuz</kernel>", "from its disk")]
    [InlineData("unit='KiB'", "unit='GiB'", "KiB")]
    [InlineData("file='/images/data.raw'", "protocol='rbd'", "vdb is not a file")]
    [InlineData("'vdb' bus='virtio'", "'sda' bus='usb'", "sda is not on virtio")]
    [InlineData("<driver type='qcow2'/>", "<shareable/>", "vda has <shareable>")]
    [InlineData("<interface type='bridge'>", "<interface type='network'>", "plain bridge")]
    [InlineData("</interface>", "<vlan><tag id='7'/><tag id='8'/></vlan></interface>", "VLAN")]
    [InlineData("</devices>", "<tpm/></devices>", "<tpm>")]
    public void Guest_ThatWouldLoseSomething_IsRefusedWithTheReason(string part, string changed, string words)
    {
        var failure = Assert.Throws<MistakeException>(() => LibvirtDefinition.Read(With(part, changed)));

        Assert.Contains(words, Assert.Single(failure.Mistake.Details), StringComparison.Ordinal);
    }

    [Fact]
    public void Disk_FromWhichTheGuestBoots_BecomesTheFirstVolume() => Assert.Equal(
        ["/images/data.raw", "/images/mail.qcow2"],
        LibvirtDefinition.Read(With("<target dev='vdb'", "<boot order='1'/><target dev='vdb'")).Disks
            .Select(disk => disk.File));

    [Fact]
    public void Guest_KeepsItsUefiVariablesBlockDevicesAndAgent()
    {
        var guest = LibvirtDefinition.Read(
            With("<os>", "<os><loader type='pflash'>/OVMF_CODE_4M.fd</loader><nvram>/mail_VARS.fd</nvram>")
                .Replace("file='/images/data.raw'", "dev='/dev/vg/data'", StringComparison.Ordinal)
                .Replace(
                    "</devices>", "<channel><target name='org.qemu.guest_agent.0'/></channel></devices>",
                    StringComparison.Ordinal));

        Assert.Equal(
            ("uefi", "/mail_VARS.fd", "/dev/vg/data", "linux"),
            (guest.Firmware, guest.Variables?.File, guest.Disks[1].File, guest.Settings["profile"]));
    }

    private static string With(string part, string changed) => Mail.Replace(part, changed, StringComparison.Ordinal);

    private static NodeStatus Node(string name) => new()
    {
        Name = name,
        State = NodeState.Online,
        Drivers = { new DriverStatus { Name = "libvirt" } },
        Attributes = { ["pool:fast"] = "100 100" },
    };

    private static async Task<ScriptedCluster> StartAsync()
    {
        var sizes = new Dictionary<string, string> { ["mail.qcow2"] = "24", ["data.raw"] = "8", ["large.raw"] = "80" };
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Nodes = { Node("a"), Node("b") } });
        cluster.Answer<InstructResourceRequest>(request => new InstructResourceResponse
        {
            Succeeded = request.Node == "b",
            Reason = request.Node == "b" ? sizes[Path.GetFileName(request.Arguments["image"])] : "there is no file",
        });
        cluster.Answer<ListRequest>(_ => new ListResponse
        {
            Objects = { StorageObjects.Pool("fast", [("a", "/dev/sdb", "10.0.0.1"), ("b", "/dev/sdb", "10.0.0.2")]) },
        });
        return cluster;
    }

    private async Task<string> AdoptAsync(ScriptedCluster cluster, string definition, string flags)
    {
        var file = _folder.File("mail.xml");
        await File.WriteAllTextAsync(file, definition, TestContext.Current.CancellationToken);
        return (await cluster.RunAsync(["vm", "adopt", file, "--pool", "fast", .. flags.Split(' ')])).Error;
    }
}
