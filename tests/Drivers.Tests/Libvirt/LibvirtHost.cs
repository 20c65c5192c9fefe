using System.Diagnostics;
using System.Text.RegularExpressions;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Grpc.Net.Client;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Restic.Tests;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>
/// The driver's program with the real libvirtd and QEMU, in namespaces of their own. Each volume is a loop device, and
/// a script stands in for the hook of the DRBD driver.
/// </summary>
public sealed class LibvirtHost : IAsyncLifetime
{
    /// <summary>The first obeys the power button. Both write to their disks, and count their boots there.</summary>
    public const string Obedient = "stock/ticking-guest.s", Deaf = "counting-guest.s";

    private const string Hook = """
        cd "${0%/*}"; volume=$(basename "$0" .hook)
        case $1 in
        open) touch $volume.open;;
        close) while [ -e $volume.hangs ]; do sleep 1; done
            [ ! -e $volume.held ] || { echo Device is held open by someone >&2; exit 1; }
            rm $volume.open;;
        esac
        """;

    private readonly TestFolder _folder = new();
    private readonly List<string> _loops = [];
    private Process? _host, _driver;
    private TestDriver? _served;
    private GrpcChannel? _channel;
    private ulong _generation;

    public GuestService.GuestServiceClient Guests => new(_channel);

    internal FakeCore Core { get; } = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static bool IsPossible => Environment.IsPrivilegedProcess && File.Exists("/dev/loop-control");

    private string[] Enter =>
        ["--target", $"{_host!.Id}", "--mount", "--net", $"--pid=/proc/{_host.Id}/ns/pid_for_children"];

    public string PathOf(string name) => _folder.File(name);

    public async ValueTask InitializeAsync()
    {
        if (!IsPossible)
        {
            return;
        }

        _host = Subprocess.StartQuietly(
            "unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
            $"{Repository.Root}/tests/Drivers.Tests/Libvirt/libvirt-host", "sh", "-c",
            $"touch {PathOf("up")}; exec sleep infinity");
        await Eventually.TrueAsync(() => File.Exists(PathOf("up")), "libvirtd answers", seconds: 180);
        _served = await Core.ServeAsync();
        await StartDriverAsync();
    }

