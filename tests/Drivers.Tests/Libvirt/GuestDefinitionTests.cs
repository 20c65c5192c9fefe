using System.Xml.Linq;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class GuestDefinitionTests
{
    [Fact]
    public void NetworkCard_WhenADiskIsAdded_KeepsItsAddressAndSlot() =>
        Assert.Equal($"{Card(Guest("volumes", "a"))}", $"{Card(Guest("volumes", "a,b"))}");

    [Fact]
    public void NetworkCard_OfAGuestOfTheSameNameInAnotherCluster_HasAnotherAddress() =>
        Assert.NotEqual($"{Card(Guest("cpus", "1"))}", $"{Card(Guest("cpus", "1", cluster: "other"))}");

    [Fact]
    public void NetworkCard_OfACopyWithTheOriginalsName_HasAnotherAddress() =>
        Assert.NotEqual($"{Card(Guest("cpus", "1"))}", $"{Card(Guest("mac-seed", "copy"))}");

    [Fact]
    public void NetworkCard_OfAnAdoptedGuest_KeepsItsAddress() => Assert.Equal(
        "52:54:00:ea:0b:61", Card(Guest("mac-addresses", "52:54:00:ea:0b:61")).Element("mac")!.FirstAttribute!.Value);

    [Fact]
    public void WindowsGuest_UnderKvm_GetsTheEnlightenmentsOfHyperV() =>
        Assert.Single(Xml(Guest("profile", "windows")).Descendants("hyperv"));

    [Fact]
    public void Path_WithCharactersOfXml_ArrivesUnchanged() => Assert.Contains(
        "/a&\"<b>.iso", Xml(Guest("iso", "/a&\"<b>.iso")).Descendants("source").Attributes().Select(one => one.Value));

    [Theory]
    [InlineData("memory", "2")]
    [InlineData("cpus", "0")]
    [InlineData("volumes", "a,a")]
    [InlineData("volumes", "../a")]
    [InlineData("bridges", "br 0")]
    [InlineData("mac-addresses", "53:54:00:ea:0b:61")]
    [InlineData("mac-addresses", "52:54:00:ea:0b:61,52:54:00:ea:0b:62")]
    [InlineData("iso", "a.iso")]
    [InlineData("address", "10.1.4.20")]
    [InlineData("address", "10.1.4/24")]
    [InlineData("gateway", "10.1.4.1")]
    [InlineData("vlan", "4095")]
    [InlineData("machine", "pc'")]
    [InlineData("state-volume", "a")]
    [InlineData("next.volumes", "b")]
    [InlineData("backup-at", "25:00")]
    [InlineData("shutdown-timeout", "600")]
    [InlineData("on-shutdown", "off")]
    public void Parameter_Malformed_IsRefusedByName(string name, string value) => Assert.Contains(
        name, Assert.Throws<AgentArgumentException>(() => Guest(name, value)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("running (booted)", "")]
    [InlineData("paused (user)", "critical")]
    [InlineData(null, "warning")]
    public void Guest_WhoseProcessLives_IsReportedAndNotRestarted(string? state, string severity)
    {
        var result = DomainAgent.Judge("web", state);

        Assert.Equal((Outcome.Ok, severity), (result.Outcome, result.Attributes[0].Value.Split(' ')[0]));
    }

    [Fact]
    public void XenGuest_ThatAMigrationLeftSuspended_HasFailed() =>
        Assert.Equal(ResourceState.Failed, DomainAgent.Judge("web", DomainAgent.Suspended).State);

    [Fact]
    public void XenGuest_WithTheMostDisksAndACd_HasNoTwoInOneSlot()
    {
        var guest = Guest("volumes", "a,b,c,d,e,f,g,h,i,j");

        var xml = XElement.Parse(DomainXml.ForXen(guest, new GuestFiles("/run/guests"), hasIso: true));

        Assert.Equal(12, xml.Descendants("target").Select(one => one.Attribute("dev")!.Value[^1]).Distinct().Count());
    }

    [Fact]
    public void XenGuest_WithACd_HasANewPasswordForItsScreenAtEachStart()
    {
        var guest = Guest("volumes", "a");

        var passwords = Enumerable.Range(0, 2).Select(_ => XElement
            .Parse(DomainXml.ForXen(guest, new GuestFiles("/run/guests"), hasIso: true))
            .Descendants("graphics").Single().Attribute("passwd")?.Value);

        Assert.Distinct(passwords);
    }

    [Theory]
    [InlineData("-b----", false, false)]
    [InlineData("---sr-", false, false)]
    [InlineData("---ss-", true, false)]
    [InlineData("--p--d", false, true)]
    public void XenDomain_AsXlListsIt_IsRead(string flags, bool isSuspended, bool isDying)
    {
        var id = Guest("cpus", "1").Id;

        var domain = XenDomain.Parse($"Name ID Mem\nmy web   3   128   1   {flags}   9.7 {id}   -   -\n").Single();

        Assert.Equal((3, id, isSuspended, isDying), (domain.Number, domain.Id, domain.IsSuspended, domain.IsDying));
    }

    [Theory]
    [InlineData("memory", "4G", true, null)]
    [InlineData("memory", "5G", true, "it has 4096 MiB of memory, and 5120 are needed")]
    [InlineData("bridges", "br0,br1", true, "it has no bridge br1")]
    [InlineData("accelerator", "kvm", false, "it has no /dev/kvm")]
    [InlineData("accelerator", "tcg", false, null)]
    public void Host_ThatLacksWhatAGuestNeeds_NamesIt(string name, string value, bool hasKvm, string? reason) =>
        Assert.Equal(reason, new GuestHost(4096, ["br0"], [], hasKvm, HasLibvirt: true).Against(Guest(name, value)));

    [Theory]
    [InlineData("genisoimage", null)]
    [InlineData("xorrisofs", null)]
    [InlineData("tar", "neither genisoimage nor xorriso is installed there")]
    public void Host_WithEitherProgramForTheSeed_CanRunAGuest(string program, string? reason)
    {
        var host = new GuestHost(4096, ["br0"], [], true, HasLibvirt: true) { HasProgram = name => name == program };

        Assert.Equal(reason, host.Against(Guest("accelerator", "kvm")));
    }

    [Fact]
    public async Task Guest_WhoseVolumeCannotTakeOver_HasThatObstacle()
    {
        using var folder = new TestFolder();
        folder.Script("a.hook", "");
        WholeFile.Write(folder.File("a.obstacle"), "MK-DRBD-DISKLESS no disk");
        var values = new Dictionary<string, string> { ["memory"] = "2G", ["volumes"] = "a" };

        var check = new GuestCheck(new VolumeHooks(folder.Path), new KvmHypervisor(), new(new ManualTime()));
        var found = await check.CheckAsync(
            new("web", "libvirt:domain", new(values, AgentParameters.None.Values)), CancellationToken.None);

        Assert.Equal(new ResourceObstacle("MK-DRBD-DISKLESS", "no disk"), found.Obstacle);
    }

    [Fact]
    public void Guest_WithoutAProfile_HasOnlyTheDevicesThatItAlwaysHad() => Assert.Equal(
        "disk disk interface serial graphics video rng controller memballoon",
        string.Join(' ', Xml(Guest("cpus", "2")).Element("devices")!.Elements().Select(device => device.Name)));

    [Fact]
    public void Parameter_ThatWaitsForTheNextStart_IsInItsDefinition() =>
        Assert.Equal("4096", Xml(Guest("next.memory", "4G")).Element("memory")!.Value);

    [Fact]
    public void Mistake_InAParameterThatNeedsNoRestart_FailsNoOperation()
    {
        var values = new Dictionary<string, string> { ["memory"] = "2G", ["volumes"] = "a", ["next.cpus"] = "many" };

        var guest = GuestSpec.ReadLeniently("lab", "web", new(values, AgentParameters.None.Values));

        Assert.Contains("many", guest.Mistake, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("connected", "", 5)]
    [InlineData("disconnected", "", 0)]
    [InlineData("disconnected", "10m", 5)]
    [InlineData(null, "10m", 0)]
    public async Task Agent_CountsAsSilentInAnyLanguage_OnlyIfItRanOrIsRequired(
        string? channel, string timeout, int minutes)
    {
        var time = new ManualTime();
        var watch = new AgentWatch(
            (_, arguments) => arguments[0] == "dumpxml" && channel is not null
                ? Task.FromResult($"<domain><target name='org.qemu.guest_agent.0' state='{channel}'/></domain>")
                : throw new ResourceActionException("L'agent de l'invité ne répond pas"),
            time);
        await watch.SilenceAsync(Guest("agent-timeout", timeout), TimeSpan.FromHours(1));
        time.Advance(TimeSpan.FromMinutes(5));

        var silence = await watch.SilenceAsync(Guest("agent-timeout", timeout), TimeSpan.FromHours(1));

        Assert.Equal(TimeSpan.FromMinutes(minutes), silence);
    }

    private static XElement Xml(GuestSpec guest) =>
        XElement.Parse(DomainXml.ForKvm(guest, new GuestFiles("/run/guests"), guest.Iso ?? ""));

    private static XElement Card(GuestSpec guest) => Xml(guest).Descendants("interface").Single();

    internal static BackupSubject Subject(string name, string value) => GuestBackupRunner.SubjectOf(Guest(name, value));

    internal static GuestSpec Guest(string name, string value, string cluster = "lab")
    {
        var values = new Dictionary<string, string> { ["memory"] = "2G", ["volumes"] = "a", ["bridges"] = "br0" };
        values[name] = value;
        return new GuestSpec(cluster, "web", new AgentParameters(values, AgentParameters.None.Values));
    }
}
