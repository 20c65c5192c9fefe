using System.Text.Json;
using Microkernel.EndToEnd.Systemd;
using static Microkernel.EndToEnd.Tests.Systemd.CutOver.PacemakerSite;

namespace Microkernel.EndToEnd.Tests.Systemd.CutOver;

/// <summary><c>mkctl migrate check</c> and <c>shadow</c>, and how they are undone.</summary>
public sealed class ShadowTests : LabTest
{
    private const int Refused = 4, Different = 13;

    [Fact]
    public async Task Shadow_BesidePacemaker_ListsDifferencesAndTouchesNothing()
    {
        await using var site = await StartAsync();
        var (since, processes) = (await site.ServedByAsync(site.Primary), await site.ProcessesAsync());

        Assert.Empty(FindingsOf(await site.MigrateAsync("check -o json")));
        Assert.Empty((await site.TypeAsync("mkctl get resources -o name")).Output);
        Assert.Empty(FindingsOf(await site.MigrateAsync("shadow -o json")));
        await WhatWouldChangeIsRefusedAsync(site);
        await HostsThatNeedAChangeAreNamedAsync(site);
        await site.AssertNoFailedRequestAsync(since);
        var calls = AgentCalls(site.Primary);
        await OnlyPacemakerFencesAsync(site);
        Assert.NotEmpty(calls);
        Assert.Equal(calls, AgentCalls(site.Primary));
        await Task.WhenAll(
            site.Cluster.Hosts.Select(host => host.ShellAsync("systemctl disable --now microkerneld", Cancellation)));

        await site.ServedByAsync(site.Primary);
        var primary = site.Cluster.Hosts.ToList().IndexOf(site.Primary);
        Assert.Equal(processes[primary], (await site.ProcessesAsync())[primary]);
    }

    private static async Task HostsThatNeedAChangeAreNamedAsync(PacemakerSite site)
    {
        await site.Standby.ShellAsync("""
            mkdir /etc/drbd.d; echo 'handlers { fence-peer "/usr/lib/drbd/crm-fence-peer.9.sh"; }' >/etc/drbd.d/r0.res
            cp /bin/sleep /root/dlm_controld; systemd-run --unit dlm /root/dlm_controld infinity
            """, Cancellation);
        Assert.Equal(
            [
                $"on {site.Standby.Name} DRBD's handler fence-peer works only with Pacemaker",
                $"on {site.Standby.Name} the lock manager is in use, and cannot outlast corosync",
            ],
            FindingsOf((await site.TypeAsync("mkctl migrate check -o json")).Output));

        await site.Standby.ShellAsync(
            "rm -r /etc/drbd.d; systemctl stop dlm; systemd-run --unit sbd sleep infinity", Cancellation);
        Assert.Contains(
            "sbd runs", (await site.TypeAsync("mkctl migrate take-over --yes")).Error, StringComparison.Ordinal);
        await site.Standby.ShellAsync("systemctl stop sbd", Cancellation);
    }

    private static List<string> AgentCalls(SystemdHost host) =>
        [.. File.ReadLines(host.Console)
            .Where(line => line.Contains("(ocf:heartbeat:pgsql) ended", StringComparison.Ordinal))];

    private static List<string> FindingsOf(string json) =>
        [.. JsonElement.Parse(json).GetProperty("findings").EnumerateArray()
            .Select(finding => finding.GetProperty("message").GetString()!)];

    private static async Task OnlyPacemakerFencesAsync(PacemakerSite site)
    {
        await site.Standby.KillAsync(Cancellation);
        await site.Primary.ShellAsync(
            $"until stonith_admin --history {site.Standby.Name} | grep -q successful; do sleep 1; done", Cancellation);
        await site.Standby.TurnOnAsync(Cancellation);
        await site.WaitForReplicaAsync();
        await site.Cluster.WaitUntilWholeAsync();

        await site.Standby.RebootAsync(Cancellation);
        await site.Standby.TurnOnAsync(Cancellation);
        await site.WaitForReplicaAsync();
        await site.Cluster.WaitUntilWholeAsync();

        Assert.Equal([SystemdHost.PowerCut, SystemdHost.Reboot], site.Standby.BootEnds);
        Assert.Empty(site.Primary.BootEnds);
        Assert.DoesNotContain(
            await site.Cluster.EventsAsync(site.Primary.Name), happened => happened.Code == "FencingStarted");
    }

    private static async Task WhatWouldChangeIsRefusedAsync(PacemakerSite site)
    {
        Assert.Equal(Refused, (await site.TypeAsync("mkctl maintenance off")).ExitCode);

        var disabled = await site.TypeAsync("mkctl set counter spec.targetRole=Stopped; mkctl migrate take-over --yes");
        Assert.Equal(Different, disabled.ExitCode);
        Assert.Contains(
            $"Microkernel would stop counter on {site.Primary.Name}", disabled.Error, StringComparison.Ordinal);

        var changed = await site.TypeAsync(
            "crm_resource --resource counter --meta --set-parameter priority --parameter-value 7; mkctl migrate take-over --yes --accept-differences");
        Assert.Equal(Refused, changed.ExitCode);
        Assert.Contains("has changed since it was imported", changed.Error, StringComparison.Ordinal);

        await site.MigrateAsync("shadow");
        Assert.Equal(Pacemaker, await site.ManagerAsync());
    }
}
