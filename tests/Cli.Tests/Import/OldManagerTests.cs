using System.Text.RegularExpressions;

namespace Microkernel.Import.Tests;

/// <summary>What stays in use after an import and calls the cluster manager that is gone.</summary>
public sealed partial class OldManagerTests : IDisposable
{
    private const string Cluster = """
        node n1
        node n2
        primitive disk ocf:linbit:drbd params drbd_resource=r0
        ms ms-disk disk
        """;

    private const string Drbd = """
        common { handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; split-brain "/usr/lib/drbd/notify-split-brain.sh root"; } }
        resource r0 {
          handlers { after-resync-target "/usr/lib/drbd/crm-unfence-peer.9.sh"; }
          device /dev/drbd0; disk /dev/sda3; meta-disk internal;
          on n1 { address 10.0.0.1:7789; }
          on n2 { address 10.0.0.2:7789; }
        }
        """;

    private readonly string _folder = Directory.CreateTempSubdirectory("import").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Import_KeptDrbdConf_NamesEachHandlerOfPacemakerAndWhatReplacesIt()
    {
        var said = Import(("a.crm", Cluster), ("drbd.conf", Drbd)).Report
            .Where(e => e.Outcome.Contains("stays in use", StringComparison.Ordinal)).ToList();

        Assert.Equal([1, 3], said.Select(e => e.Line));
        Assert.Contains("fence-peer \"exec", said[0].Outcome, StringComparison.Ordinal);
        Assert.Contains("remove the line", said[1].Outcome, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("DRBD_PEERS=n2", "Primary", 0, 7, " --expires")]
    [InlineData("DRBD_NODE_ID_1=n2 DRBD_PEER_NODE_ID=1", "Primary", 0, 7, " --expires")]
    [InlineData("DRBD_PEERS=n2", "Primary", 1, 1, " --expires")]
    [InlineData("DRBD_PEERS=n2 DISK=Diskless", "Primary", 0, 4, " --unless-stopped disk")]
    [InlineData("DRBD_PEERS=n2", "Secondary", 0, 4, " --unless-stopped disk")]
    [InlineData("DRBD_PEERS=n2", "Secondary", 4, 1, " --unless-stopped disk")]
    public void Handler_InPlaceOfPacemakers_FencesThePeerUnlessItMayBeStopped(
        string variables, string role, int exitCode, int expected, string option)
    {
        var outcome = Import(("a.crm", Cluster), ("drbd.conf", Drbd)).Report
            .Single(e => e.Outcome.Contains("fence-peer \"", StringComparison.Ordinal)).Outcome;
        WriteTool("mkctl", $"echo \"$*\" >>{_folder}/called; exit {exitCode}");
        WriteTool("dmesg", "echo \"drbd r0: conn( Connected -> TearDown ) pdsk( ${DISK:-UpToDate} -> DUnknown )\"");
        WriteTool("drbdsetup", $"echo exists resource name:$3 role:{role} suspended:no");
        var script = Path.Combine(Repository.Root, "src", "Drivers", "Drbd", "fence-peer");
        var handler = Quoted().Match(outcome).Groups[1].Value
            .Replace("/usr/lib/microkernel/drbd-fence-peer", script, StringComparison.Ordinal)
            .Replace("/dev/kmsg", "/dev/null", StringComparison.Ordinal);

        var shell = Subprocess.Run(
            "/bin/sh", "-c", $"export PATH={_folder}:/usr/bin:/bin DRBD_RESOURCE=r0 {variables}; {handler}");

        Assert.Equal(expected, shell.ExitCode);
        Assert.Equal($"fence n2 --yes --reason DRBD has lost it{option}", File.ReadAllText(
            Path.Combine(_folder, "called")).Trim());
    }

    [Fact]
    public void Import_ScriptsOfTheHost_NamesEachCallByLine()
    {
        var report = Import(
            ("a.crm", Cluster),
            ("cron", "# clustat in a comment\n0 3 * * * root /usr/sbin/clusvcadm -r web -m n2\n"),
            ("99-san.rules", "ACTION==\"remove\", RUN+=\"/usr/sbin/crm_resource --cleanup\"\nKERNEL==\"crm\"\n"))
                .Report;

        Assert.Equal(
            ["99-san.rules:1 crm_resource", "cron:2 clusvcadm"],
            report.Where(e => e.Outcome.Contains("in its place", StringComparison.Ordinal))
                .Select(e => $"{Path.GetFileName(e.File)}:{e.Line} {e.Source}").Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("<fs ref='data'/>", "<fs ref='data'><script name='x' file='/x'/></fs>")]
    [InlineData("<ip ref='10.0.0.5'/>", "<ip address='10.0.0.5'/>")]
    public void Import_SecondUseOfOneThing_IsLeftOutAsByRgmanager(string first, string second)
    {
        var result = Importer.Import(
            "<cluster name='c'><rm><resources><fs name='data' device='/dev/sdb1' mountpoint='/srv' fstype='ext4'/>"
                + "<ip address='10.0.0.5'/></resources>"
                + $"<service name='a'>{first}</service>\n<service name='b'>{second}<script name='y' file='/y'/></service></rm></cluster>",
            "cluster.conf");

        Assert.True(result.Succeeded, result.ToText());
        Assert.Equal(["y"], result.Objects.Single(o => o.Metadata.Name == "b").Group.Members);
        Assert.Contains(result.Report, e => e.Line == 2 && e.Outcome.StartsWith("left out", StringComparison.Ordinal));
    }

    private void WriteTool(string name, string script)
    {
        File.WriteAllText(Path.Combine(_folder, name), $"#!/bin/sh\n{script}\n");
        File.SetUnixFileMode(Path.Combine(_folder, name), (UnixFileMode)0b111_101_101);
    }

    private ImportResult Import(params (string Name, string Text)[] files)
    {
        var site = Directory.CreateDirectory(Path.Combine(_folder, "site")).FullName;
        foreach (var (name, text) in files)
        {
            File.WriteAllText(Path.Combine(site, name), text);
        }

        return Importer.ImportPaths([site]);
    }

    [GeneratedRegex("fence-peer \"([^\"]*)\"")]
    private static partial Regex Quoted();
}
