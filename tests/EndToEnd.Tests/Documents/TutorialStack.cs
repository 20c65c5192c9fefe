using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Power;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Documents;

/// <summary>Hosts with systemd that have the names and addresses of "Getting started".</summary>
internal sealed class TutorialStack : ClusterStack
{
    private const string Address = "10.1.4.152", Management = "bmc";

    public static LabTopology Topology { get; } = new(
        [LabTopology.Demo.Network(LabTopology.Service), new(Management, "10.0.9")],
        [Server("vapp1", 1), Server("vapp2", 2), Server("witness", 3), LabTopology.Demo.Host("client")]);

    public GuidePage Tutorial { get; } = new("getting-started.md");

    public SystemdHost First => (SystemdHost)Lab["vapp1"];

    public SystemdHost Second => (SystemdHost)Lab["vapp2"];

    /// <summary>Gets a spare machine, which is off until a test needs it.</summary>
    public SystemdHost Third => (SystemdHost)Lab["witness"];

    /// <summary>Gets the directory that the hosts see as <c>/srv/shared</c>.</summary>
    public string Shared => Path.Combine(Lab.Directory, "shared-disk");

    public override Task InstallAsync() =>
        Task.WhenAll(InstallAsync(First), InstallAsync(Second), Lab["client"].TurnOnAsync(Cancellation));

    public override async Task FormAsync()
    {
        await Tutorial.RunAsync(First, "mkctl init");
        await Cluster.TakeCertificateAsync(First);
        // The page abbreviates the token, and tells the reader to copy the command.
        Assert.EndsWith("...", Assert.Single(Tutorial.Block("mkctl join mk1.")), StringComparison.Ordinal);
        await JoinAsync(Second);
        await WaitForNodesAsync(2);
    }

    public override async Task StartAsync()
    {
        Assert.Contains("MK-NO-FENCING", await Tutorial.RunAsync(First, "mkctl status"), StringComparison.Ordinal);
        await Tutorial.RunAsync(First, "mkctl create fence-device bmc1", IpmiSimulator.Password);
        await Tutorial.RunAsync(First, "apt install apache2");
        await Tutorial.RunAsync(Second, "apt install apache2");
        await Tutorial.RunAsync(First, "mkctl create resource");
        await AssertServesAsync(First);
    }

    /// <summary>Boots an empty host, copies the packages to it, and installs them.</summary>
    public async Task InstallAsync(SystemdHost host)
    {
        await host.TurnOnAsync(Cancellation);
        await host.ShellAsync("cp -R /srv/packages /srv/microkernel; hostname >/var/www/html/host", Cancellation);
        await Tutorial.RunAsync(host, "apt update");
    }

    /// <summary>Runs the join command that the first host prints.</summary>
    public async Task JoinAsync(SystemdHost host) =>
        await GuidePage.TypeAsync(host, await GuidePage.JoinCommandAsync(First));

    public Task<GetStatusResponse> WaitForAsync(Func<GetStatusResponse, bool> fits, string expected) =>
        Cluster.WaitForAsync(First.Name, fits, expected);

    public Task<GetStatusResponse> WaitForNodesAsync(int count) => WaitForAsync(
        status => status is { Quorate: true, Transition: null } && status.Voters == count
            && status.Nodes.Count(node => node.State == NodeState.Online) == count,
        $"{count} voters online");

    /// <summary>Waits until this host, and not the other, serves the client. Returns Apache's process ID.</summary>
    public async Task<string> AssertServesAsync(SystemdHost host)
    {
        await Cluster.WaitForAsync(
            host.Name,
            status => status is { Quorate: true, Transition: null } && status.Resources.Any(resource =>
                resource is { Name: "site-web", State: RunState.Started } && resource.Nodes.Contains(host.Name)),
            $"the web server on {host.Name}");
        await Eventually.TrueAsync(async () => await FetchAsync("host") == host.Name, $"an answer from {host.Name}");
        Assert.Contains("It works", await FetchAsync(""), StringComparison.Ordinal);
        var other = Beside(host);
        if (await other.IsOnAsync(Cancellation))
        {
            Assert.Empty(await other.ShellAsync($"ip address show to {Address}; pidof apache2 || true", Cancellation));
        }

        return await host.ShellAsync("pgrep --oldest apache2", Cancellation);
    }

    /// <summary>Cuts the power of the serving host of a whole pair, and waits until the other one serves.</summary>
    public async Task LoseAsync(SystemdHost active)
    {
        const string CoreLog = "journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID microkerneld)";
        var survivor = Beside(active);
        await WaitForNodesAsync(2);
        await AssertServesAsync(active);
        await Eventually.TrueAsync(
            async () => (await survivor.ShellAsync(CoreLog, Cancellation))
                .Contains("Both voters have met", StringComparison.Ordinal),
            $"{survivor.Name} to know that it votes");

        await active.KillAsync(Cancellation);
        await AssertServesAsync(survivor);
    }

    /// <summary>Ends each repair: both hosts are back, the second takes over, and the first returns again.</summary>
    public async Task AssertFailsOverAsync()
    {
        await LoseAsync(First);
        await First.TurnOnAsync(Cancellation);
        await WaitForNodesAsync(2);
        await AssertServesAsync(Second);
    }

    private SystemdHost Beside(SystemdHost host) => host == First ? Second : First;

    private async Task<string> FetchAsync(string page) => (await Lab["client"].ExecuteAsync(
        ["curl", "--silent", "--fail", "--noproxy", "*", "--connect-timeout", "5", $"http://{Address}/{page}"],
        Cluster.Patience, Cancellation)).Output.Trim();

    // The hosts reach no mirror, so their image has Apache already, enabled as its installation leaves it.
    private static HostSpec Server(string name, int number) =>
        new(name, number, [LabTopology.Service, Management]) { HasSystemd = true, Packages = ["apache2", "logrotate"] };
}
