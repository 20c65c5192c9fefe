using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Notifications;

/// <summary>What arrives at a real mail server while hosts die.</summary>
public sealed partial class NotificationTests : ClusterTest
{
    [Fact]
    public async Task OneOfTwo_LosesItsPower_OneMailTellsTheOutageThatTheClientSaw_AndOneThatItIsOver()
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        var cluster = await TestCluster.StartAsync(lab, new WebStack());
        var active = cluster.Active;
        var narrator = new Narrator(new TestOutput());
        var survivor = active == "vapp1" ? "vapp2" : "vapp1";
        var receivers = await Receivers.StartAsync(cluster);
        await cluster.Admin.ApplyAsync(
            $"kind: FencingLevel\nmetadata: {{ name: {active}-1 }}\nspec: {{ node: {active}, level: 1, devices: [{{ device: manual }}] }}");
        var agent = Path.Combine(lab.Directory, "shared", "agents", "fence_slow");
        await File.WriteAllTextAsync(agent, """
            #!/bin/sh
            input=$(cat)
            case $input in *action=off*) sleep 6 ;; esac
            echo "$input" | /run/lab/agents/fence_lab
            """, Cancellation);
        File.SetUnixFileMode(agent, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        (await cluster[survivor].MkctlAsync("set", "fencedevice/manual", "spec.agent=fence_slow")).EnsureSuccess();
        narrator.Show((await cluster[survivor].MkctlAsync("notify", "test")).EnsureSuccess().Output);
        Assert.Equal((2, 2), (receivers.Folder.Received("mail").Count, receivers.Folder.Received("webhook").Count));

        var cut = DateTimeOffset.UtcNow;
        await lab[active].KillAsync(Cancellation);
        await cluster.WaitForAsync(
            survivor, s => s.Nodes.Any(node => node.Name == active && node.Fencing), "the fencing under way", Patience);
        narrator.Show((await cluster.StatusAsync(survivor, "--no-color")).Output);
        await using (await StartClientAsync(lab))
        {
            var seen = (DateTimeOffset.UtcNow - cut).TotalSeconds;
            var text = await receivers.MailAsync(1);
            Assert.Matches(
                $"(?s)CRITICAL: {active} lost power.*Cause.*does not respond on any ring.*started on {survivor}.*Next.*joins by itself",
                text);
            narrator.Say($"The client had its first answer {seen:F1} s after the cut.");
            // The fencing alone waits for 6 s.
            Assert.InRange(
                double.Parse(Outage().Match(text).Groups[1].Value, CultureInfo.InvariantCulture), 6, seen + 1);
        }

        await lab[active].TurnOnAsync(Cancellation);
        Assert.StartsWith(
            $"[VMCluster] OVER: {active} lost power", await receivers.MailAsync(2), StringComparison.Ordinal);
        Assert.Equal(2, receivers.Subjects.Count);
        var script = await File.ReadAllTextAsync(Path.Combine(lab[survivor].Home, "alerts.txt"), Cancellation);
        narrator.Show(script);
        Assert.Matches(
            $"(?s)Fencing {active}.*Node '{active}' is now 'lost'.*'start'.*: ok.*Node '{active}' is now 'member'",
            script);
    }

    [Fact]
    public async Task Leader_DiesThenTheMajority_EachIsOneMailAndOneWhenItIsOver()
    {
        await using var running = await StartClusterAsync();
        var (cluster, lab) = (running, running.Lab);
        var receivers = await Receivers.StartAsync(cluster);
        await cluster.Admin.ApplyAsync("kind: Cluster\nmetadata: { name: cluster }\nspec: { quorumLossTimeout: 15s }");
        var leader = (await running.WaitForAsync(
            s => s.Leader is "vapp1" or "vapp2", "a leader that is no witness")).Leader;
        var other = leader == "vapp1" ? "vapp2" : "vapp1";

        // The node that has reported an incident dies, and another one reports its end.
        await lab.Links.CutAsync("vapp1", "vapp2", "hb1");
        Assert.Contains($"reported by {leader}", await receivers.MailAsync(1), StringComparison.Ordinal);
        await lab[leader].KillAsync(Cancellation);
        await lab.Links.HealAsync();
        await receivers.MailAsync(3);
        await lab[leader].TurnOnAsync(Cancellation);
        await receivers.MailAsync(4);
        Assert.Collection(
            receivers.Subjects.Order(StringComparer.Ordinal),
            Begins($"CRITICAL: {leader} lost power"), Begins($"OVER: {leader} does not hear"),
            Begins($"OVER: {leader} lost power"),
            Begins($"WARNING: {leader} does not hear"));

        await Task.WhenAll(lab[leader].KillAsync(Cancellation), lab[Scenario.Observer].KillAsync(Cancellation));
        Assert.Matches(
            $"(?s)CRITICAL: .* silent, and the quorum is lost.*Everything on {other} (stops in|stops now|has stopped)",
            await receivers.MailAsync(5));
        await cluster.WaitForAsync(
            other, s => s.QuorumLossOutlook == $"Everything on {other} has stopped.", "that it has", Patience);
        Assert.NotEqual(0, (await lab[other].ExecuteAsync(["pgrep", "lighttpd"], null, Cancellation)).ExitCode);
        var nagios = await cluster[other].MkctlAsync("status", "-o", "nagios");
        Assert.Equal(2, nagios.ExitCode);
        TestContext.Current.TestOutputHelper?.WriteLine(
            nagios.Output + (await cluster.StatusAsync(other, "--no-color")).Output);
        await Task.WhenAll(lab[leader].TurnOnAsync(Cancellation), lab[Scenario.Observer].TurnOnAsync(Cancellation));
        Assert.Matches(@"OVER: .*quorum is lost; \d resources back after", await receivers.MailAsync(6));

        // A host that was still booting when the quorum returned has been fenced.
        await lab[leader].TurnOnAsync(Cancellation);
        await cluster.WaitUntilFormedAsync(other, Patience);
        await BlackOutAsync([.. cluster.Nodes.Keys.Select(node => lab[node])]);
        Assert.Matches("CRITICAL.*(restarted|quorum is lost)", await receivers.MailAsync(7));
    }

