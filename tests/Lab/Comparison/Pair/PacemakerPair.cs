using System.Security.Cryptography;
using System.Xml.Linq;
using Microkernel.EndToEnd.Hosts;

namespace Microkernel.EndToEnd.Comparison.Pair;

/// <summary>Pacemaker as "Clusters from Scratch" sets it up, but with a link monitor, and starting at boot.</summary>
/// <remarks>The values in <c>assets/pair/cluster.xml</c> are from that book's "Configuration Recap".</remarks>
/// <param name="delay">Seconds by which the fencing of the first node is delayed.</param>
internal sealed class PacemakerPair(int delay) : IPairSystem
{
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(10);

    public string Name => $"Pacemaker, delay {delay} s";

    public string StatusScript => "timeout 10 crm_mon --one-shot --inactive --fence-history=3";

    public async Task SetUpAsync(PairSite site, CancellationToken ct)
    {
        await File.WriteAllBytesAsync(
            Path.Combine(site.Lab.Directory, "shared", "pair", "authkey"), RandomNumberGenerator.GetBytes(256), ct);
        var hosts = site.Hosts.Select(each => each.Host).ToList();
        foreach (var host in hosts)
        {
            new HostService(host, "corosync").Install(["sh", $"{PairSite.Assets}/start-pacemaker"]);
            await host.TurnOnAsync(ct);
        }

        await site.RequireWholeAsync(this, ct);
        await RunAsync(
            hosts[0],
            $"cibadmin --modify --allow-create --scope configuration --xml-file {PairSite.Assets}/cluster.xml", ct);
        await RunAsync(hosts[0], $"crm_resource -r bmc1 --set-parameter pcmk_delay_base -v {delay}s", ct);

        // In this order the service ends up on n1, which the delay protects.
        foreach (var (sender, target) in Enumerable.Reverse(hosts).Zip(hosts))
        {
            await RunAsync(sender, "crm_resource --wait", ct);
            await site.WaitAsync(RunAsync(sender, $"stonith_admin --reboot {target.Name}", ct), ct);
            await site.RequireWholeAsync(this, ct);
        }
    }

    public async Task<bool> SeesBothAsync(Host host, CancellationToken ct)
    {
        var result = await host.ExecuteAsync(["crm_mon", "--output-as=xml"], StatusTimeout, ct);
        if (result.ExitCode != 0)
        {
            return false;
        }

        var status = XElement.Parse(result.Output);
        return status.Descendants("current_dc").Any(leader => Is(leader, "with_quorum"))
            && status.Elements("nodes").Elements()
                .Count(node => Is(node, "online") && !Is(node, "unclean") && !Is(node, "pending")) == 2;
    }

    /// <summary>A fence device that failed to start while its BMC was unreachable would never start again.</summary>
    public Task CleanUpAsync(Host host, CancellationToken ct) => RunAsync(host, "crm_resource --cleanup", ct);

    private static bool Is(XElement element, string attribute) => element.Attribute(attribute)?.Value == "true";

    private static async Task RunAsync(Host host, string line, CancellationToken ct) =>
        (await host.ExecuteAsync(line.Split(' '), null, ct)).EnsureSuccess();
}
