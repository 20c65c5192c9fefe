using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The files are written for these tests, in the forms that the hypervisors use.</summary>
public sealed class ImportedGuestTests
{
    private const string Vmx = """
        .encoding = "UTF-8"
        virtualHW.version = "19"
        displayName = "mail"
        guestOS = "windows2019srv-64"
        memSize = "4096"
        numvcpus = "2"
        firmware = "efi"
        uuid.bios = "56 4d 01 02 03 04 05 06-07 08 09 0a 0b 0c 0d 0e"
        scsi0.present = "TRUE"
        scsi0:10.present = "TRUE"
        scsi0:10.fileName = "logs.vmdk"
        scsi0:2.present = "true"
        scsi0:2.fileName = "mail |231.vmdk"
        sata0:0.present = "TRUE"
        sata0:0.deviceType = "cdrom-image"
        sata0:0.fileName = "/iso/setup.iso"
        ethernet0.present = "TRUE"
        ethernet0.virtualDev = "e1000e"
        ethernet0.networkName = "Office"
        ethernet0.generatedAddress = "00:50:56:01:02:03"

        """;

    private const string Proxmox = """
        #memory: 1
        bios: ovmf
        boot: order=ide2;virtio1;net0
        cores: 2
        efidisk0: local-lvm:vm-100-disk-9,efitype=4m,size=4M
        ide2: none,media=cdrom
        memory: current=2048
        name: mail
        net0: virtio=BC:24:11:01:02:03,bridge=vmbr0,tag=20
        scsi0: nas:100/vm-100-disk-1.qcow2,size=16M
        scsihw: virtio-scsi-single
        sockets: 2
        usb0: host=1234:5678
        virtio1: local-lvm:vm-100-disk-0,size=16M

        [monday]
        memory: 512
        """;

    private const string Ovf = """
        <Envelope xmlns="urn:ovf" xmlns:o="urn:ovf" xmlns:r="urn:rasd">
          <References><File o:id="f" o:href="mail-disk1.vmdk"/></References>
          <DiskSection>
            <Disk o:diskId="d1" o:fileRef="f"/>
            <Disk o:diskId="d2" o:capacity="32" o:capacityAllocationUnits="byte * 2^20"/>
          </DiskSection>
          <DeploymentOptionSection>
            <Configuration o:id="large"/><Configuration o:id="small" o:default="true"/>
          </DeploymentOptionSection>
          <VirtualSystem o:id="mail"><VirtualHardwareSection>
            <Item o:configuration="small">
              <r:AllocationUnits>GigaBytes</r:AllocationUnits>
              <r:ResourceType>4</r:ResourceType><r:VirtualQuantity>1</r:VirtualQuantity>
            </Item>
            <Item o:configuration="large">
              <r:ResourceType>4</r:ResourceType><r:VirtualQuantity>9999</r:VirtualQuantity>
            </Item>
            <Item><r:InstanceID>3</r:InstanceID><r:ResourceType>5</r:ResourceType></Item>
            <Item>
              <r:HostResource>ovf:/disk/d1</r:HostResource><r:Parent>3</r:Parent><r:ResourceType>17</r:ResourceType>
            </Item>
            <Item><r:HostResource>/disk/d2</r:HostResource><r:ResourceType>17</r:ResourceType></Item>
            <Item><r:ResourceSubType>VmxNet3</r:ResourceSubType><r:ResourceType>10</r:ResourceType></Item>
          </VirtualHardwareSection></VirtualSystem>
        </Envelope>
        """;

    private readonly GuestPair _pair = new();

    [Fact]
    public async Task GuestOfVmware_KeepsWhatItsSystemKnows_AndIsToldWhatItLoses()
    {
        var answer = await ImportAsync("mail.vmx", Vmx.ReplaceLineEndings("\r\n"), "br0");

        Has(
            "mail", "memory=4096M", "cpus=2", "disk-buses=sata,sata", "card-models=e1000e", "firmware=uefi",
            "mac-addresses=00:50:56:01:02:03", "system-uuid=02014d56-0403-0605-0708-090a0b0c0d0e", "profile=windows",
            "cloud-init=false");
        Has("mail-disk0", "image=/in/mail #1.vmdk");
        Has("mail-disk1", "image=/in/logs.vmdk");
        Assert.Matches("moves to SATA.*setup.iso.*UEFI variables", string.Join(' ', answer.Notes));
    }

    [Fact]
    public async Task GuestOfProxmox_BootsFromTheSameDisk_AndStaysInItsVlan()
    {
        var answer = await ImportAsync("100.conf", Proxmox, "br0");

        Has("mail", "memory=2048M", "cpus=4", "disk-buses=virtio,scsi", "bridges=br0:20", "state-volume=mail-state");
        Has("mail-disk0", "image=/in/vm-100-disk-0", "image-format=raw");
        Has("mail-state", "image=/in/vm-100-disk-9", "size=8M");
        Assert.DoesNotContain("image-format", _pair.ParametersOf("mail-disk1").Keys);
        Assert.Matches("usb0.*snapshot monday", string.Join(' ', answer.Notes));
    }

    [Fact]
    public async Task Appliance_GetsItsDefaultSize_AndItsDisksFromTheArchive()
    {
        await ImportAsync("mail.ova", Ovf, "br0");

        Has("mail", "memory=1024M", "disk-buses=ide,sata", "card-models=vmxnet3");
        Has("mail-disk0", "image=/in/mail.ova/mail-disk1.vmdk");
        Has("mail-disk1", "size=32M");
    }

    [Theory]
    [InlineData("mail.vmx", Vmx + "checkpoint.vmState = \"mail.vmss\"", "suspended")]
    [InlineData("mail.vmx", Vmx + "scsi0.sharedBus = \"physical\"", "shared")]
    [InlineData("mail.vmx", Vmx + "scsi0:10.fileName = \"/vmfs/volumes/2/logs.vmdk\"", "--disk scsi0:10=PATH")]
    [InlineData("mail.vmx", Vmx + "ethernet1.present = \"TRUE\"", "Office, ethernet1")]
    [InlineData("mail.vmx", Proxmox, "a VMX file")]
    [InlineData("100.conf", "lock: backup\n" + Proxmox, "working on it")]
    [InlineData("100.conf", "sata0: /dev/sdb\n" + Proxmox, "sata0 is /dev/sdb")]
    [InlineData("100.conf", "sata0: other:vm-100-disk-0\n" + Proxmox, "Two disks")]
    [InlineData("100.conf", "sata0: local:vm-100-disk-2,size=1G\n" + Proxmox, "sata0 had 1024 MiB")]
    [InlineData("mail.ovf", Vmx, "an OVF file")]
    [InlineData("mail.vmdk", "", ".ova, .ovf, .vmx or .conf")]
    public async Task Guest_ThatWouldGetWrongDisksOrNetworks_IsRefused(string file, string text, string words)
    {
        var mistake = Assert.Single((await ImportAsync(file, text, "br0")).Mistakes);

        Assert.Contains(words, $"{mistake.Message} {string.Join(' ', mistake.Details)}", StringComparison.Ordinal);
    }

    private void Has(string name, params string[] parameters) =>
        Assert.Empty(parameters.Except(_pair.ParametersOf(name).Select(one => $"{one.Key}={one.Value}")));

    private Task<ExpandResponse> ImportAsync(string file, string text, string bridge)
    {
        _pair.Description = text;
        return _pair.ApplyAsync(new()
        {
            ImportedGuest = new() { Path = $"/in/{file}", Pool = "fast", Source = "a", Bridges = { bridge } },
        });
    }
}
