using System.Text;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Replay.Trials;

namespace Microkernel.Import.Tests;

/// <summary>ietd.conf of the iSCSI Enterprise Target, with its access lists and the cluster that ran it.</summary>
public class IetTests
{
    private const string Iqn = "iqn.2009-03.org.example:a", Friend = "iqn.2009-03.org.example:friend";
    private const string Nobody = "iqn.2000-01.invalid:nobody";
    private const string One = $"Target {Iqn}\nLun 0 Path=/dev/drbd0,ScsiId=aa,ScsiSN=a1\n";
    private const string Two = One + "Target iqn.2009-03.org.example:b\nLun 0 Path=/dev/drbd1\n";

    private const string Disks = """
        resource r0 { device /dev/drbd0; disk /dev/sdb; meta-disk internal;
            on east { address 192.0.2.1:7788; } on west { address 192.0.2.2:7788; } }
        resource r1 { device /dev/drbd1; disk /dev/sdc; meta-disk internal;
            on east { address 192.0.2.1:7789; } on west { address 192.0.2.2:7789; } }
        """;

    private const string Cib = """
        primitive addr IPaddr2 params ip=192.0.2.10
        primitive export lsb:iscsitarget
        primitive disk ocf:linbit:drbd params drbd_resource=r0
        ms mirror disk
        colocation c1 inf: addr mirror:Master
        order o1 Mandatory: mirror:promote addr:start

        """;

    [Theory]
    [InlineData(null, null, null, "any initiator may connect; if the hosts have these files")]
    [InlineData("ALL ALL", null, null, "WWID")]
    [InlineData($"{Iqn} {Friend}\nALL ALL", null, Friend, "WWID")]
    [InlineData($"ALL 10.0.0.0/8\n{Iqn} ALL", null, "10.0.0.0/8", "no imported target uses this line")]
    [InlineData($"{Iqn} [fd00::]/64, {Friend}", null, $"[fd00::]/64,{Friend}", "admits initiators by address")]
    [InlineData($"{Iqn} {Friend}, .*:esx[1-4]", null, Friend, "'.*:esx[1-4]': expected whole names")]
    [InlineData($"{Iqn} .*:esx[1-4]", null, Nobody, "none can log in")]
    [InlineData($"{Iqn} 10.0.0.0/99, 10.0.0.1 10.0.0.2", null, Nobody, "none can log in")]
    [InlineData("# nothing", null, Nobody, "none can log in")]
    [InlineData($"{Iqn} 10.0.0.7", "ALL ALL", "10.0.0.7", "admits initiators by address")]
    [InlineData($"{Iqn} 10.0.0.7", "# nothing", null, "denies it to nobody")]
    [InlineData(null, $"{Iqn} 10.0.0.7", Nobody, "no list of denied initiators")]
    public void AccessLists_AdmitNobodyWhomIetRefused(string? allow, string? deny, string? initiators, string report)
    {
        var result = Import(("ietd.conf", One), ("initiators.allow", allow), ("initiators.deny", deny));

        Assert.Equal(initiators, result.Get("a").Resource.Parameters.GetValueOrDefault("initiators"));
        result.Reports(report);
    }

    [Fact]
    public void ListOfPortals_IsReported() =>
        Import(("ietd.conf", One), ("targets.allow", "ALL 192.0.2.10")).Reports("now answers on every address");

    [Theory]
    [InlineData("ietd.conf")]
    [InlineData("ietd.conf initiators.allow")]
    public void AccessList_BesideANamedFile_IsReadOnce(string names)
    {
        using var folder = new TestFolder();
        File.WriteAllText(folder.File("ietd.conf"), One);
        File.WriteAllText(folder.File("initiators.allow"), $"ALL {Friend}\n");

        var result = Importer.ImportPaths(names.Split(' ').Select(name => folder.File(name)));

        Assert.Equal(Friend, result.Get("a").Resource.Parameters["initiators"]);
    }

