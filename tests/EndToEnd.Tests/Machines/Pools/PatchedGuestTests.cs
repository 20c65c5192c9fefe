using Microkernel.Clients.Tests.Libraries;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests.Stacks;

namespace Microkernel.EndToEnd.MachineTests.Pools;

/// <summary>The sample guest_and_patch.py on the real DRBD and libvirt, with a guest that fits the lab.</summary>
public sealed class PatchedGuestTests : GuestTest
{
    [Fact(Explicit = true)]
    public async Task PythonSample_CreatesAGuestAndPatchesBothHosts_WhileTheGuestKeepsRunning()
    {
        var library = LabPaths.OnHost(await BuiltLibraries.Current.FileAsync("python"));
        await FormAsync(ClusterPrograms.LibvirtDriver);
        await StartLibvirtAsync();
        await MkctlAsync(CreatePool);
        await Task.WhenAll(
            Cluster.Nodes.Values.Select(node => node.InstallDriver(ClusterPrograms.Drill).StartAsync(Cancellation)));
        var token = (await MkctlAsync("token create --role admin --name sample --output name")).Trim();

        var sample = Cluster.Lab[CoreConfiguration.Witness].ExecuteAsync(
            ["/usr/bin/python3", "-B", "-c", Script(library, token)], Patience * 8, Cancellation);
        await Task.WhenAll(MachineStack.Both.Select(node => RebootOnRequestAsync(node, sample)));

        TestContext.Current.TestOutputHelper?.WriteLine((await sample).EnsureSuccess().Output);
        await Cluster.RunOnBothAsync("[ -e /etc/patched ] && [ ! -e /run/patched ]");
        await OpenConsoleAsync("hello");
        await ShowsAsync("heard=hello");
        Assert.Equal(1, Last("boots"));
        Assert.DoesNotContain("FencingStarted", await MkctlAsync("events -o json"), StringComparison.Ordinal);
    }

    private static string Script(string library, string token) => $"""
        import grpc, sys, zipfile
        zipfile.ZipFile("{library}").extractall("/run/library")
        sys.path += ["/run/library", "{LabPaths.RepositoryOnHost}/samples/clients/python"]
        from guest_and_patch import create_guest, patch
        cluster = grpc.secure_channel("127.0.0.1:{CoreConfiguration.ApiPort}", grpc.composite_channel_credentials(
            grpc.ssl_channel_credentials(open("{CoreConfiguration.PkiDirectory}/ca.crt", "rb").read()),
            grpc.access_token_call_credentials("{token}")))
        create_guest(cluster, "web", "fast", "{LabPaths.OnHost(Image)}", "24M", "128M",
                     cpu_model="qemu64", bridges=["br0"])
        patch(cluster, command=["touch", "/etc/patched", "/run/patched"], nodes=["n1", "n2"], allow_warnings=True,
              reboot_command="sync; touch /run/host/reboot")
        """;

    /// <summary>These machines have no systemd that could reboot them.</summary>
    private async Task RebootOnRequestAsync(string node, Task sample)
    {
        var host = Cluster.Lab[node];
        await Eventually.TrueAsync(
            () => Task.FromResult(sample.IsCompleted || File.Exists(Path.Combine(host.Home, "reboot"))),
            $"{node} is asked to reboot", (int)Patience.TotalSeconds * 8);
        if (!sample.IsCompleted)
        {
            await host.KillAsync(Cancellation);
            await EventuallyAsync(async () => !await host.IsOnAsync(Cancellation), $"{node} off");
            await host.TurnOnAsync(Cancellation);
        }
    }
}
