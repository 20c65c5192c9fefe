using Microkernel.EndToEnd.Chaos.Judging;
using Microkernel.EndToEnd.MachineTests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests;

public sealed class SecondCopyTests : LabTest
{
    [Fact]
    public async Task Address_OnTwoHostsWithoutAnyCluster_IsASecondCopy()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        await lab.TurnOnAsync(Cancellation);
        var found = new List<(Harm Harm, string Line)>();

        await lab["vapp1"].RunAsync("ip address add 10.1.4.150/24 dev service");
        await lab["vapp2"].RunAsync("ip address add 10.1.4.150/24 dev service");

        await Eventually.TrueAsync(() => Task.FromResult((found = TestLab.TakeHarms()).Count > 0), "a harm");
        Assert.Equal(
            [(Harm.SecondCopy, "10.1.4.150 was active on vapp1 (address) and vapp2 (address) at once")], found);
    }

    [Theory]
    [InlineData("           |-- 10.1.4.150\n              /32 host LOCAL", "10.1.4.150")]
    [InlineData("/dev/drbd0 /srv/data ext4 rw,relatime 0 0", "mount /srv/data")]
    [InlineData("/dev/drbd0 /srv/shared gfs2 rw,relatime 0 0", null)]
    [InlineData("/dev/vda / ext4 rw,relatime 0 0", null)]
    [InlineData(" 3: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----", "primary without its peer 3")]
    [InlineData(" 3: cs:WFConnection ro:Primary/Unknown ds:UpToDate/Outdated C r-----", "primary without its peer 3")]
    [InlineData(" 3: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s---d-", null)]
    [InlineData(" 3: cs:Connected ro:Primary/Primary ds:UpToDate/UpToDate C r-----", null)]
    [InlineData("/run/libvirt/qemu/web.xml:<domstatus state='running' reason='booted' pid='9'>", "guest web")]
    [InlineData("/run/libvirt/qemu/web.xml:<domstatus state='paused' reason='migrating' pid='9'>", null)]
    [InlineData("web         4    64     1     -b----       2.0", "guest web")]
    [InlineData("web         4    64     1     --p---       0.0", null)]
    [InlineData("Domain-0    0   768     1     r-----      90.1", null)]
    public void Machine_ThatShowsALine_HasWhatOnlyOneHostMayHave(string line, string? expected) => Assert.Equal(
        expected, ActiveOnMachine.Read(line, new(["10.1.4.150"], [], [])).Keys.SingleOrDefault());
}