    public static void SkipUnlessPossible()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root");
        Assert.SkipUnless(IsPossible, "this host gives no loop device");
    }

    public async Task<string> RunAsync(string script) => (await Subprocess.RunAsync(
        "nsenter", [.. Enter, "sh", "-ec", $"cd {_folder.Path}; export LIBVIRT_DEFAULT_URI=qemu:///system; {script}"]))
        .Succeeded().Trim();

    /// <summary>Makes a volume with a guest on it, and returns the request for the guest's start.</summary>
    public async Task<ExecuteRequest> DeclareAsync(string name, string source, params string[] parameters)
    {
        SkipUnlessPossible();
        await RunAsync($"""
            as --32 -o {name}.o {Repository.Root}/tests/Lab/assets/{source}
            ld -m elf_i386 -Ttext 0x7c00 -e 0x7c00 --oformat binary -o {name}.disk {name}.o
            truncate -s 1M {name}.disk; head -c 3M /dev/urandom >>{name}.disk; truncate -s 8M {name}.disk
            """);
        var loop = (await Subprocess.RunAsync("losetup", "-f", "--show", PathOf($"{name}.disk"))).Succeeded().Trim();
        lock (_loops)
        {
            _loops.Add(loop);
        }

        await RunAsync($"ln -s {loop} /dev/microkernel/{name}; ln -s {loop} {name}.copy");
        await File.WriteAllTextAsync(PathOf($"{name}.hook"), Hook, Cancel);
        Core.Declare(name);
        var guest = new ExecuteRequest { Resource = name, Agent = "libvirt:domain" };
        foreach (var pair in (string[])["memory=32M", $"volumes={name}", "accelerator=tcg", .. parameters])
        {
            guest.Parameters[pair.Split('=')[0]] = pair.Split('=')[1];
        }

        return guest;
    }

    /// <summary>Starts a new guest, and waits until it has booted.</summary>
    public async Task<ExecuteRequest> StartAsync(string name, string source, params string[] parameters)
    {
        var guest = await DeclareAsync(name, source, parameters);
        var started = await DoAsync(guest, ResourceAction.Start);
        Assert.True(started.Outcome == Outcome.Ok, started.Reason);
        await BootedAsync(name, times: 1);
        return guest;
    }

    /// <summary>Gives the host the repository nas, in the directory "target", unless that exists.</summary>
    public async Task CreateRepositoryAsync()
    {
        SkipUnlessPossible();
        if (!Directory.Exists(PathOf("target")))
        {
            await new TestRepository(_folder.Path).CreateAsync(PathOf("target"));
            await RunAsync("mkdir -p /run/microkernel; ln -sf $PWD/repositories /run/microkernel");
        }
    }

    public Task BootedAsync(string name, int times) => Eventually.TrueAsync(
        async () => await RunAsync($"dd if=/dev/microkernel/{name} bs=4k count=1 iflag=direct | od -An -tu4 -j512 -N4")
            == $"{times}",
        $"{name} has booted {times} times", seconds: 120);

    public async Task<ExecuteResponse> DoAsync(
        ExecuteRequest resource, ResourceAction action, int seconds = 180, params string[] meta)
    {
        var request = new ExecuteRequest(resource)
        {
            OperationId = $"{Guid.NewGuid():N}",
            Action = action,
            Token = new() { Term = 1, Step = 1 },
            DriverGeneration = _generation,
            Timeout = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds)),
            Meta = { meta.ToDictionary(pair => pair.Split('=')[0], pair => pair.Split('=')[1]) },
        };
        return await new ResourceService.ResourceServiceClient(_channel).ExecuteAsync(request, null, null, Cancel);
    }

    /// <summary>Waits until an attribute matches a pattern, and returns it.</summary>
    public async Task<string> ReportsAsync(string attribute, string pattern)
    {
        var value = "";
        await Eventually.TrueAsync(
            async () =>
            {
                using var watch = new DriverService.DriverServiceClient(_channel).WatchState(new(), null, null, Cancel);
                await watch.ResponseStream.MoveNext();
                value = watch.ResponseStream.Current.Snapshot.Attributes
                    .FirstOrDefault(one => one.Name == attribute)?.Value ?? "";
                return Regex.IsMatch(value, pattern);
            },
            () => $"{attribute} matches '{pattern}', but is '{value}'", seconds: 120);
        return value;
    }

    /// <summary>Kills the driver alone, as the kernel does when memory runs out, and starts another.</summary>
    public async Task ReplaceDriverAsync()
    {
        await RunAsync("kill -KILL $(cat driver.pid)");
        await _driver!.WaitForExitAsync(Cancel);
        await StartDriverAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _channel?.Dispose();
        foreach (var process in new[] { _host, _driver }.OfType<Process>())
        {
            process.Kill();
            await process.WaitForExitAsync();
            process.Dispose();
        }

        await (_served?.DisposeAsync() ?? ValueTask.CompletedTask);
        _loops.ForEach(loop => Subprocess.Run("losetup", "--detach", loop));
        _folder.Dispose();
    }

    private async Task StartDriverAsync()
    {
        _generation++;
        _channel?.Dispose();
        _driver?.Dispose();
        _driver = Subprocess.StartQuietly(
            "nsenter",
            [
                .. Enter, "sh", "-c", $"echo $$ >{PathOf("driver.pid")}; exec \"$@\"", "sh",
                TestedProgram.PathOf("microkernel-driver-libvirt"), "--driver-dir", PathOf("drivers"),
                "--instance", $"g{_generation}", "--volume-dir", _folder.Path,
            ]);
        var socket = PathOf($"drivers/libvirt/g{_generation}.sock");
        await Eventually.TrueAsync(() => File.Exists(socket), "the driver serves", seconds: 60);
        _channel = DriverChannel.Dial(socket);
        var driver = new DriverService.DriverServiceClient(_channel);
        await driver.HandshakeAsync(new()
        {
            Cluster = "lab",
            Node = "n1",
            CoreEpoch = 1,
            ProtocolVersions = { 1 },
            CoreSocket = _served!.Host.SocketPath,
        });
        await driver.ActivateAsync(new() { Generation = _generation, Activation = Activation.Active });
    }
}
