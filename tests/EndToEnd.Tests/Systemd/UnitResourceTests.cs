using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>Units as resources, with what systemd and administrators do to them.</summary>
[Collection(nameof(TwoSystemdHosts))]
public sealed class UnitResourceTests(KeptCluster kept) : SharedClusterTest(kept, new UnitStack(), hosts: 2)
{
    [Fact]
    public async Task DaemonReexec_DuringMonitorsAndMoves_IsNoFailure()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();

        const string Reexecs = "while [ ! -e /srv/shared/enough ]; do systemctl daemon-reexec || true; sleep 0.5; done";
        var upgrades = Task.WhenAll(cluster.Hosts.Select(host => host.ShellAsync(Reexecs, Cancellation)));
        await first.ShellAsync(
            $"mkctl move site --wait; mkctl move site --to {first.Name} --wait; touch /srv/shared/enough",
            Cancellation);
        await upgrades;

        Assert.Equal(first, await cluster.Stack.ServingAsync());
        await cluster.AssertUnhurtAsync(first);
    }

    [Fact]
    public async Task Crash_OfAUnitThatWasEditedToRestartAlways_IsRecoveredByTheCluster()
    {
        await using var cluster = await TestCluster.StartAsync(
            new UnitStack(Edit("counter.service", "[Service]\nRestart=always")));
        var first = await cluster.Stack.ServingAsync();
        // After the monitor that follows a start, only systemd's signal can tell of it.
        await first.ShellAsync("""
            mkctl set cluster monitorInterval=1h
            mkctl restart counter
            until journalctl --unit microkernel-driver-ocf | grep ' of counter (' | tail -n 1 | grep -q ' Monitor of '; do sleep 0.1; done
            """, Cancellation);

        await first.ShellAsync("systemctl kill --signal=KILL counter", Cancellation);

        await cluster.WaitForAsync(
            first.Name,
            status =>
                status.Resources.Any(one => one is { Name: "counter", Failures.Count: > 0, State: RunState.Started }),
            "the crash counted, and the unit started again");
        Assert.Matches(
            "(?m)^MonitorFailed: monitor of counter",
            await first.ShellAsync("journalctl --unit microkerneld --priority warning --output cat", Cancellation));
        Assert.DoesNotContain(
            "Scheduled restart job", await first.ShellAsync("journalctl --unit counter", Cancellation),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unit_EnabledOnTheOtherNode_IsAProblemUntilItIsDisabled()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        var other = cluster.Beside(first);

        await other.ShellAsync("systemctl enable counter", Cancellation);

        var reported = await cluster.WaitForAsync(first.Name, status => status.Problems.Any(IsAtBoot), "a problem");
        var problem = Assert.Single(reported.Problems, IsAtBoot);
        Assert.Equal($"On {other.Name}: systemctl disable counter.service", problem.Remedy);
        await other.ShellAsync("systemctl disable counter", Cancellation);
        await cluster.WaitForAsync(first.Name, status => !status.Problems.Any(IsAtBoot), "the problem gone");

        static bool IsAtBoot(Problem problem) => problem.Code == "MK-STARTS-AT-BOOT";
    }

    [Fact]
    public async Task UnitAndMount_ThatTheOtherHostStartsAtBoot_RunOnlyWhereTheClusterSays()
    {
        // The agent Filesystem insists on tools that these hosts lack, and that a tmpfs does not need.
        await using var cluster = await TestCluster.StartAsync(new UnitStack(
            "for tool in modprobe fuser; do ln -s /bin/true /usr/local/sbin/$tool; done\n"
            + Edit("counter.service", "[Service]\nExecStartPre=+touch /run/counted")));
        var first = await cluster.Stack.ServingAsync();
        var other = cluster.Beside(first);
        await first.ShellAsync(
            "mkctl create resource data Filesystem device=tmpfs fstype=tmpfs directory=/mnt --group site --wait",
            Cancellation);
        await other.ShellAsync("""
            until [ -e /etc/microkernel/guarded-units/mnt.mount ]; do sleep 0.1; done
            systemctl enable counter
            echo 'tmpfs /mnt tmpfs defaults' >>/etc/fstab
            """, Cancellation);
        await other.ShellAsync($"""
            until [ -e /etc/microkernel/guarded-units/pacemaker.service ]; do sleep 0.1; done
            mkctl maintenance on {other.Name}
            while [ -e /etc/microkernel/guarded-units/pacemaker.service ]; do sleep 0.1; done
            """, Cancellation);

        await other.RebootAsync(Cancellation);
        await first.ShellAsync($"until mkctl maintenance off {other.Name}; do sleep 1; done", Cancellation);
        await cluster.WaitUntilWholeAsync();

        Assert.Equal("", await other.ShellAsync("ls /run/counted 2>&- || :; findmnt /mnt || :", Cancellation));
        await first.ShellAsync("mkctl move site --wait", Cancellation);
        Assert.Equal(other, await cluster.Stack.ServingAsync(other: first));
    }

    [Fact]
    public async Task Unit_WhileTheDriverIsSwitchedOff_StartsOnlyAfterTheCommandThatTheRefusalNames()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack("""
            printf '[Service]\nExecStart=sleep infinity\n' >/etc/systemd/system/shop.service
            """));
        var first = await cluster.Stack.ServingAsync();
        await first.ShellAsync("mkctl create resource shop systemd:shop --group site --wait", Cancellation);

        var states = await cluster.Beside(first).ShellAsync("""
            until [ -e /etc/microkernel/guarded-units/shop.service ]; do sleep 0.1; done
            systemctl stop microkernel-driver-ocf
            systemctl start shop; systemctl is-active shop || :
            $(sed 's/.*first run: //' /run/microkernel/ocf/starts/refused/shop.service) >/dev/null
            systemctl start shop; systemctl is-active shop
            """, Cancellation);

        Assert.Equal("inactive\nactive", states);
    }

    [Fact]
    public async Task Reboot_WhenTheDriverCrashesDuringTheDrain_FencesNobody()
    {
        const string Crash = "[Service]\nExecStop=-sh -c 'mkdir /run/crashed && "
            + "systemctl kill --kill-whom=main --signal=KILL microkernel-driver-ocf'";
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var first = await cluster.Stack.ServingAsync();
        await first.ShellAsync(Edit("counter.service", Crash, folder: "/run"), Cancellation);

        await first.RebootAsync(Cancellation);

        var next = await cluster.Stack.ServingAsync(other: first);
        Assert.Equal([SystemdHost.Reboot], first.BootEnds);
        Assert.DoesNotContain(await cluster.EventsAsync(next.Name), happened => happened.Code == "FencingStarted");
    }

    [Fact]
    public async Task Target_WhosePartStopsSlowly_StartsElsewhereOnlyAfterThat()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack(unit: "shop.target", prepare: $"""
            printf '[Unit]\nWants=counter.service\n' >/etc/systemd/system/shop.target
            {Edit("counter.service", "[Unit]\nPartOf=shop.target\n[Service]\nExecStop=sleep 5")}
            """));
        var first = await cluster.Stack.ServingAsync();

        await first.ShellAsync("mkctl move site --wait", Cancellation);
        await (await cluster.Stack.ServingAsync(other: first)).RebootAsync(Cancellation);

        Assert.Equal(first, await cluster.Stack.ServingAsync());
        await cluster.AssertUnhurtAsync(first);
    }

    [Fact]
    public async Task Move_OfAUnitThatNeeds25SecondsToStop_WaitsAsLongAsTheUnitSays()
    {
        await using var cluster = await TestCluster.StartAsync(
            new UnitStack(Edit("counter.service", "[Service]\nExecStop=sleep 25")));
        var first = await cluster.Stack.ServingAsync();

        await first.ShellAsync("mkctl move site --wait", Cancellation);

        await cluster.AssertRunsOnlyOnAsync(await cluster.Stack.ServingAsync(other: first));
        await cluster.AssertUnhurtAsync(first);
    }

    [Fact]
    public async Task Reboot_WhatAgentsSayTheyNeed_StopsAfterTheResources()
    {
        var cluster = await TakeClusterAsync();
        var first = await cluster.Stack.ServingAsync();
        const string Look =
            "[Service]\nExecStopPost=-sh -c 'systemctl is-active needed libpod-1.scope >/srv/shared/seen'";
        await first.ShellAsync(Edit("counter.service", Look, folder: "/run"), Cancellation);
        // As VirtualDomain does for libvirtd, and podman for a container.
        await first.ShellAsync("""
            systemd-run --unit needed sleep infinity
            systemd-run --property DefaultDependencies=no systemd-run --scope --unit libpod-1 sleep infinity
            until systemctl is-active libpod-1.scope; do sleep 0.1; done
            OCF_ROOT=/usr/lib/ocf; set +e; . $OCF_ROOT/lib/heartbeat/ocf-shellfuncs
            systemd_drop_in 99-test After needed.service
            """, Cancellation);

        await first.RebootAsync(Cancellation);

        var next = await cluster.Stack.ServingAsync(other: first);
        Assert.Equal("active\nactive", await next.ShellAsync("cat /srv/shared/seen", Cancellation));
        Assert.Equal(SystemdHost.Reboot, first.BootEnds[^1]);
        await cluster.AssertUnhurtAsync(next);
    }

    [Fact]
    public async Task Reboot_WithDaemonsThatResourcesNeed_KeepsThoseThatAreNoResources()
    {
        const string Look = "while systemctl -q is-active part helper; do sleep 0.1; done; "
            + "systemctl is-active engine front old store mnt.mount >/srv/shared/seen";
        var prepare = $"""
            for unit in engine front old part helper store hanging; do
                printf '[Service]\nExecStart=sleep infinity\n' >/etc/systemd/system/$unit.service
            done
            printf '#!/bin/sh\n. /lib/lsb/init-functions\n' | install /dev/stdin /etc/init.d/old
            {Edit("front.service", "[Unit]\nRequires=engine.service\nAfter=engine.service")}
            {Edit("store.service", "[Unit]\nAfter=engine.service microkernel-node.service multi-user.target")}
            {Edit("old.service", "[Unit]\nWants=part.service helper.service")}
            {Edit("part.service", "[Unit]\nPartOf=old.service\nBefore=old.service")}
            {Edit("helper.service", "[Unit]\nStopWhenUnneeded=yes")}
            {Edit("hanging.service", "[Service]\nType=oneshot")}
            {Edit("counter.service", $"[Service]\nExecStopPost=-sh -c '{Look}'")}
            """;
        await using var cluster = await TestCluster.StartAsync(new UnitStack(prepare));
        await cluster.Admin.ShellAsync("""
            mkctl create resource engine systemd:engine --group site --wait
            mkctl create resource old lsb:old --group site --wait
            """);
        var first = await cluster.Stack.ServingAsync();
        await first.ShellAsync("""
            systemctl start --no-block hanging
            systemctl restart microkernel-node
            systemctl start front store
            systemd-mount --type tmpfs --options nofail tmpfs /mnt
            """, Cancellation);

        await first.RebootAsync(Cancellation);

        var next = await cluster.Stack.ServingAsync(other: first);
        Assert.Equal(
            "inactive\ninactive\ninactive\nactive\nactive",
            await next.ShellAsync("cat /srv/shared/seen", Cancellation));
        await cluster.AssertUnhurtAsync(next);
    }

    [Fact]
    public async Task Timer_ThatIsDueAtBoot_StartsNoSecondCopy()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack($"""
            cd /etc/systemd/system
            printf '[Unit]\nRequires=counter.service\nAfter=counter.service\n' >dump.service
            printf '[Service]\nExecStart=touch /run/dumped\n' >>dump.service
            printf '[Timer]\nOnBootSec=1ms\nAccuracySec=1ms\n[Install]\nWantedBy=timers.target\n' >dump.timer
            systemctl enable dump.timer
            {Edit("counter.service", "[Service]\nExecStartPre=+touch /run/counted")}
            """));
        var first = await cluster.Stack.ServingAsync();

        await first.RebootAsync(Cancellation);

        await cluster.WaitUntilWholeAsync();
        Assert.Equal("/run/dumped", await first.ShellAsync(
            "until [ -e /run/dumped ]; do sleep 0.1; done; ls /run/dumped /run/counted 2>&- || :",
            Cancellation));
    }

    [Fact]
    public async Task Unit_WithATypo_FailsOnEachNodeAndFencesNobody()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack("""
            printf '[Service]\nExecStrat=sleep infinity\n' >/etc/systemd/system/typo.service
            """));
        var first = await cluster.Stack.ServingAsync();

        await cluster.Admin.ShellAsync("mkctl create resource typo systemd:typo");

        await cluster.WaitForAsync(
            first.Name,
            status => status.Transition is null
                && status.Resources.Any(one => one is { Name: "typo", Failures.Count: 2 }),
            "a failure on each node");
        Assert.DoesNotContain(await cluster.EventsAsync(first.Name), happened => happened.Code == "FencingStarted");
        Assert.All(cluster.Hosts, host => Assert.Empty(host.BootEnds));
        Assert.Equal(first, await cluster.Stack.ServingAsync());
    }

    /// <summary>Returns commands that do what `systemctl edit` does.</summary>
    private static string Edit(string unit, string text, string folder = "/etc") => $"""
        mkdir -p {folder}/systemd/system/{unit}.d
        cat >{folder}/systemd/system/{unit}.d/override.conf <<'END'
        {text}
        END
        systemctl daemon-reload
        """;
}
