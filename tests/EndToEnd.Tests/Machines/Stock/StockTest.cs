using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Playground;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Tests.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stock;

[CollectionDefinition(nameof(StockHosts))]
public sealed class StockHosts : ICollectionFixture<KeptCluster>;

/// <summary>
/// Base of stories on two stock Debian hosts with a pool. They share the hosts, and each has its own names.
/// With MICROKERNEL_LAB_UP set, they take the hosts of <c>lab up --stock</c> and leave them running.
/// </summary>
[Collection(nameof(StockHosts))]
public abstract class StockTest(KeptCluster kept) : MachineTest, IAsyncLifetime
{
    private static readonly string ImageFolder = Path.Combine(LabPaths.Repository, "artifacts", "guests");
    private static readonly bool IsLeftUp = Environment.GetEnvironmentVariable("MICROKERNEL_LAB_UP") is [_, ..];

    private static readonly Lazy<Lab> LabLeftUp = new(() =>
    {
        var lab = Lab.Find(UpCommand.LabDirectory)!;
        TestLab.Watch(lab);
        return lab;
    });

    private int _powerCuts;

    protected static string Images => LabPaths.OnHost(ImageFolder);

    protected TestCluster<ServiceStack> Cluster { get; private set; } = null!;

    protected SystemdHost N1 => Cluster.Hosts[0];

    protected SystemdHost N2 => Cluster.Hosts[1];

    private int PowerCuts => Cluster.Hosts.Sum(host => host.BootEnds.Count(end => end == SystemdHost.PowerCut));

    public async ValueTask InitializeAsync()
    {
        (await Command.RunAsync([LabPaths.Asset("stock/build-guests"), ImageFolder], null, Patience * 4, Cancellation))
            .EnsureSuccess();
        Cluster = IsLeftUp
            ? new(LabLeftUp.Value, new PoolStack())
            : await kept.GetAsync(() => TestCluster.StartAsync(new PoolStack()));
        if (IsLeftUp && await N1.RunAsync("command -v mkctl || true") == "")
        {
            await SystemdImage.PrepareAsync(Cluster.Lab.Topology, Cancellation);
            await Cluster.Stack.InstallAsync();
            await Cluster.FormAsync();
            await Cluster.Stack.StartAsync();
        }

        // A boot takes minutes, so a story may leave a host off.
        await Cluster.Lab.TurnOnAsync(Cancellation);
        await Cluster.WaitUntilWholeAsync();
        _powerCuts = PowerCuts;
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (TestContext.Current.TestState?.Result == TestResult.Passed)
        {
            Assert.Equal(_powerCuts, PowerCuts);
        }
        else if (!IsLeftUp)
        {
            await kept.DisposeAsync();
        }
    }

    protected static void Say(string text) =>
        TestContext.Current.TestOutputHelper?.WriteLine($"{DateTime.UtcNow:T} {text}");

    protected Task<string> MkctlAsync(string line) => Cluster.Admin.ShellAsync($"mkctl --timeout 9m {line}");

    protected async Task RefusedAsync(string line, string words) => Assert.Contains(
        words, (await Assert.ThrowsAsync<CommandFailedException>(() => MkctlAsync(line))).Message,
        StringComparison.Ordinal);

    protected Task OnBothAsync(string script) => Task.WhenAll(Cluster.Hosts.Select(host => host.RunAsync(script)));

    protected async Task<GetStatusResponse> WaitForAsync(Func<GetStatusResponse, bool> fits, string expected)
    {
        Say($"waiting: {expected}");
        return await Cluster.WaitForAsync(await N1.IsOnAsync(Cancellation) ? N1.Name : N2.Name, fits, expected);
    }

    protected Task ReportsAsync(string code, string words = "") => WaitForAsync(
        status => status.Problems.Any(one => one.Code == code && one.Message.Contains(words, StringComparison.Ordinal)),
        $"{code} {words}");

    protected async Task<SystemdHost> HostOfAsync(string resource, SystemdHost? notOn = null)
    {
        return Of(await WaitForAsync(status => Of(status) is { } host && host != notOn, $"{resource} runs"))!;

        SystemdHost? Of(GetStatusResponse status) => status.Resources.Where(one => one.Name == resource)
            .SelectMany(one => one.Instances.Where(instance => instance.Promoted || !one.Cloned))
            .ToList() is [{ State: RunState.Started } only] ? (SystemdHost)Cluster.Lab[only.Node] : null;
    }

    protected Task InSyncAsync(params IEnumerable<string> volumes) => WaitForAsync(
        status => volumes.All(volume => status.Resources.Single(one => one.Name == volume).Instances
                .Count(one => one.PromotionScore == 10_000) == 2
            && status.Problems.All(problem => problem.About?.Name != volume)),
        $"two good copies of {string.Join(", ", volumes)}");

    /// <summary>Creates a guest of <c>ticking-guest.s</c>, which writes to its disk once a second.</summary>
    protected Task CreateGuestAsync(string name, string options = "", string size = "8M", string format = "qcow2") =>
        MkctlAsync($"create vm {name} --memory 32M --disk fast:{size} --image {Images}/ticking.{format} {options}");

    /// <summary>Waits until such a guest has written to a host's copy again; returns how often it has booted.</summary>
    protected static async Task<int> BootsAsync(string guest, SystemdHost host, string disk = "disk0") => int.Parse(
        await host.RunAsync($$"""
            copy=/dev/mk_fast/{{guest}}-{{disk}}
            look() { dd if=$copy bs=4k count=1 iflag=direct status=none | od -An -j512 -N8 -tu4; }
            before=$(look)
            while [ "$(look)" = "$before" ]; do sleep 1; done
            look | awk '{ print $1 }'
            """),
        CultureInfo.InvariantCulture);

    protected async Task CutPowerAsync(SystemdHost host)
    {
        _powerCuts++;
        await host.KillAsync(Cancellation);
        await WaitForAsync(
            status => status.Nodes.Any(node => node.Name == host.Name && node.State == NodeState.Offline),
            "it is fenced");
    }

    /// <summary>Cuts the power of all hosts that are left.</summary>
    protected async Task BlackOutAsync(params SystemdHost[] hosts)
    {
        _powerCuts += hosts.Length;
        await Task.WhenAll(hosts.Select(host => host.KillAsync(Cancellation)));
    }

    protected async Task BootAsync(SystemdHost host)
    {
        await host.TurnOnAsync(Cancellation);
        await Cluster.WaitUntilWholeAsync();
    }

    /// <summary>Deletes guests, and cuts their power instead of waiting for them.</summary>
    protected async Task DeleteGuestsAsync(params string[] guests)
    {
        await MkctlAsync($"disable {string.Join(' ', guests)}");
        await OnBothAsync($"virsh '{string.Concat(guests.Select(guest => $"destroy {guest}; "))}' || true");
        await Task.WhenAll(guests.Select(guest => MkctlAsync($"vm delete {guest}")));
    }

    /// <summary>Returns one of DRBD's counters, in KiB.</summary>
    protected static async Task<long> CountAsync(SystemdHost host, string volume, string counter) => long.Parse(
        await host.RunAsync($"drbdsetup status --statistics {volume} | grep -oP '{counter}:\\K[0-9]+'"),
        CultureInfo.InvariantCulture);

    protected async Task PlaceAsync(string resource, SystemdHost host)
    {
        if (await HostOfAsync(resource) != host)
        {
            await MkctlAsync($"move {resource} {host.Name} --wait");
        }
    }
}
