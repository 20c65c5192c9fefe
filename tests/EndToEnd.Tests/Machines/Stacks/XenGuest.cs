using System.Globalization;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Hosts;
using Microkernel.EndToEnd.Machines;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>The guest of <c>assets/start-xen</c>, which counts on its disk, as another host sees it by HTTP.</summary>
internal sealed class XenGuest(Host client, string address)
{
    /// <summary>Time for a boot or a migration. An emulated HVM guest needs about five minutes to boot.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(12);

    /// <summary>Makes n1 and n2 hosts of Xen that know the guest and reach each other by ssh.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="type">"pvh", "hvm" or "pv".</param>
    /// <param name="address">The guest's.</param>
    /// <param name="disk">Path of its disk on the hosts.</param>
    public static async Task InstallAsync(Cluster cluster, string type, string address, string disk)
    {
        await cluster.StartSshAsync();
        foreach (var node in MachineStack.Both)
        {
            File.Copy(MachineImage.Kernel, Path.Combine(cluster.Lab[node].Home, "vmlinuz"));
        }

        await cluster.RunOnBothAsync($"{LabPaths.OnHost(LabPaths.Asset("start-xen"))} {type} {address}/24 {disk}");
    }

    /// <summary>Returns which boot of the guest this is.</summary>
    public Task<string> BootAsync() => AskAsync("boot");

    /// <summary>Returns the number that it found on its disk when it booted.</summary>
    public async Task<int> FoundAsync() => Number(await AskAsync("found"));

    /// <summary>Returns the last number that it has written to its disk.</summary>
    public async Task<int> WrittenAsync() => Number(await AskAsync("written"));

    private static int Number(string text) => int.Parse(text.Trim(), CultureInfo.InvariantCulture);

    /// <summary>Returns what the guest tells, as soon as it answers.</summary>
    private async Task<string> AskAsync(string what) => (await client.ExecuteAsync(
        ["sh", "-c", $"until curl -sf --max-time 5 http://{address}/{what}; do sleep 0.2; done"],
        Patience, TestContext.Current.CancellationToken)).EnsureSuccess().Output;
}
