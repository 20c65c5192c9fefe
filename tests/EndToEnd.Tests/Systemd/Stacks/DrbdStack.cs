using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>What lies on the disk <c>r0</c>, which DRBD replicates between two virtual machines.</summary>
/// <param name="sample">The file of <c>samples/stacks</c> that declares the disk.</param>
public abstract class DrbdStack(string sample) : ServiceStack
{
    private protected const string Device = "/dev/drbd0";

    private const int InSync = 10_000;

    public override string Manifests => $"{DiskManifest}---\n{OnDisk}";

    /// <summary>Gets the declaration of what uses the disk.</summary>
    private protected abstract string OnDisk { get; }

    private protected static Part Disk =>
        new("r0", "grep ' 0: cs:' /proc/drbd | grep -v Unconfigured", "grep ro:Primary/ /proc/drbd");

    // An emulated peer may answer later than in the half second that DRBD allows.
    private string DiskManifest => Sample($"stacks/{sample}") + "    net.ping-timeout: \"200\"\n";

    public override HostSpec Equip(HostSpec host) =>
        host with { Machine = new MachineSpec(new DiskSpec("DATA", SizeMiB: 16)) };

    public override async Task CreateAsync()
    {
        await Cluster.Admin.ApplyAsync(DiskManifest);
        var primary = (await InSyncAsync()).Resources.SelectMany(Active.Of).First(one => one.Promoted).Node;
        await FillAsync(Cluster.Hosts.Single(host => host.Name == primary));
        await base.CreateAsync();
    }

    public override Task RestoreSpareAsync(SystemdHost serving) => InSyncAsync();

    /// <summary>Writes the first data to the new disk.</summary>
    private protected abstract Task FillAsync(SystemdHost primary);

    private Task<GetStatusResponse> InSyncAsync() => Cluster.WaitForAsync(
        Cluster.Hosts[0].Name,
        status => status.Transition is null && status.Resources.Any(
            disk => disk.Instances.Count(side => side.PromotionScore == InSync) == 2
                && disk.Instances.Any(side => side.Promoted)),
        "both sides in sync, and one promoted");
}
