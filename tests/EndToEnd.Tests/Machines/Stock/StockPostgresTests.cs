using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd;

namespace Microkernel.EndToEnd.MachineTests.Stock;

/// <summary>PostgreSQL on hosts that lose with their power what they have not synced.</summary>
public sealed class StockPostgresTests(KeptCluster kept) : StockTest(kept)
{
    private const string Address = "10.1.4.164", Acknowledged = "/run/acknowledged";

    private static readonly string ClientProgram =
        $"PATIENCE=30 /usr/bin/python3 -B {LabPaths.Repository}/tests/services/client.py postgres {Address} secret7";

    private Host Client => Cluster.Lab["client"];

    [Fact(Explicit = true)]
    public async Task Writes_ThroughAPowerCutOfEachPrimaryInTurn_AreAllKept()
    {
        // An emulated processor has no time left for the database at the usual pace.
        await Cluster.Admin.ShellAsync($"""
            mkctl set cluster operationTimeout=5m monitorInterval=2m maintenance=true
            mkctl create postgres pg {Address}/24 --timeout 9m
            mkctl get resource pg -o yaml | sed 's/interval: 2s/interval: 2m/' | mkctl apply -f - --force
            mkctl get file pg-patroni -o yaml | sed 's/ttl: 45/ttl: 150/; s/retry_timeout: 20/retry_timeout: 60/
                s/loop_wait: 2/loop_wait: 10/; s/_timeout: [12]0s/_timeout: 60s/g' | mkctl apply -f - --force
            mkctl maintenance off --force
            """);
        var first = await HostOfAsync("pg-ip");
        await first.RunAsync("""
            runuser -u postgres -- psql -c "create role shop login password 'secret7'"
            runuser -u postgres -- createdb --owner shop shop
            runuser -u postgres -- psql -c 'set role shop; create table numbers (n bigint primary key)' shop
            """);
        await Client.RunAsync($"{ClientProgram} write 1 >{Acknowledged} 2>&1 & echo $! >/run/writer");
        await ReplicatesAsync();

        await first.RunAsync("sync; echo lost >/root/unsynced");
        await CutPowerAsync(first);
        await WritesAsync();
        await BlackOutAsync(Cluster.Beside(first));
        await Cluster.Lab.TurnOnAsync(Cancellation);
        await WritesAsync();
        await first.RunAsync("! test -s /root/unsynced");
        await ReplicatesAsync();

        var acknowledged = (await Client.RunAsync($"kill $(cat /run/writer); cut -d' ' -f1 {Acknowledged}")).Split();
        var stored = (await Client.RunAsync($"{ClientProgram} read")).Split();
        Say($"{acknowledged.Length} acknowledged writes");
        Assert.Empty(acknowledged.Except(stored));
        await MkctlAsync("postgres delete pg");
        await MkctlAsync("set cluster operationTimeout= monitorInterval=30s");
    }

    private async Task ReplicatesAsync()
    {
        await WaitForAsync(
            status => status.Resources.Where(one => one.Name == "pg").SelectMany(one => one.Instances)
                .Count(one => one.PromotionScore > 0) == 2,
            "a primary and a synchronous replica");
        await WritesAsync();
    }

    private Task<string> WritesAsync() => Client.RunAsync($"""
        enough=$(($(wc -l <{Acknowledged}) + 100))
        while [ $(wc -l <{Acknowledged}) -lt $enough ]; do sleep 1; done
        """);
}
