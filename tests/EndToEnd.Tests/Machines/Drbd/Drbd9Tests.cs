using Microkernel.Driver.V1;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Tests;

namespace Microkernel.EndToEnd.MachineTests.Drbd;

/// <summary>What only DRBD 9 can do. All other tests on machines use its modules too, if they are given.</summary>
public sealed class Drbd9Tests : MachineTest
{
    private const string Witness = CoreConfiguration.Witness;

    [Fact(Explicit = true)]
    public async Task ThreeCopies_EachPrimaryLosesPowerInTurn_TheCrashedOneReturnsAndHasEveryAcknowledgedWrite()
    {
        await using var hosts = await BootAsync("n3", ("options.quorum", "majority"));
        await hosts.JoinAllAsync();
        await UpToDateAsync(hosts, "n1", "n2", "n3");
        await WritesAsync(hosts, "n1");

        await hosts.Lab["n1"].KillAsync(Cancellation);
        await TakesOverAsync(hosts, "n2", from: "n1");
        await hosts.WriteAsync("n2");
        await ReachesAsync(hosts, "n2", hosts.Acknowledged("n1") + 20);
        await hosts.Lab["n1"].TurnOnAsync(Cancellation);
        await hosts.JoinAsync("n1");
        await EventuallyAsync(() => HasReturnedAsync(hosts), "n1 is up to date and connected to both");

        await hosts.Lab["n2"].KillAsync(Cancellation);
        await TakesOverAsync(hosts, "n1", from: "n2");
        await hosts.DoAsync("n1", ResourceAction.Demote);
        await TakesOverAsync(hosts, "n3", from: "n2");
    }

    [Fact(Explicit = true)]
    public async Task VoterOnAWitness_ThePrimaryIsCutOff_OnlyTheSideWithTheVoterWrites()
    {
        await using var hosts = await BootAsync(
            Witness, ("options.quorum", "majority"), ($"on.{Witness}.volume.0.disk", "none"), ("fencing", "dont-care"));
        await hosts.JoinAllAsync();
        var configuration = await hosts.Lab["n1"].RunAsync("cat /etc/drbd.d/r0.res");
        await hosts.Lab[Witness].RunAsync(
            $"cat >/etc/drbd.d/r0.res <<'END'\n{configuration}END\nmodprobe drbd; drbdadm adjust r0");
        await UpToDateAsync(hosts, "n1", "n2");
        await WritesAsync(hosts, "n1");

        await hosts.Lab.Links.CutAsync("n1", "n2", "hb0");
        await hosts.Lab.Links.CutAsync("n1", Witness, "hb0");

        await EventuallyAsync(
            async () => (await hosts.ProblemsAsync("n1")).Contains("quorum", StringComparison.Ordinal),
            "n1 reports that it has no quorum");
        var last = hosts.Acknowledged("n1");
        await TakesOverAsync(hosts, "n2", from: "n1");
        await hosts.WriteAsync("n2");
        await ReachesAsync(hosts, "n2", 20);
        Assert.Equal(last, hosts.Acknowledged("n1"));
    }

    [Fact(Explicit = true)]
    public async Task DisksOfDrbd84_AreConvertedOneHostAtATime_AndKeepTheirData()
    {
        await using var hosts = await BootAsync(third: null);
        string[] nodes = ["n1", "n2"];
        await Task.WhenAll(nodes.Select(node => hosts.Lab[node].RunAsync(
            "modprobe --ignore-install drbd; grep ^8 /sys/module/drbd/version")));
        await hosts.JoinAllAsync();
        await UpToDateAsync(hosts, nodes);
        await hosts.DoAsync("n1", ResourceAction.Promote);
        await hosts.RunAsync("n1", $"echo old | dd of={DrbdHosts.Device} conv=sync,fsync,nocreat bs=4096");

        foreach (var (node, other) in ((string, string)[])[("n2", "n1"), ("n1", "n2")])
        {
            await hosts.DoAsync(node, ResourceAction.Stop);
            await hosts.RunAsync(other, $"echo {other} | dd of={DrbdHosts.Device} conv=sync,fsync,nocreat seek=1");
            await hosts.RunAsync(node, "until rmmod drbd; do sleep 1; done");
            await hosts.DoAsync(node, ResourceAction.Start);
            await UpToDateAsync(hosts, nodes);
            await hosts.DoAsync(other, ResourceAction.Demote);
            await hosts.DoAsync(node, ResourceAction.Promote);

            await hosts.RunAsync(node, "grep ^9 /sys/module/drbd/version");
            Assert.Equal(
                $"old\n{other}\n", await hosts.Lab[node].RunAsync($"head -c1024 {DrbdHosts.Device} | tr -d '\\0'"));
        }
    }

    private static async Task<DrbdHosts> BootAsync(string? third, params (string Name, string Value)[] parameters)
    {
        Assert.SkipUnless(Drbd9Modules.AreGiven, $"{Drbd9Modules.Variable} does not name the modules of DRBD 9.");
        Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
        var pair = Pair(DrbdHosts.Disks);
        var topology = third is null
            ? pair
            : pair with { Hosts = [.. pair.Hosts, pair.Hosts[0] with { Name = third, Number = 3 }] };
        var hosts = new DrbdHosts(await TestLab.StartAsync(topology), Patience, parameters);
        await hosts.BootAsync();
        return hosts;
    }

    /// <summary>
    /// DRBD 9.3.3 can give a connection up when two peers begin their resyncs at once ("error receiving P_STATE"). The
    /// driver must then report it, with a remedy that works.
    /// </summary>
    private static async Task<bool> HasReturnedAsync(DrbdHosts hosts)
    {
        foreach (var node in (string[])["n2", "n3"])
        {
            if ((await hosts.TryAsync(node, ResourceAction.Monitor)).Reason.Split("To restore it: ") is [_, var remedy])
            {
                TestContext.Current.TestOutputHelper?.WriteLine($"{node} stands alone: {remedy}");
                await hosts.RunAsync(node, remedy);
            }
        }

        return await hosts.IsUpToDateAsync("n1")
            && await hosts.Lab["n1"].RunAsync("drbdadm cstate r0") == "Connected\nConnected\n";
    }

    private static Task UpToDateAsync(DrbdHosts hosts, params string[] nodes) =>
        Task.WhenAll(nodes.Select(node => EventuallyAsync(() => hosts.IsUpToDateAsync(node), $"{node} is up to date")));

    private static async Task WritesAsync(DrbdHosts hosts, string node)
    {
        await hosts.DoAsync(node, ResourceAction.Promote);
        await hosts.WriteAsync(node);
        await ReachesAsync(hosts, node, 20);
    }

    private static Task ReachesAsync(DrbdHosts hosts, string node, int blocks) => EventuallyAsync(
        () => Task.FromResult(hosts.Acknowledged(node) >= blocks), $"{node} has written {blocks} blocks");

    private static async Task TakesOverAsync(DrbdHosts hosts, string node, string from)
    {
        await hosts.DoAsync(node, ResourceAction.Promote);
        await hosts.CheckAsync(node, hosts.Acknowledged(from));
    }
}
