using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Monitoring;

/// <summary>
/// Every panel of the overview, held against what was done to the hosts. -1 is what the panels show as "unknown".
/// </summary>
public sealed class OverviewTruthTests : ClusterTest
{
    private const int Extra = 150, Disabled = 10, Pinned = 20;

    private static readonly string[] Labels = ["node", "resource", "code", "alertname", "outcome"];
    private static readonly List<Panel> Panels = [.. Panel.Read("overview")];

    [Fact]
    public async Task Panels_ThroughAFailoverALostMajorityAndABlackout_ShowWhatIsSoOrThatItIsUnknown()
    {
        await using var running = await StartClusterAsync();
        var (lab, active, passive) = (running.Lab, running.Active, running.Passive);
        var started = await DeclareAsync(running);
        using var prometheus = await PrometheusServer.StartAsync(running, secondsBetween: 2);
        await ShowsAsync(prometheus, "a sound cluster", new()
        {
            ["Health"] = "0",
            ["Quorum"] = "1",
            ["Leader"] = "vapp.=1",
            ["Nodes online"] = "3",
            ["Nodes not online"] = "0",
            ["Resources down"] = "0",
            ["Critical problems"] = "0",
            ["Problems"] = "none=0",
            ["Alerts"] = "none=0",
            ["Nodes"] = "vapp1=1 vapp2=1 witness=1",
            ["Resources"] = @"\(all\)=1",
            ["Where resources run"] = string.Join(' ', await CountOnHostsAsync(running, started, "vapp1", "vapp2")),
            ["Operations"] = @"(\w+=[\d.e-]+ ?)+",
        });

        await lab[active].KillAsync(Cancellation);
        await running.WaitForAsync(
            s => s.Resources.Count(r => r.State == RunState.Started) == started - Pinned, "all that can run elsewhere");
        await ShowsAsync(prometheus, "a failover", new()
        {
            ["Health"] = "2",
            ["Quorum"] = "1",
            ["Leader"] = $"{passive}=1",
            ["Nodes online"] = "2",
            ["Nodes not online"] = "1",
            ["Resources down"] = $"{Pinned}",
            ["Critical problems"] = $"{Pinned}",
            ["Problems"] = $"MK-NODE-OFFLINE=1 MK-RESOURCE-DOWN={Pinned}",
            ["Alerts"] = $"(.* )?MicrokernelNodeOffline=1 MicrokernelResourceDown={Pinned} MicrokernelScrapeFailed=1.*",
            ["Nodes"] = $"vapp1={(active == "vapp1" ? 0 : 1)} vapp2={(active == "vapp2" ? 0 : 1)} witness=1",
            ["Resources"] = @"\(all\)=0( pinned\d+=0){15}",
            ["Where resources run"] = (await CountOnHostsAsync(running, started - Pinned, passive))[0],
            ["Operations"] = @"(\w+=[\d.e-]+ ?)+",
        });

        await lab[passive].KillAsync(Cancellation);
        var unknown = new Dictionary<string, string>
        {
            ["Health"] = "2",
            ["Quorum"] = "0",
            ["Leader"] = "none=0",
            ["Nodes online"] = "-1",
            ["Nodes not online"] = "-1",
            ["Resources down"] = "-1",
            ["Critical problems"] = "1",
            ["Problems"] = "MK-QUORUM-LOST=1",
            ["Alerts"] = "(.* )?MicrokernelNoLeader=1 MicrokernelQuorumLost=1 MicrokernelScrapeFailed=2.*",
            ["Nodes"] = "vapp1=-1 vapp2=-1 witness=-1",
            ["Resources"] = @"\(all\)=-1( pinned\d+=-1){15}",
            ["Where resources run"] = "",
            ["Operations"] = @"(\w+=0 ?)*",
        };
        await ShowsAsync(prometheus, "a lost majority", unknown);

        await lab[Scenario.Observer].KillAsync(Cancellation);
        await ShowsAsync(prometheus, "a blackout", new(unknown)
        {
            ["Health"] = "-1",
            ["Quorum"] = "-1",
            ["Leader"] = "unknown=-1",
            ["Critical problems"] = "-1",
            ["Problems"] = "unknown: no node reports=-1",
            ["Alerts"] = "MicrokernelClusterSilent=1 .*MicrokernelScrapeFailed=3.*",
            ["Operations"] = "",
        });
        foreach (var panel in ((string[])["node", "store", "rings-and-fencing", "storage", "virtual-machines"])
            .SelectMany(Panel.Read))
        {
            if (panel is { Type: "stat" or "state-timeline" or "table", Title: not "Up" })
            {
                Assert.True(
                    await prometheus.ReadAsync(panel.Query) is [] or ["-1"], $"{panel} has a value in a blackout");
            }
        }
    }

    /// <summary>
    /// Declares many resources, some disabled and some that only the active host may run; returns how many run in all.
    /// </summary>
    private static async Task<int> DeclareAsync(TestCluster<WebStack> running)
    {
        var service = (await running.StatusAsync(Scenario.Observer)).Resources.Count;
        var manifests = Enumerable.Range(0, Extra).Select(number => number < Pinned
            ? $"{Resource($"pinned{number}", "Started")}\n---\nkind: Location\nmetadata: {{ name: pin{number} }}\n"
                + $"spec: {{ resource: pinned{number}, node: {running.Passive}, score: -INFINITY }}"
            : Resource($"free{number}", number < Pinned + Disabled ? "Stopped" : "Started"));
        await running.Observer.ApplyAsync(string.Join("\n---\n", manifests));
        var started = service + Extra - Disabled;
        await running.WaitForAsync(
            s => s.Transition is null && s.Resources.Count(r => r.State == RunState.Started) == started, "all started");
        return started;

        static string Resource(string name, string role) => $$"""
            kind: Resource
            metadata: { name: {{name}} }
            spec:
              agent: ocf:heartbeat:Dummy
              targetRole: {{role}}
              parameters: { state: /run/{{name}}.dummy }
              operations: [{ operation: monitor, interval: 1h }]
            """;
    }

    /// <summary>What hosts run, by the agents' files on them; the service is where its web server is.</summary>
    private static async Task<List<string>> CountOnHostsAsync(
        TestCluster<WebStack> running, int all, params string[] nodes)
    {
        var found = new List<(string Node, int Files, bool Serves)>();
        foreach (var node in nodes)
        {
            var files = (await running.Lab[node].ExecuteAsync(["ls", "/run"])).Output.Split('\n');
            found.Add((node, files.Count(file => file.EndsWith(
                ".dummy", StringComparison.Ordinal)), files.Contains("httpd.pid")));
        }
        return found.ConvertAll(
            host => $"{host.Node}={host.Files + (host.Serves ? all - found.Sum(one => one.Files) : 0)}");
    }

    /// <summary>Waits until each panel's series, joined by blanks, match its pattern.</summary>
    private static async Task ShowsAsync(
        PrometheusServer prometheus, string situation, Dictionary<string, string> patterns)
    {
        foreach (var panel in Panels.GroupBy(query => query.Title))
        {
            var shown = "";
            await Eventually.TrueAsync(
                async () =>
                {
                    var series = new List<string>();
                    foreach (var query in panel)
                    {
                        series.AddRange(await prometheus.ReadAsync(query.Query, Labels) ?? ["no answer"]);
                    }

                    return System.Text.RegularExpressions.Regex.IsMatch(
                        shown = string.Join(' ', series), $"^{patterns[panel.Key]}$");
                },
                () => $"'{panel.Key}' to show {patterns[panel.Key]} in {situation}; it shows {shown}");
        }
    }
}
