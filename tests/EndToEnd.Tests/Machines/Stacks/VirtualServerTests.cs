using System.Diagnostics;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary><c>samples/stacks/virtual-server.yaml</c>: the directors are machines, whose kernel has IPVS.</summary>
public sealed class VirtualServerTests : MachineTest
{
    private const int AnswersInARow = 10;

    [Fact(Explicit = true)]
    public async Task RealServerAndDirector_LosePower_TheClientIsServedByWhatIsLeft()
    {
        var pair = PairAndWitness();
        string[] service = [LabTopology.Service];
        HostSpec[] others = [new("web1", 11, service), new("web2", 12, service), new("client", 100, service)];
        await using var lab = await TestLab.StartAsync(pair with { Hosts = [.. pair.Hosts, .. others] });
        var cluster = await TestCluster.StartAsync(lab, new MachineStack());
        await Task.WhenAll(ServeAsync(lab["web1"]), ServeAsync(lab["web2"]));
        await cluster.ApplySampleAsync("virtual-server.yaml");
        var director = await cluster.WhereAsync("shop-ip");
        await using var client = await HttpProbe.StartAsync(
            lab["client"], Scenario.Url, TimeSpan.FromMilliseconds(500), TimeSpan.FromSeconds(3));
        await ServedByAsync(client, "web1", "web2");

        await lab["web1"].KillAsync(Cancellation);
        await ServedByAsync(client, "web2");

        await lab[director].KillAsync(Cancellation);
        await cluster.WhereAsync("shop-ip", notOn: director);
        await ServedByAsync(client, "web2");

        await lab["web1"].TurnOnAsync(Cancellation);
        await ServeAsync(lab["web1"]);
        await ServedByAsync(client, "web1", "web2");

        var sample = await MachineStack.ReadAsync("virtual-server.yaml");
        await cluster.Admin.ApplyAsync(
            sample.Replace("        real=10.1.4.12:80 gate\n", "", StringComparison.Ordinal));
        await ServedByAsync(client, "web1");
    }

    private static Task<string> ServeAsync(Host server) => server.RunAsync("""
        sysctl net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2
        ip address add 10.1.4.150/32 dev lo
        /etc/init.d/httpd start
        """);

    private static Task ServedByAsync(HttpProbe client, params string[] servers)
    {
        var since = Stopwatch.GetTimestamp();
        return EventuallyAsync(
            () =>
            {
                var last = client.Seen().Where(answer => answer.Sent > since).TakeLast(AnswersInARow)
                    .Select(answer => answer.Body).ToList();
                return Task.FromResult(last.Count == AnswersInARow && last.ToHashSet().SetEquals(servers));
            },
            $"{AnswersInARow} answers in a row, from {string.Join(" and ", servers)}");
    }
}
