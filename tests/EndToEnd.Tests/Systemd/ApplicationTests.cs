using System.Diagnostics;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>An application with a check, a proxy after it, and a job, as in docs/operator-guide/services.md.</summary>
public sealed class ApplicationTests : LabTest
{
    /// <summary>It answers with the status that its release names, or with 500 while a file in /run exists.</summary>
    private const string Shop = """
        cat >/root/shop.yaml <<'END'
        kind: File
        metadata: { name: shop-unit }
        spec:
          path: /etc/systemd/system/shop.service
          text: |
            [Service]
            ExecStart=/usr/bin/python3 /srv/shop.py
            ExecReload=/bin/touch /run/shop-reloaded
        ---
        kind: File
        metadata: { name: shop-code }
        spec:
          path: /srv/shop.py
          text: |
            import http.server, os
            release = int(open("/etc/shop-release").read())
            assert not os.path.exists("/run/no-database")
            class Shop(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    self.send_response(500 if os.path.exists("/run/shop-broken") else release)
                    self.end_headers()
            http.server.HTTPServer(("127.0.0.1", 8000), Shop).serve_forever()
        ---
        kind: File
        metadata: { name: release }
        spec: { path: /etc/shop-release, text: "200" }
        ---
        kind: File
        metadata: { name: proxy-unit }
        spec: { path: /etc/systemd/system/proxy.service, text: "[Service]\nExecStart=/bin/sleep infinity\n" }
        ---
        kind: Resource
        metadata: { name: app }
        spec:
          agent: systemd:shop
          files: [shop-unit, shop-code, release]
          check: { url: "http://127.0.0.1:8000/", startTimeout: 15s }
        ---
        { kind: Resource, metadata: { name: proxy }, spec: { agent: "systemd:proxy", files: [proxy-unit] } }
        ---
        { kind: Group, metadata: { name: shop }, spec: { members: [app, proxy] } }
        END
        mkctl apply -f /root/shop.yaml --wait
        """;

    [Fact]
    public async Task Application_ThroughGoodAndBadReleases_IsGreenOnlyWhileItWorks()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var host = await DeclareAsync(cluster);
        var proxy = await ProcessOfAsync(host, "proxy");

        await ReloadAndRestartAloneAsync(host);
        await DeployOneThatAnswers500Async(host);
        await BreakWhileItRunsAsync(cluster, host);
        Assert.Equal(proxy, await ProcessOfAsync(host, "proxy"));
        await DeployOneThatCrashesAsync(host);

