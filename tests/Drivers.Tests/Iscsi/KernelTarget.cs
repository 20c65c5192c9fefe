using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Tests;

/// <summary>
/// The kernel's own target and open-iscsi on one host, over loopback. The kernels of the laboratory's virtual machines
/// have both; elsewhere these tests are skipped.
/// </summary>
public abstract class KernelTarget : IAsyncLifetime
{
    protected const string Iqn = "iqn.2026-01.org.example:disk", Target = "iscsi:target", Session = "iscsi:session";
    private const int DiskBytes = 32 << 20;

    private readonly TestFolder _folder = new();

    /// <summary>The file that is exported.</summary>
    protected string Disk => _folder.File("disk");

    protected IscsiDriver Driver { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Environment.UserName == "root", "only root may export disks");
        Assert.SkipUnless(
            Run("modprobe", "-a", "iscsi_target_mod", "iscsi_tcp") == 0,
            "this kernel has no module iscsi_target_mod or iscsi_tcp");
        Assert.SkipUnless(Run("pgrep", "-x", "iscsid") == 0, "iscsid does not run");
        using (var disk = File.Create(Disk))
        {
            disk.SetLength(DiskBytes);
        }

        Driver = await IscsiDriver.StartAsync(more: Configure);
    }

    /// <summary>Adds other agents to the driver.</summary>
    protected virtual void Configure(DriverHostBuilder builder)
    {
    }

    /// <summary>Ends what depends on the disks, before they go.</summary>
    protected virtual Task CleanAsync() => Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (Driver is not null)
        {
            await CleanAsync();
            await Driver.ActAsync(Session, "login", ResourceAction.Stop, Login());
            await Driver.ActAsync(Target, "disk", ResourceAction.Stop, Export());
            await Driver.DisposeAsync();
        }
        _folder.Dispose();
    }

    /// <summary>What exports the disk; more parameters win over these.</summary>
    protected IEnumerable<(string, string)> Export(params (string, string)[] more) => With(
        [("iqn", Iqn), ("lun.1.device", Disk), ("portals", "127.0.0.2:3260,127.0.0.3:3260")], more);

    /// <summary>What logs in to it; more parameters win over these.</summary>
    protected static IEnumerable<(string, string)> Login(params (string, string)[] more) => With(
        [("target", Iqn), ("portals", "127.0.0.2:3260,127.0.0.3"), ("replacement-timeout", "60s")], more);

    /// <summary>The disks of the target that are here, one for each session and LUN.</summary>
    protected static IReadOnlyList<string> Disks() => Directory.Exists("/dev/disk/by-path")
        ? [.. Directory.EnumerateFileSystemEntries("/dev/disk/by-path", $"*{Iqn}*").Order(StringComparer.Ordinal)]
        : [];

    protected async Task OkAsync(
        string agent, string resource, ResourceAction action, IEnumerable<(string, string)> parameters)
    {
        var response = await Driver.ActAsync(agent, resource, action, parameters);
        Assert.True(response.Outcome == Outcome.Ok, $"{action} {resource}: {response.Outcome} {response.Reason}");
    }

    /// <summary>Runs a program and gives its exit code, 127 as a shell does when there is none.</summary>
    protected static int Run(string program, params string[] arguments) =>
        ToolEnvironment.Find(program) is null ? 127 : Subprocess.Run(program, arguments).ExitCode;

    private static IEnumerable<(string, string)> With(
        IEnumerable<(string Name, string)> basis, IReadOnlyList<(string Name, string)> more) =>
        basis.Where(pair => more.All(other => other.Name != pair.Name)).Concat(more);
}
