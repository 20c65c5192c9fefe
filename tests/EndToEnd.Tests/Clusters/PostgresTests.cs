
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>
/// The real ocf:heartbeat:pgsql on real databases: it decides by notifications and attributes who has which data.
/// </summary>
public sealed class PostgresTests : InstancesTest
{
    private const string Programs = "/usr/lib/postgresql";

    /// <summary>Debian's folders of a database, on the host's own disk.</summary>
    private const string MountFolders = """
        set -e
        mkdir -p /run/host/postgresql/etc /run/host/postgresql/lib /var/lib/postgresql
        chown postgres: /run/host/postgresql/etc /run/host/postgresql/lib
        mount -n --bind /run/host/postgresql/etc /etc/postgresql
        mount -n --bind /run/host/postgresql/lib /var/lib/postgresql

        """;

    [Fact]
    public async Task Replica_ThatWasAwayForAWhile_HasAllRowsWhenThePrimaryLosesItsPower()
    {
        var version = InstalledVersion();
        await using var running = await StartClusterAsync();
        var (primary, replica) = await StartPairAsync(running, version);

        (await running.Observer.MkctlAsync("standby", replica)).EnsureSuccess();
        await running.WaitForAsync(s => RunsOn(s, "postgres", primary), $"a database only on {primary}");
        await QueryAsync(running, primary, "insert into numbers select generate_series(101, 200)");
        (await running.Observer.MkctlAsync("unstandby", replica)).EnsureSuccess();
        await ReplicatesAsync(running, replica);
        await running.Lab[primary].KillAsync(Cancellation);

        await running.WaitForAsync(
            s => PromotedNode(s, "postgres") == replica && RunsOn(s, "postgres-ip", replica),
            $"the primary on {replica}");
        Assert.Equal("200", await QueryAsync(running, replica, "select count(*) from numbers"));

        // Its data may hold what was never acknowledged: the agent leaves a file there that forbids a start.
        (await running.Observer.MkctlAsync("standby", primary)).EnsureSuccess();
        await running.Lab[primary].TurnOnAsync(Cancellation);
        await RunAsync(running, primary, MountFolders);
        (await running.Observer.MkctlAsync("unstandby", primary)).EnsureSuccess();
        // After a failed start comes a stop, which needs the data: the failed instance is shown until that has ended.
        var refused = await running.WaitForAsync(
            s => Find(s, "postgres").Failures.Any(f => f.Node == primary) && RunsOn(s, "postgres", replica),
            $"a refused start on {primary}, and its stop");
        Assert.Contains(
            "data may be inconsistent", Find(refused, "postgres").Failures[0].Reason, StringComparison.Ordinal);

        await RunAsync(running, primary, $"""
            runuser -u postgres -- sh -c 'rm -r ~postgres/{version}/main && pg_basebackup -h 10.1.4.160 -D ~postgres/{version}/main -X stream && rm ~postgres/cluster/PGSQL.lock'
            """);
        (await running.Observer.MkctlAsync("cleanup", "postgres")).EnsureSuccess();
        await ReplicatesAsync(running, primary);
        Assert.Equal("200", await QueryAsync(running, primary, "select count(*) from numbers"));
    }

    [Fact]
    public async Task Move_ToTheReplica_SwitchesOverWithAllRowsAndTheAddress()
    {
        var version = InstalledVersion();
        await using var running = await StartClusterAsync();
        var (primary, replica) = await StartPairAsync(running, version);

        (await running.Observer.MkctlAsync("move", "postgres", replica, "--wait")).EnsureSuccess();

        await QueryAsync(running, replica, "insert into numbers values (101)");
        Assert.Equal("101", await QueryAsync(running, replica, "select count(*) from numbers"));
        Assert.Contains("10.1.4.160", await RunAsync(running, replica, "ip address"), StringComparison.Ordinal);
        Assert.DoesNotContain("10.1.4.160", await RunAsync(running, primary, "ip address"), StringComparison.Ordinal);
    }

    private static string InstalledVersion()
    {
        var version = Directory.Exists(Programs)
            ? Path.GetFileName(Directory.EnumerateDirectories(Programs).Max())
            : null;
        Assert.SkipWhen(version is null, "PostgreSQL is not installed (make deps)");
        return version;
    }

    /// <summary>Starts the sample, and writes 100 rows when the replica is in sync.</summary>
    private static async Task<(string Primary, string Replica)> StartPairAsync(
        TestCluster<WebStack> running, string version)
    {
        await MakeDatabasesAsync(running, version);
        var sample = await File.ReadAllTextAsync(
            Path.Combine(LabPaths.Repository, "samples", "instances", "postgres.yaml"), Cancellation);
        await DeclareAsync(running, sample.Replace("/15/", $"/{version}/", StringComparison.Ordinal));
        var formed = await running.WaitForAsync(
            s => PromotedNode(s, "postgres") is { } node && RunsOn(s, "postgres-ip", node),
            "a primary with its address");
        var primary = PromotedNode(formed, "postgres")!;
        var replica = primary == "vapp1" ? "vapp2" : "vapp1";
        await ReplicatesAsync(running, replica);
        await QueryAsync(running, primary, "create table numbers as select generate_series(1, 100) as number");
        return (primary, replica);
    }

    private static async Task MakeDatabasesAsync(TestCluster<WebStack> running, string version)
    {
        await RunAsync(running, "vapp1", MountFolders + $"""
            pg_createcluster --port 5432 --start-conf manual --logfile /var/lib/postgresql/main.log {version} main
            cd /etc/postgresql/{version}/main
            echo "listen_addresses = '*'" >>postgresql.conf
            echo "host replication postgres 10.1.4.0/24 trust" >>pg_hba.conf
            tar -C /run/host -cf /run/lab/postgresql.tar postgresql
            """);
        await RunAsync(running, "vapp2", "tar -C /run/host -xpf /run/lab/postgresql.tar\n" + MountFolders);
    }

    /// <summary>The primary waits for the replica's copy of each row, and its agent has noted that.</summary>
    private static Task<GetStatusResponse> ReplicatesAsync(TestCluster<WebStack> running, string replica) =>
        running.WaitForAsync(
            s => s.Nodes.Any(node => node.Name == replica
                && node.Attributes.GetValueOrDefault("postgres-data-status") == "STREAMING|SYNC"),
            $"a replica on {replica} that may be promoted");

    private static async Task<string> QueryAsync(TestCluster<WebStack> running, string node, string query) =>
        await RunAsync(running, node, $"cd / && runuser -u postgres -- psql -h /var/run/postgresql -Atc \"{query}\"");

    private static async Task<string> RunAsync(TestCluster<WebStack> running, string node, string script) =>
        (await running.Lab[node].ExecuteAsync(["sh", "-c", script], null, Cancellation)).EnsureSuccess().Output.Trim();
}
