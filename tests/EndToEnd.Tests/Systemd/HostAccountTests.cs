using Grpc.Core;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>Signing in as the packages set it up: the restricted unit, and Debian's own rules of PAM.</summary>
[Collection(nameof(TwoSystemdHosts))]
public sealed class HostAccountTests(KeptCluster kept) : SharedClusterTest(kept, new UnitStack(), hosts: 2)
{
    [Fact]
    public async Task Account_InTheGroupOfAdministrators_SignsInWithItsPasswordOnly()
    {
        var cluster = await TakeClusterAsync();
        var host = cluster.Hosts[0];
        await cluster.WaitForAsync(
            host.Name,
            status => status.Nodes.Single(node => node.Name == host.Name).Drivers.Any(
                driver => driver is { Name: "signin", State: DriverState.Active }),
            "its sidecar for signing in");
        await host.ShellAsync(
            "groupadd microkernel-admin; useradd -G microkernel-admin duty; echo 'duty:night shift' | chpasswd",
            Cancellation);

        var refusal = await Assert.ThrowsAsync<RpcException>(() => cluster.Workstation.SignInAsync(
            host, "duty", "day shift"));
        await cluster.Workstation.SignInAsync(host, "duty", "night shift");

        Assert.Equal(StatusCode.Unauthenticated, refusal.StatusCode);
        Assert.Matches("duty.*admin|admin.*duty", await cluster.Admin.ShellAsync("mkctl token list"));
    }
}
