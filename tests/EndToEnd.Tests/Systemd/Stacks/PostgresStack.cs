using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>
/// <c>samples/instances/postgres.yaml</c>: a primary, its replica and an address, by Debian's agent pgsql.
/// </summary>
/// <param name="packages">Further packages of each host.</param>
public sealed class PostgresStack(params string[] packages) : ServiceStack
{
    private const string Ip = "10.1.4.160";
    private const string AsOwner = "cd /; runuser -u postgres --";
    private const string Lock = "/var/lib/postgresql/cluster/PGSQL.lock";
    private const string FirstCopy = "/srv/shared/database.tar";

    /// <summary>Gets Debian's release on the hosts.</summary>
    public string Suite { get; init; } = "bookworm";

    private int Version => Suite == "bookworm" ? 15 : 17;

    private string Programs => $"/usr/lib/postgresql/{Version}/bin";

    private string Data => $"/var/lib/postgresql/{Version}/main";

    private string CopyPrimary =>
        $"{AsOwner} sh -c 'rm -r {Data} && {Programs}/pg_basebackup -h {Ip} -D {Data} -X stream -c fast && rm -f {Lock}'";

    public override string Service => "postgres";

    public override IReadOnlyList<Part> Parts =>
    [
        new("postgres", $"{Programs}/pg_isready",
            $"{AsOwner} {Programs}/psql -Atc 'select pg_is_in_recovery()' | grep -x f"),
        Address("postgres-ip", Ip),
    ];

    public override string Manifests =>
        WithOwnPaths(Sample("instances/postgres.yaml"))
            .Replace("vapp1 vapp2", "n1 n2", StringComparison.Ordinal);

    public override string RestartByHand => $"{AsOwner} {Programs}/pg_ctl restart -D {Data} -l /dev/null";

    public override HostSpec Equip(HostSpec host) =>
        host with { Suite = Suite, Packages = ["postgresql", .. packages] };

    /// <summary>Replaces the paths of Debian 12's PostgreSQL in a text.</summary>
    public string WithOwnPaths(string text) => text.Replace("/15/", $"/{Version}/", StringComparison.Ordinal);

    // Each host has run its own copy of the package's database since it booted. One that ran for 15 seconds has written
    // a record that the other lacks, and then neither can follow the other. So all take the first host's copy.
    public override Task PrepareAsync(SystemdHost host) => host.ShellAsync($"""
        systemctl disable postgresql; systemctl stop postgresql@{Version}-main
        flock /srv/shared sh -c '[ -e {FirstCopy} ] || tar -C {Data} -cf {FirstCopy} .'
        rm -r {Data}/*; tar -C {Data} -xf {FirstCopy}
        echo "listen_addresses = '*'" >>/etc/postgresql/{Version}/main/postgresql.conf
        # While the replica is away, the queries that the client has given up would use all connections in 50 seconds.
        echo "client_connection_check_interval = 1s" >>/etc/postgresql/{Version}/main/postgresql.conf
        printf 'host %s postgres 10.1.4.0/24 trust\n' all replication >>/etc/postgresql/{Version}/main/pg_hba.conf
        if {Programs}/pg_isready -h {Ip}; then {CopyPrimary}; fi
        """, Cancellation);

    public override async Task CreateAsync()
    {
        await base.CreateAsync();
        await Cluster.WaitForAsync(
            Cluster.Hosts[0].Name,
            status => status.Resources.SelectMany(Active.Of).Any(one => one.Resource == "postgres-ip"), "a primary");
        await CreateTableAsync(Cluster.Hosts[0]);
    }

    /// <summary>Makes what the client asks for, on the primary.</summary>
    public static Task CreateTableAsync(SystemdHost from) => from.ShellAsync($"""
        psql -h {Ip} -U postgres -v ON_ERROR_STOP=1 <<'END'
        create table counter as select 0 as n;
        create function answer() returns text language sql
            as $$ update counter set n = n + 1 returning rtrim(pg_read_file('/etc/hostname'), E'\n') || ' ' || n $$;
        END
        """, Cancellation);

    public override async Task<LineFeed<ProbeAnswer>> StartClientAsync() =>
        await HttpProbe.StartAsync(
            Cluster.Admin.Host, new Uri($"postgresql://postgres@{Ip}/"), TimeSpan.FromMilliseconds(500),
            TimeSpan.FromSeconds(3));

    public override async Task RestoreSpareAsync(SystemdHost serving)
    {
        var spare = Cluster.Beside(serving);
        if ((await spare.ExecuteAsync(["test", "-e", Lock], null, Cancellation)).ExitCode == 0)
        {
            await Cluster.Admin.ShellAsync($"mkctl standby {spare.Name} --wait");
            await Cluster.WaitUntilWholeAsync();
            await spare.ShellAsync(CopyPrimary, Cancellation);
            await Cluster.Admin.ShellAsync($"mkctl cleanup postgres; mkctl unstandby {spare.Name}");
        }

        await Cluster.WaitForAsync(
            serving.Name,
            status => status.Nodes.Single(
                node => node.Name == spare.Name).Attributes.GetValueOrDefault("postgres-status") == "HS:sync",
            $"a replica on {spare.Name} that may be promoted");
    }

    // The agent refuses to start a former primary.
    public override bool IsRuleOfAgent(Event failure) =>
        failure.Message.Contains("data may be inconsistent", StringComparison.Ordinal);
}
