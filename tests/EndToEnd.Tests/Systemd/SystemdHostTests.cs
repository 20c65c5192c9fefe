using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>The hosts themselves: they notice what the other tests look for, and stay off the machine.</summary>
public sealed class SystemdHostTests : LabTest
{
    [Fact]
    [Expects(Harm.Fencing)]
    public async Task Fence_OfTheServingHost_CutsItsPowerAndLosesWhatTheServiceHadCounted()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack());
        var first = await cluster.Stack.ServingAsync();

        await cluster.Beside(first).ShellAsync($"mkctl fence {first.Name} --yes", Cancellation);

        await cluster.Stack.ServingAsync(other: first);
        Assert.Equal([SystemdHost.PowerCut], first.BootEnds);
        await Eventually.TrueAsync(
            () => cluster.Stack.Numbers.Distinct().Count() < cluster.Stack.Numbers.Count,
            "the client gets a number twice");
    }

    [Fact]
    public async Task Host_IsRootOnlyOfItsOwnNamespaces_AndLeavesNoControlGroup()
    {
        string group;
        await using (var cluster = await TestCluster.BootAsync(new UnitStack(), hosts: 1))
        {
            var host = cluster.Hosts[0];
            var systemd = await host.FirstProcessAsync(Cancellation);
            group = host.ControlGroup;

            Assert.DoesNotMatch(@"^\s*0\s+0\s", await File.ReadAllTextAsync($"/proc/{systemd}/uid_map", Cancellation));
            Assert.All(
                (string[])["cgroup", "ipc", "mnt", "net", "pid", "user", "uts"],
                kind => Assert.NotEqual(
                    new FileInfo($"/proc/self/ns/{kind}").LinkTarget,
                    new FileInfo($"/proc/{systemd}/ns/{kind}").LinkTarget));
            Assert.Equal("0::/init.scope", await host.ShellAsync("grep ^0: /proc/1/cgroup", Cancellation));
            Assert.Contains(
                Path.GetFileName(group), await File.ReadAllTextAsync($"/proc/{systemd}/cgroup", Cancellation),
                StringComparison.Ordinal);
            Assert.DoesNotContain(
                host.Home, await File.ReadAllTextAsync("/proc/self/mounts", Cancellation), StringComparison.Ordinal);
        }

        Assert.False(Directory.Exists(group));
    }
}
