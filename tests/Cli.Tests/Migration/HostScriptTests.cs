using System.Text.RegularExpressions;
using Microkernel.Cli.Migration;

namespace Microkernel.Cli.Tests.Migration;

/// <summary>The script for Pacemaker's hosts, in a folder, with units that are files and are not enabled.</summary>
public sealed class HostScriptTests : IDisposable
{
    private const string Tools = """
        mkdir -p etc/microkernel etc/corosync etc/sysconfig run/systemd/system
        touch etc/corosync/corosync.conf
        cibadmin() { false; }
        crm_attribute() { echo true; }
        """;

    private readonly TestFolder _host = new();

    public void Dispose() => _host.Dispose();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void RollBack_StartsTheQuorumDevice_IfItRanBefore(bool ran)
    {
        Run("stop-pacemaker", ran ? "touch pacemaker corosync-qdevice" : "touch pacemaker");
        Run("stop-pacemaker", "rm -f corosync-qdevice");

        Run("start", "");

        Assert.Equal((true, ran), (File.Exists(_host.File("pacemaker")), File.Exists(_host.File("corosync-qdevice"))));
    }

    [Theory]
    [InlineData("echo '#fence_kdump_nodes n2' >etc/kdump.conf", "^kdump on n1 asks Pacemaker")]
    [InlineData("echo 'fence_kdump_nodes n2' >etc/kdump.conf", "^$")]
    [InlineData(@"printf 'PCMK_debug=no\n# A=1\nhttps_proxy=hush\n' >etc/sysconfig/pacemaker", "get https_proxy from")]
    public void Settings_ThatNeedPacemaker_AreWarnedOf(string setUp, string warning)
    {
        var host = new PacemakerHost("n1", Run("look", setUp).Split('\n'));

        var findings = Differences.OfHosts([host], """<primitive class="stonith" type="fence_kdump"/>""");

        Assert.Matches(warning, string.Concat(findings.Select(finding => finding.Message)));
    }

    private string Run(string verb, string before)
    {
        _host.Script("systemctl", """
            #!/bin/sh
            case $1 in
            is-active) [ -e $2 ] && echo active || echo inactive ;;
            start) shift; touch "$@" ;;
            stop) rm -f $2 ;;
            --quiet) exit 1 ;;
            esac
            """);
        var script = File.ReadAllText(Path.Combine(Repository.Root, "src/Cli/Mkctl/Migration/pacemaker.sh"));
        script = Regex.Replace(script, "/(etc|run)/", _host.Path + "$0")
            .Replace("PATH=", $"PATH={_host.Path}:", StringComparison.Ordinal);
        return Subprocess.Run("sh", "-ec", $"cd {_host.Path}\n{Tools}\n{before}\n{script}", "sh", "-", verb)
            .Succeeded();
    }
}