    [Fact]
    public async Task Haproxy_FollowsThePromotedInstance_AndAReceiverThatIsDownIsAProblem()
    {
        await using var running = await StartClusterAsync();
        var (lab, mkctl) = (running.Lab, running.Observer);
        var receivers = await Receivers.StartAsync(running);
        (await mkctl.MkctlAsync("apply", "-f", Scenario.Sample("instances/promotable.yaml"))).EnsureSuccess();
        // Each node's page of metrics stands in for the database.
        await File.WriteAllTextAsync(Path.Combine(lab["client"].Home, "haproxy.cfg"), $"""
            defaults
                mode http
                timeout connect 10s
                timeout client 60s
                timeout server 60s
            listen db
                bind 127.0.0.1:8000
                option httpchk GET /promoted/db
                default-server check inter 500ms rise 1 fall 1
                server vapp1 10.1.4.1:{CoreConfiguration.MetricsPort}
                server vapp2 10.1.4.2:{CoreConfiguration.MetricsPort}

            """, Cancellation);
        await Receivers.RunAsync(
            lab["client"], "haproxy", "/usr/sbin/haproxy", "-db", "-n", "100", "-f", "/run/host/haproxy.cfg");

        var first = await PromotedAsync("");
        Assert.Equal($"200 {Scenario.Service} is active on {running.Active}", await GetAsync(
            running.Active, $"active/{Scenario.Service}"));
        Assert.StartsWith(
            "503 ", await GetAsync(running.Passive, $"active/{Scenario.Service}"), StringComparison.Ordinal);
        Assert.StartsWith("404 ", await GetAsync(running.Active, "active/nothing"), StringComparison.Ordinal);
        (await mkctl.MkctlAsync("standby", first)).EnsureSuccess();
        await PromotedAsync(first);

        await running.Admin.ApplyAsync(
            "kind: Alert\nmetadata: { name: chat }\nspec: { webhook: { url: 'http://10.1.4.100/500' } }");
        var test = await mkctl.MkctlAsync("notify", "test", "chat");
        Assert.Equal(1, test.ExitCode);
        TestContext.Current.TestOutputHelper?.WriteLine(test.Output + test.Error);
        (await mkctl.MkctlAsync("set", "cluster", "fencingEnabled=false")).EnsureSuccess();
        // The first mail: promotions and a standby are planned work.
        Assert.Contains("Fencing is disabled", await receivers.MailAsync(1), StringComparison.Ordinal);
        Assert.Matches("Alert chat is not delivered.*answered 500", await receivers.MailAsync(2));

        async Task<string> PromotedAsync(string not)
        {
            var status = await running.WaitForAsync(s => Promoted(s) is { } node && node != not, "db promoted");
            var (node, answers) = (Promoted(status)!, 0);
            // Before its first checks HAProxy takes all servers in turn.
            await Eventually.TrueAsync(
                async () => (answers = await RequestAsync("127.0.0.1:8000/active/db") == $"200 db is active on {node}"
                    ? answers + 1
                    : 0) == 4,
                $"HAProxy to send all to {node}");
            return node;
        }

        Task<string> GetAsync(string node, string path) =>
            RequestAsync($"10.1.4.{lab[node].Spec.Number}:{CoreConfiguration.MetricsPort}/{path}");

        async Task<string> RequestAsync(string url) => (await lab["client"].ExecuteAsync(
        [
            "/usr/bin/python3", "-c",
            "import http.client, sys; host, path = sys.argv[1].split('/', 1); c = http.client.HTTPConnection(host); c.request('GET', '/' + path); "
                + "r = c.getresponse(); print(r.status, r.read().decode())",
            url,
        ], null, Cancellation)).Output.Trim();
    }

    private static string? Promoted(V1.GetStatusResponse status) =>
        status.Resources.FirstOrDefault(resource => resource.Name == "db")?.Instances.FirstOrDefault(
            instance => instance.Promoted)?.Node;

    private static Action<string> Begins(string head) =>
        subject => Assert.StartsWith(head, subject, StringComparison.Ordinal);

    [GeneratedRegex(@"back after ([\d.]+) s")]
    private static partial Regex Outage();
}
