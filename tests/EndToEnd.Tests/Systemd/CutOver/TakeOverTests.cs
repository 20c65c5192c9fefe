using Microkernel.EndToEnd.Systemd;
using static Microkernel.EndToEnd.Tests.Systemd.CutOver.PacemakerSite;

namespace Microkernel.EndToEnd.Tests.Systemd.CutOver;

/// <summary><c>mkctl migrate</c> as docs/migrating/cut-over.md has it.</summary>
public sealed class TakeOverTests : LabTest
{
    [Fact]
    public Task Pacemaker2_ThereAndBackAndThere_StopsNothingAndThenSurvivesAPowerCut() =>
        ThereAndBackAndThereAsync("bookworm", "Pacemaker 2.1.");

    [Fact]
    public Task Pacemaker3_ThereAndBackAndThere_StopsNothingAndThenSurvivesAPowerCut() =>
        ThereAndBackAndThereAsync("trixie", "Pacemaker 3.0.");

    private static async Task WarnsOfPacemakerAsync(PacemakerSite site, params SystemdHost[] hosts)
    {
        const string Warning = "Pacemaker also runs";
        await site.Cluster.WaitForAsync(
            site.Primary.Name,
            status => status.Problems.Where(problem => problem.Message.Contains(Warning, StringComparison.Ordinal))
                .Select(problem => problem.About.Name).ToHashSet().SetEquals(hosts.Select(host => host.Name)),
            $"a warning of Pacemaker for {hosts.Length} hosts");
        var doctor = await site.TypeAsync("mkctl doctor");
        Assert.Equal(hosts.Contains(site.Primary), doctor.Output.Contains(Warning, StringComparison.Ordinal));
    }

    /// <summary>Pacemaker was left in maintenance, so it does nothing meanwhile.</summary>
    private static async Task PacemakerStartedByHandIsNoticedAsync(PacemakerSite site)
    {
        var states = await site.Standby.ShellAsync("""
            until [ -e /etc/microkernel/guarded-units/pacemaker.service ]; do sleep 0.1; done
            mv /etc/microkernel/pacemaker-off /root
            systemctl start pacemaker; systemctl is-active pacemaker || :
            rm /etc/microkernel/guarded-units/pacemaker.service
            systemctl start pacemaker; systemctl is-active pacemaker
            """, Cancellation);
        Assert.Equal("inactive\nactive", states);
        await WarnsOfPacemakerAsync(site, site.Standby);
        await site.TypeAsync("mkctl status");
        await site.Standby.ShellAsync(
            "systemctl stop pacemaker corosync; mv /root/pacemaker-off /etc/microkernel", Cancellation);
        await WarnsOfPacemakerAsync(site);
    }

    private static async Task ThereAndBackAndThereAsync(string suite, string version)
    {
        await using var site = await StartAsync(suite);
        Assert.StartsWith(version, (await site.TypeAsync("pacemakerd --version")).Output, StringComparison.Ordinal);
        await WarnsOfPacemakerAsync(site, site.Primary, site.Standby);
        var (since, processes) = (await site.ServedByAsync(site.Primary), await site.ProcessesAsync());

        await site.MigrateAsync("check");
        await site.MigrateAsync("shadow");
        await WarnsOfPacemakerAsync(site);
        await site.MigrateAsync("take-over --dry-run");
        Assert.Equal(Pacemaker, await site.ManagerAsync());

        await site.MigrateAsync("take-over --yes");
        Assert.Equal(Ours, await site.ManagerAsync());
        Assert.NotEqual(0, (await site.TypeAsync("systemctl start pacemaker")).ExitCode);

        await site.MigrateAsync("roll-back --yes");
        Assert.Equal(Pacemaker, await site.ManagerAsync());
        Assert.Equal(
            "enabled\nenabled", await site.Standby.ShellAsync("systemctl is-enabled pacemaker corosync", Cancellation));
        await site.WaitForReplicaAsync();

        await site.MigrateAsync("take-over --yes");
        Assert.Equal(processes, await site.ProcessesAsync());
        await site.AssertNoFailedRequestAsync(since);
        await PacemakerStartedByHandIsNoticedAsync(site);

        await site.Cluster.WaitForAsync(
            site.Primary.Name, status => status.Drill?.Verdict == V1.DrillVerdict.Survives, "a good drill");
        await site.TypeAsync("mkctl status");
        await site.Primary.KillAsync(Cancellation);
        await site.ServedByAsync(site.Standby);
        Assert.Distinct(site.Numbers);
        await site.Primary.TurnOnAsync(Cancellation);
        await site.AssertPacemakerIsOffAsync();
    }
}
