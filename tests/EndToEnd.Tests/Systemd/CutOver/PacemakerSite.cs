using System.Diagnostics;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Systemd.CutOver;

/// <summary>
/// Two hosts on which Debian's Pacemaker runs an address, a unit and PostgreSQL with a replica for two clients, and on
/// which a cluster of ours has just been founded.
/// </summary>
public sealed class PacemakerSite(TestCluster<ServiceStack> cluster) : IAsyncDisposable
{
    /// <summary>Who manages.</summary>
    public const string Pacemaker = "pacemaker", Ours = "microkernel", Nobody = "nobody";

    private const string ReplicaInSync = "crm_mon --one-shot --show-node-attributes | grep -q HS:sync";

    private readonly List<LineFeed<ProbeAnswer>> _clients = [];

    /// <summary>Gets our cluster.</summary>
    public TestCluster<ServiceStack> Cluster => cluster;

    /// <summary>Gets the host that served at first; commands are typed there.</summary>
    public SystemdHost Primary { get; private set; } = cluster.Hosts[0];

    /// <summary>Gets the other.</summary>
    public SystemdHost Standby => cluster.Beside(Primary);

    /// <summary>Gets the numbers that the database has acknowledged; one that is there twice is a lost write.</summary>
    public IEnumerable<string> Numbers =>
        _clients[0].Seen().Where(answer => answer.IsGood).Select(answer => answer.Body!.Split(' ')[1]);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Returns such hosts, or skips the test.</summary>
    public static async Task<PacemakerSite> StartAsync(string suite = "bookworm")
    {
        var stack = new PostgresStack("pacemaker", "pacemaker-cli-utils") { Suite = suite };
        var site = new PacemakerSite(await TestCluster.BootAsync(stack, hosts: 2));
        try
        {
            await site.StartPacemakerAsync(stack.WithOwnPaths(Read("cib.xml")));
            await site.Cluster.FormAsync();
            return site;
        }
        catch
        {
            await site.DisposeAsync();
            throw;
        }
    }

