using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// The cluster of <c>samples/stacks/xen-hosts.yaml</c>, and the same from the files of another: Xen on volumes of a SAN
/// by two paths, and bridges over bonds.
/// </summary>
public sealed class XenHostsTests : StackTest
{
    private const string San = "san", Office = "office", Address = "10.30.0.160";
    private const string FirstLink = "lan0", SecondLink = "lan1", FirstPath = "san0", SecondPath = "san1";

    private static readonly LabTopology Topology = new(
        [
            new(LabTopology.FirstRing, "10.20.1"), new(FirstLink, "10.30.1"), new(SecondLink, "10.30.2"),
            new(FirstPath, "10.40.1"), new(SecondPath, "10.40.2"), new(LabTopology.Service, "10.1.4"),
        ],
        [
            Xen("n1", 1), Xen("n2", 2), new(CoreConfiguration.Witness, 3, [LabTopology.FirstRing, LabTopology.Service]),
            new(San, 9, [FirstPath, SecondPath]), new(Office, 10, [FirstLink, SecondLink]),
        ]);

    /// <summary>Both networks of the hosts' links are plugged into one switch, as an office has it.</summary>
    private const string StartOffice = $"""
        ip link add switch type bridge
        ip link set {FirstLink} master switch
        ip link set {SecondLink} master switch
        ip address add 10.30.0.10/24 dev switch
        ip link set switch up
        """;

    private const string StartServices = $"""
        modprobe iscsi_tcp && iscsid && modprobe dm-multipath && multipathd
        ip address flush dev {FirstLink}
        ip address flush dev {SecondLink}
        """;

    private const string MakeVolume = """
        iscsiadm -m discovery -t sendtargets -p 10.40.1.9
        iscsiadm -m node -p 10.40.1.9 --login
        udevadm settle
        vgcreate --setautoactivation n guests /dev/disk/by-path/*-lun-1
        lvcreate -y -n guest -l 100%FREE guests
        vgchange -an guests
        iscsiadm -m node --logout
        iscsiadm -m node -o delete
        """;

    [Fact(Explicit = true)]
    public async Task
        Guest_GoesOnWithoutAPathAndALink_MovesAwayFromAHostWithoutLinks_AndStartsElsewhereWhenItsHostLosesPower()
    {
        await using var cluster = await FormAsync();
        var lab = cluster.Lab;
        var guest = new XenGuest(lab[Office], Address);

        await cluster.ApplySampleAsync("xen-hosts.yaml");
        var first = await cluster.WhereAsync("guest");
        var boot = await guest.BootAsync();

        await lab.Links.CutAsync(first, San, FirstPath);
        await lab.Links.UnplugAsync(first, FirstLink);
        await WritesOnAsync(guest);

        await lab.Links.UnplugAsync(first, SecondLink);
        var second = await cluster.WhereAsync("guest", notOn: first);
        await WritesOnAsync(guest);
        Assert.Equal(boot, await guest.BootAsync());

        await lab.Links.HealAsync();
        await lab.Links.PlugAsync(first, FirstLink);
        await lab.Links.PlugAsync(first, SecondLink);
        var written = await guest.WrittenAsync();
        await lab[second].KillAsync(Cancellation);

        Assert.Equal(first, await cluster.WhereAsync("guest", notOn: second));
        Assert.NotEqual(boot, await guest.BootAsync());
        Assert.InRange(await guest.FoundAsync(), written, int.MaxValue);
    }

    [Fact(Explicit = true)]
    public async Task GuestOfPacemaker_ItsHostLosesPower_StartsElsewhereWithAllThatItWrote()
    {
        await using var cluster = await FormAsync();
        var guest = new XenGuest(cluster.Lab[Office], Address);

        await cluster.ImportAsync("xen-hosts");
        var first = await cluster.WhereAsync("intranet");
        var boot = await guest.BootAsync();
        await WritesOnAsync(guest);
        var written = await guest.WrittenAsync();
        await cluster.Lab[first].KillAsync(Cancellation);

        await cluster.WhereAsync("intranet", notOn: first);
        Assert.NotEqual(boot, await guest.BootAsync());
        Assert.InRange(await guest.FoundAsync(), written, int.MaxValue);
    }

    /// <summary>Forms the cluster, with nothing declared on its hosts yet.</summary>
    private static async Task<Cluster> FormAsync()
    {
        var cluster = await TestCluster.StartAsync(
            Topology,
            new MachineStack(
                ClusterPrograms.IscsiDriver, ClusterPrograms.MultipathDriver, ClusterPrograms.BondingDriver,
                ClusterPrograms.XenDriver));
        await cluster.RunAsync(San, SanHost.Start);
        await cluster.RunAsync(Office, StartOffice);
        await cluster.RunAsync("n1", StartServices);
        await cluster.RunAsync("n2", StartServices);
        await cluster.RunAsync("n1", MakeVolume);
        await XenGuest.InstallAsync(cluster, "pvh", Address, "/dev/guests/guest");
        // Emulated processors encrypt slowly what ssh carries.
        await cluster.Admin.DoAsync("set", "cluster", "operationTimeout=8m");
        return cluster;
    }

    private static HostSpec Xen(string name, int number) => new(
        name, number, [LabTopology.FirstRing, FirstLink, SecondLink, FirstPath, SecondPath, LabTopology.Service])
    {
        Machine = new MachineSpec { HasXen = true },
    };

    private static async Task WritesOnAsync(XenGuest guest)
    {
        var before = await guest.WrittenAsync();
        await EventuallyAsync(async () => await guest.WrittenAsync() > before, "the guest writes on");
    }
}
