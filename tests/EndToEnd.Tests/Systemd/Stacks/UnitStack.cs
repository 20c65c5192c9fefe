using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>
/// The group <c>site</c>: an address, and a unit that saves its count only when it is stopped in order.
/// </summary>
/// <param name="prepare">Commands for each host.</param>
/// <param name="unit">The unit that the resource <c>counter</c> runs.</param>
public sealed class UnitStack(string prepare = ":", string unit = "counter") : ServiceStack
{
    private const string Ip = "10.1.4.150";

    /// <summary>Gets further Debian packages of each host.</summary>
    public IReadOnlyList<string> Packages { get; init; } = [];

    /// <summary>Gets their release of Debian, if they need another than the lab's.</summary>
    public string? Suite { get; init; }

    public override string Service => "site";

    public override IReadOnlyList<Part> Parts =>
        [Address("address", Ip), new("counter", "systemctl is-active counter")];

    public override string Manifests => $$"""
        kind: Resource
        metadata: { name: address }
        spec: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: {{Ip}}, cidr_netmask: "24", nic: service } }
        ---
        kind: Resource
        metadata: { name: counter }
        spec: { agent: "systemd:{{unit}}" }
        ---
        kind: Group
        metadata: { name: site }
        spec: { members: [address, counter] }
        """;

    public override string RestartByHand => "systemctl restart counter";

    public override int ServersMax => 3;

    public override HostSpec Equip(HostSpec host) => host with { Packages = Packages, Suite = Suite ?? host.Suite };

    public override Task PrepareAsync(SystemdHost host) => host.ShellAsync(prepare, Cancellation);

    public override async Task<LineFeed<ProbeAnswer>> StartClientAsync() =>
        await HttpProbe.StartAsync(
            Cluster.Admin.Host, new Uri($"http://{Ip}/"), TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(2));
}