    /// <summary>Types a command on the primary's host, and shows what it prints.</summary>
    public async Task<CommandResult> TypeAsync(string line)
    {
        var began = Stopwatch.GetTimestamp();
        var result = await Primary.ExecuteAsync(["sh", "-ec", line], Primary.Patience, Cancellation);
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"$ {line}\n{result.Error}{result.Output}[{result.ExitCode} after {Stopwatch.GetElapsedTime(began).TotalSeconds:F1} s]\n");
        return result;
    }

    /// <summary>Runs <c>mkctl migrate</c>, which must succeed, and returns its output.</summary>
    public async Task<string> MigrateAsync(string arguments) =>
        (await TypeAsync($"mkctl migrate {arguments}")).EnsureSuccess().Output;

    /// <summary>
    /// Sends a signal to a take-over or roll-back once it has announced a step; returns its process id.
    /// </summary>
    public async Task<string> InterruptAsync(string command, string step, string signal = "KILL") =>
        (await TypeAsync($"""
        said=$(mktemp); mkctl migrate {command} --yes >$said 2>&1 </dev/null &
        until grep -q '^{step}' $said; do kill -0 $! || grep -q '^{step}' $said || (cat $said; false); sleep 0.05; done
        kill -{signal} $! || :; echo $!
        """)).EnsureSuccess().Output.Trim();

    /// <summary>Returns who may start, stop or fence now, by each one's own configuration; fails if both may.</summary>
    public async Task<string> ManagerAsync()
    {
        var theirs = await Task.WhenAll(cluster.Hosts.Select(host => host.ShellAsync(
            "if cib=$(cibadmin --query 2>/dev/null); then echo \"$cib\" | grep -q 'name=\"maintenance-mode\" value=\"true\"' || echo manages; fi",
            Cancellation)));
        var status = await cluster.WaitForAsync(Primary.Name, status => status.Quorate, "a quorum");
        var (pacemaker, ours) = (theirs.Contains("manages"), !status.Maintenance);
        Assert.False(pacemaker && ours, "Both manage.");
        if (ours)
        {
            await AssertPacemakerIsOffAsync();
        }

        return pacemaker ? Pacemaker : ours ? Ours : Nobody;
    }

    /// <summary>Fails if Pacemaker or corosync runs on a host, or would at its next boot.</summary>
    public Task AssertPacemakerIsOffAsync() => Task.WhenAll(cluster.Hosts.Select(async host => Assert.Equal(
        "disabled\ndisabled",
        await host.ShellAsync(
            "pgrep -l 'pacemaker|corosync' || :; systemctl is-enabled pacemaker corosync || :", Cancellation))));

    /// <summary>Returns the ids of the unit's process and of both database servers.</summary>
    public async Task<string[]> ProcessesAsync() => await Task.WhenAll(cluster.Hosts.Select(host => host.ShellAsync(
        "systemctl show --value --property MainPID counter; pgrep --oldest --exact postgres", Cancellation)));

    /// <summary>
    /// Waits until a host answers what each client asks from now on, and returns the time of the call.
    /// </summary>
    public async Task<long> ServedByAsync(SystemdHost host)
    {
        var now = Stopwatch.GetTimestamp();
        foreach (var client in _clients)
        {
            await client.WaitForAsync(
                answer => answer.Sent > now && answer.Body?.Split(' ')[0] == host.Name, host.Patience);
        }

        return now;
    }

    /// <summary>Fails if a request since a time has failed.</summary>
    public async Task AssertNoFailedRequestAsync(long since)
    {
        await ServedByAsync(Primary);
        var answers = _clients.SelectMany(client => client.Seen()).Where(answer => answer.Sent > since).ToList();
        Assert.Empty(answers.Where(answer => !answer.IsGood).Select(answer => answer.Problem));
        TestContext.Current.TestOutputHelper?.WriteLine($"{answers.Count} requests, none failed.");
    }

    /// <summary>Waits until Pacemaker has a replica that it may promote.</summary>
    public Task WaitForReplicaAsync() => Primary.ShellAsync($"until {ReplicaInSync}; do sleep 1; done", Cancellation);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var client in _clients)
        {
            await client.DisposeAsync();
        }

        await cluster.DisposeAsync();
    }

    private static string Read(string name) =>
        File.ReadAllText(Path.Combine(LabPaths.Repository, "tests/EndToEnd.Tests/Systemd/CutOver", name));

    private async Task StartPacemakerAsync(string configuration)
    {
        var cib = cluster.Hosts.Aggregate(
            configuration.Replace("@USER@", IpmiSimulator.User, StringComparison.Ordinal)
                .Replace("@PASSWORD@", IpmiSimulator.Password, StringComparison.Ordinal),
            (text, host) => text.Replace($"@BMC-{host.Name}@", IpmiSimulator.AddressOf(
                host.Spec, LabTopology.ThreeAlike), StringComparison.Ordinal));
        // The packages have started a cluster of one.
        await Task.WhenAll(cluster.Hosts.Select(async host =>
        {
            await cluster.Stack.InstallAsync(host);
            await host.ShellAsync($"""
                systemctl stop pacemaker corosync
                rm -f /var/lib/pacemaker/cib/*
                # Pacemaker 2.1.5 takes the score of `crm_attribute -p -v -INFINITY` for options, so that pgsql never starts.
                ! pacemakerd --version | grep -qF 2.1.5 ||
                    sed -i 's/crm_attribute -p /crm_master -l reboot /' /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs
                cat >/etc/corosync/corosync.conf <<'END'
                {Read("corosync.conf")}
                END
                runuser -u hacluster -- tee /var/lib/pacemaker/cib/cib.xml >/dev/null <<'END'
                <cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0">{cib}<status/></cib>
                END
                systemctl reset-failed; systemctl start pacemaker
                """, Cancellation);
        }));
        await WaitForReplicaAsync();
        var serving = await Primary.ShellAsync("crm_resource --resource postgres-ip --locate --quiet", Cancellation);
        Primary = cluster.Hosts.Single(host => host.Name == serving);
        await PostgresStack.CreateTableAsync(Primary);
        _clients.Add(await cluster.Stack.StartClientAsync());
        _clients.Add(await new UnitStack { Cluster = cluster }.StartClientAsync());
        await ServedByAsync(Primary);
    }
}