    [Fact]
    public void Lun_KeepsItsNumberAndSerial_AndTheNewWwidIsReported()
    {
        var result = Import(("copy.txt", One));

        var parameters = result.Get("a").Resource.Parameters;
        Assert.Equal(
            (Iqn, "lio", "/dev/drbd0", "a1"),
            (parameters["iqn"], parameters["implementation"], parameters["lun.0.device"], parameters["lun.0.serial"]));
        result.Reports("initiators will see a new WWID");
        result.Reports("ScsiId is not kept");
    }

    [Theory]
    [InlineData("IncomingUser a 123456789012\nIncomingUser b 123456789012")]
    [InlineData("Lun 7 Path=/dev/sdd,BlockSize=4096")]
    [InlineData("Lun 7 Path=/srv/disc.iso,IOMode=ro")]
    [InlineData("Lun 7 Path=/dev/drbd0")]
    public void Target_ThatLioCannotExport_TakesAllToTgt_WhereOnlyLunZeroMoves(string lines)
    {
        var result = Import(("ietd.conf", $"{Two}Lun 1 Path=/dev/sde\n{lines}"));

        var targets = result.Objects.Where(one => one.Resource is not null).ToList();
        var (first, second) = (targets[0].Resource.Parameters, targets[1].Resource.Parameters);
        Assert.Equal(("tgt", "tgt", "aa"), (first["implementation"], second["implementation"], first["lun.1.scsi-id"]));
        Assert.Equal(("/dev/sde", "/dev/drbd1"), (second["lun.1.device"], second["lun.2.device"]));
        result.Reports("initiators will see it as LUN 2");
    }

    [Theory]
    [InlineData("lun1", "lun10", "ALL")]
    [InlineData("www", "sys", "ALL")]
    [InlineData("www", "sys", "10.0.0.7")]
    public void Serials_ThatWouldGiveTwoDisksOneWwid_AreNotBothKept(string first, string second, string allowed)
    {
        var result = Import(
            ("ietd.conf", $"Target {Iqn}\nLun 1 Path=/dev/sdb,ScsiSN={first}\nLun 2 Path=/dev/sdc,ScsiSN={second}"),
            ("initiators.allow", $"ALL {allowed}"));

        Assert.Equal(first, result.Get("a").Resource.Parameters["lun.1.serial"]);
        Assert.DoesNotContain("lun.2.serial", result.Get("a").Resource.Parameters.Keys);
        result.Reports("multipath would mix up the disks");
    }

    [Theory]
    [InlineData("Lun 300 Path=/dev/sdc", "a number from 0 to 255")]
    [InlineData("Lun 0 Path=/dev/sdc", "line 2 has this number already")]
    [InlineData("Lun 1 Type=nullio,Sectors=9", "nullio stores nothing")]
    [InlineData("Lun 1 Path=/dev/sdc IOMode=ro", "with commas between")]
    [InlineData("Lun 1 Path=/dev/sdc,IOMod=ro", "with commas between")]
    [InlineData("Lun 1 Path=/dev/sdc,IOMode=readonly", "expected IOMode")]
    [InlineData("Target iqn.2009-03.org.example:empty", "expected a LUN")]
    [InlineData("Target disk\nLun 0 Path=/dev/sdc", "expected a name")]
    public void Line_ThatCannotBeKept_IsLeftOutAndReported(string line, string report)
    {
        var result = Import(("ietd.conf", One + line));

        var target = Assert.Single(result.Objects, one => one.Resource is not null);
        Assert.DoesNotContain("/dev/sdc", target.Resource.Parameters.Values);
        result.Reports(report);
    }