        Assert.Empty(cluster.Hosts.SelectMany(one => one.BootEnds));
    }

    [Fact]
    public async Task Application_ThatCrashesWithoutAServerOutside_StaysOnItsHostAndReturnsWithThatServer()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var host = await DeclareAsync(cluster);

        await host.ShellAsync(
            """
            touch /run/shop-broken /run/no-database
            until [ "$(journalctl -u shop | grep -c AssertionError)" -ge 7 ]; do sleep 1; done
            rm /run/shop-broken /run/no-database
            """,
            Cancellation);

        await cluster.WaitForAsync(
            host.Name,
            status => status.Resources.Any(one => one is { Name: "app", Verdict.Availability: Availability.Available }),
            "its return");
        Assert.Equal("0", await ProcessOfAsync(cluster.Beside(host), "shop"));
        Assert.NotEqual("0", await ProcessOfAsync(host, "proxy"));
    }

    [Fact]
    public async Task Job_CutOffByAPowerCut_IsReportedAndItsNextDateRunsOnTheOtherHost()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var first = await DeclareAsync(cluster);
        var second = cluster.Beside(first);
        await first.ShellAsync("""
            touch /run/slow
            mkctl create resource invoices schedule:job calendar=minutely --group shop --wait \
                command='echo "$(hostname) $(date +%s)" >>/srv/shared/runs; [ ! -e /run/slow ] || sleep infinity'
            until [ -s /srv/shared/runs ]; do sleep 0.2; done
            """, Cancellation);

        await first.KillAsync(Cancellation);

        await cluster.WaitForAsync(
            second.Name, status => status.Problems.Any(one => one.Headline == "invoices was cut off"), "the report");
        await cluster.WaitForAsync(
            second.Name,
            status => status.Resources.SelectMany(one => one.Instances)
                .Any(one => one.Detail.Contains($"on {second.Name} succeeded", StringComparison.Ordinal)),
            "the next run");
        var runs = (await second.ShellAsync("cat /srv/shared/runs", Cancellation)).Trim().Split('\n');
        Assert.Equal([first.Name, second.Name], runs.Take(2).Select(run => run.Split(' ')[0]));
        Assert.Distinct(runs.Select(run => long.Parse(run.Split(' ')[1], null) / 60));
        Assert.Contains(
            $"{first.Name} lost power", await second.ShellAsync("mkctl incidents", Cancellation),
            StringComparison.Ordinal);
        Assert.Matches(
            $"shop .* unplanned .*{first.Name} was lost",
            await second.ShellAsync("mkctl availability shop", Cancellation));
    }

    [Fact]
    public async Task Job_ThatIgnoresItsStop_IsKilledAndCostsNoHost()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var host = await cluster.Stack.ServingAsync();

        await host.ShellAsync(
            $"""
            mkctl create resource backup schedule:job calendar=yearly --group site --wait \
                command='trap "" TERM; touch /run/begun; sleep infinity'
            mkctl agent run backup run --yes; until [ -e /run/begun ]; do sleep 0.2; done
            mkctl standby {host.Name} --wait
            """,
            Cancellation);

        await cluster.Stack.ServingAsync(other: host);
        Assert.Empty(host.BootEnds);
    }

    [Fact]
    public async Task Export_AppliedToFreshHosts_BringsTheApplicationBack()
    {
        string export;
        await using (var old = await TestCluster.StartAsync(new UnitStack()))
        {
            export = await (await DeclareAsync(old)).ShellAsync("mkctl get all --export", Cancellation);
        }

        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        await cluster.Hosts[0].ShellAsync($"mkctl apply --wait -f - <<'EXPORT'\n{export}\nEXPORT", Cancellation);

        Assert.DoesNotMatch("generation:|revision:|created:", export);
        await cluster.WaitForAsync(
            cluster.Hosts[0].Name,
            status => status.Resources.Any(one => one is { Name: "app", Verdict.Availability: Availability.Available }),
            "the application");
    }

    private static async Task<SystemdHost> DeclareAsync(TestCluster<ServiceStack> cluster)
    {
        var host = await cluster.Stack.ServingAsync();
        await host.ShellAsync($"{Shop}\nmkctl move shop {host.Name} --wait", Cancellation);
        return host;
    }

    private static async Task ReloadAndRestartAloneAsync(SystemdHost host)
    {
        var app = await ProcessOfAsync(host, "shop");
        Assert.Matches("restart pending", await DeployAsync(host, "201", "mkctl status || :"));

        var status = await host.ShellAsync("mkctl reload app; ls /run/shop-reloaded; mkctl status || :", Cancellation);
        Assert.DoesNotContain("restart pending", status, StringComparison.Ordinal);
        Assert.Equal(app, await ProcessOfAsync(host, "shop"));

        await host.ShellAsync("mkctl set file/release spec.onChange=Restart --wait", Cancellation);
        await DeployAsync(host, "202", ":");
        Assert.NotEqual(app, await ProcessOfAsync(host, "shop"));
    }

    private static async Task DeployOneThatAnswers500Async(SystemdHost host)
    {
        Assert.Matches("(?s)status 500.*exit [1-9]", await DeployAsync(host, "500", ":"));
        Assert.Matches(
            "(?s)MK-RESOURCE-DOWN app: acknowledged.*CRITICAL MK-RESOURCE-DOWN +Resource/app \\(acknowledged\\)",
            await host.ShellAsync("mkctl acknowledge shop; mkctl status || :", Cancellation));
        Assert.Equal(
            "202", await host.ShellAsync("mkctl rollback shop --wait >&2; cat /etc/shop-release", Cancellation));
    }

    private static async Task BreakWhileItRunsAsync(TestCluster<ServiceStack> cluster, SystemdHost host)
    {
        var app = await ProcessOfAsync(host, "shop");
        await host.ShellAsync("touch /run/shop-broken", Cancellation);
        var broken = Stopwatch.StartNew();
        await cluster.WaitForAsync(host.Name, status => VerdictOf(status) == Availability.Down, "the application down");
        await Eventually.TrueAsync(
            async () => await ProcessOfAsync(host, "shop") is not "0" and var now && now != app, "its restart");

        await host.ShellAsync("rm /run/shop-broken", Cancellation);

        TestContext.Current.TestOutputHelper?.WriteLine($"It was broken for {broken.Elapsed.TotalSeconds:F1} s.");
        await cluster.WaitForAsync(host.Name, status => VerdictOf(status) == Availability.Available, "its return");
        var report = await host.ShellAsync("mkctl availability shop", Cancellation);
        TestContext.Current.TestOutputHelper?.WriteLine(report);
        Assert.Matches("unplanned .*the check of app fails", report);

        static Availability VerdictOf(GetStatusResponse status) =>
            status.Resources.Single(one => one.Name == "app").Verdict.Availability;
    }

    private static async Task DeployOneThatCrashesAsync(SystemdHost host) => Assert.Matches(
        "(?s)exit [1-9].*shop.service exited with status 1.*ValueError",
        await DeployAsync(host, "garbage", "mkctl status || :; mkctl logs app"));

    private static Task<string> DeployAsync(SystemdHost host, string release, string then) => host.ShellAsync(
        $"""
        exec 2>&1
        code=0; echo {release} | mkctl create file release --from - --replace --wait || code=$?
        echo "exit $code"
        {then}
        """, Cancellation);

    private static async Task<string> ProcessOfAsync(SystemdHost host, string unit) =>
        (await host.ShellAsync($"systemctl show --value --property MainPID {unit}", Cancellation)).Trim();
}