    [Fact]
    public void Passwords_AreOnlyInTheSecret()
    {
        var text =
            $"# IncomingUser old hush0\nIncomingUser d hush1\n{One}IncommingUser x hush2\nOutgoingUser y\nhush3\n";

        var result = ImportedTexts.OfHosts(text + "incominguser joe #hush4\\\n", text + "IncomingUser joe hush5");

        Assert.Equal("#hush4\\", result.Objects.Single(one => one.Secret is not null).Secret.Values["password"]);
        Assert.DoesNotContain("hush", result.ToText(isVerbose: true), StringComparison.Ordinal);
        Assert.Single(result.ToYaml().Split('\n'), line => line.Contains("hush", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("192.0.2.10 drbddisk::r0 drbddisk::r1 iscsitarget", "iscsitarget b IPaddr-192.0.2.10")]
    [InlineData("drbddisk::r0 iscsi-target 192.0.2.10\neast drbddisk::r1", "iscsi-target b IPaddr-192.0.2.10")]
    [InlineData("192.0.2.10 drbddisk::r0 nginx iscsitarget", "IPaddr-192.0.2.10 nginx iscsitarget b")]
    [InlineData(
        "192.0.2.10 drbddisk::r0 iscsitarget\nwest 192.0.2.11 drbddisk::r1 iscsitarget",
        "iscsitarget IPaddr-192.0.2.10")]
    public void Targets_InHaresources_StartAfterTheirDisksAndBeforeTheAddress(string line, string members)
    {
        var result = Import(("haresources", $"east {line}"), ("drbd.conf", Disks), ("ietd.conf", Two));

        Assert.Equal(members, string.Join(' ', result.Get("east-services").Group.Members));
        Assert.Empty(FailoverTrial.Run(result.Objects, DateTimeOffset.UnixEpoch));
    }

    [Theory]
    [InlineData(One, "colocation c2 inf: export addr\norder o2 Mandatory: addr export", "export")]
    [InlineData(Two, "colocation c2 inf: export addr\norder o2 Mandatory: addr export", "b")]
    [InlineData(One, "colocation c2 inf: export mirror:Master", "export")]
    public void Targets_InACib_StartAfterTheirDisksAndBeforeTheAddress(string targets, string constraints, string last)
    {
        var result = Import(("cib.crm", Cib + constraints), ("drbd.conf", Disks), ("ietd.conf", targets));

        var orders = result.Objects.Select(one => (one.Order?.First, one.Order?.Then)).ToList();
        Assert.Contains((last, "addr"), orders);
        Assert.Contains(("disk", "export"), orders);
        Assert.DoesNotContain(("addr", "export"), orders);
        Assert.Empty(FailoverTrial.Run(result.Objects, DateTimeOffset.UnixEpoch));
    }

    [Fact]
    public void Address_ThatAnotherResourceMayNeed_StaysFirstAndIsReported() =>
        Import(("haresources", "east 192.0.2.10 nginx iscsitarget"), ("ietd.conf", Two))
            .Reports("start the address last");

    [Fact]
    public void Target_ThatOneHostLacks_IsReported() =>
        ImportedTexts.OfHosts(One, Two, "n1 192.0.2.10 iscsitarget").Reports("it is not in the file of n1");

    [Fact]
    public void InitScript_WithoutItsFile_AsksForIt() =>
        Import(("haresources", "east 192.0.2.10 iscsi-target")).Reports("import ietd.conf");

    [Fact]
    public void InitScript_ReplacedOnRequest_GetsNoTargetsBesideIt()
    {
        var result = Importer.Import(
            [Input("cib.crm", Cib), Input("ietd.conf", One)],
            new ImportOptions { ResourceAgents = new Dictionary<string, string> { ["lsb:iscsitarget"] = "lsb:tgt" } });

        Assert.DoesNotContain(result.Objects, one => one.Resource?.Agent == "iscsi:target");
        result.Reports("would be exported twice");
    }

    [Fact]
    public void RetiredCopy_AddsNoTarget() => Assert.DoesNotContain(
        Import(("ietd.conf", One), ("ietd.conf.old", Two)).Objects, one => one.Name() == "b");

    private static ImportInput Input(string name, string text) => new(name, name, Encoding.UTF8.GetBytes(text));

    private static ImportResult Import(params (string Name, string? Text)[] files)
    {
        var result = Importer.Import(
            [.. files.Where(file => file.Text is not null).Select(file => Input(file.Name, file.Text!))]);
        Assert.True(result.Succeeded, result.ToText());
        Assert.Empty(ObjectValidator.ValidateSet(result.Objects));
        return result;
    }
}
