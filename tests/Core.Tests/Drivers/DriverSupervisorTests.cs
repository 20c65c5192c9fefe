using System.Diagnostics;
using Microkernel.Core.Drivers.Supervision;
using Microkernel.Core.Drivers.Swapping;

namespace Microkernel.Core.Tests.Drivers;

/// <summary>Drivers that the core starts itself, as real processes.</summary>
public sealed class DriverSupervisorTests : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("mks").FullName;
    private int _rounds;

    private string Versions => Path.Combine(_folder, "test");

    /// <summary>A swap that the supervisor has begun outlives the core here, and may yet launch a program.</summary>
    public async ValueTask DisposeAsync() => await Eventually.TrueAsync(
        () =>
        {
            var alive = DriverProcess.ReadAll(Path.Combine(_folder, "run"), "test").Where(one => one.IsAlive).ToList();
            alive.ForEach(process => ProcessTable.Kill(process.ProcessId, process.Started));
            return alive.Count == 0 && TryRemoveFolder();
        },
        "the drivers have ended, and their folder is gone");

    [Fact]
    public async Task Driver_ThatEnds_IsStartedAgain()
    {
        Install("1.0.0");
        Manifest();
        await using var core = await CoreBench.StartAsync(_folder);
        var told = new List<string>();
        core.State.Events.Recorded += happened => told.Add(happened.Message);
        await ActsAsync(core, "1.0.0");
        var first = core.ActingProcess;
        Kill(first);
        await Eventually.TrueAsync(() => core.ActingProcess is > 0 and var now && now != first, "another process acts");
        Assert.Contains(told, line => line.StartsWith($"driver test on a (pid {first})", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Driver_WhoseCoreEnds_LivesOnAndIsFoundByTheNextCore()
    {
        Install("1.0.0");
        Manifest();
        int process;
        string instance;
        await using (var core = await CoreBench.StartAsync(_folder))
        {
            await ActsAsync(core, "1.0.0");
            (process, instance) = (core.ActingProcess, core.Host.Active("test")!.Handshake!.InstanceId);
        }
        await using (var next = await CoreBench.StartAsync(_folder, epoch: 2))
        {
            await ActsAsync(next, "1.0.0");
            Assert.Equal((process, instance), (next.ActingProcess, next.Host.Active("test")!.Handshake!.InstanceId));
            // And it is watched over as before.
            Kill(process);
            await Eventually.TrueAsync(() => next.ActingProcess is > 0 and var now && now != process,
                "another process acts");
        }
    }

    [Fact]
    public async Task Driver_NewerVersionInItsFolder_IsSwappedInByItselfAndTheOldOneEnds()
    {
        Install("1.0.0");
        Manifest();
        await using var core = await CoreBench.StartAsync(_folder);
        await ActsAsync(core, "1.0.0");
        var old = core.ActingProcess;
        Install("1.1.0");
        await ActsAsync(core, "1.1.0");
        await Eventually.TrueAsync(() => ProcessTable.StartOf(old) is null, "the old process has ended");
        await Eventually.TrueAsync(() => !core.Host.IsSwapping("test"), "the swap has ended");
        Install("1.0.5");
        await StaysAsync(core, "1.1.0");
    }

    [Fact]
    public async Task Driver_NewerFileBehindTheSameLink_IsSwappedIn()
    {
        Install("1.0.0");
        Install("1.10.0");
        var file = Path.Combine(Versions, "1.0.0", "microkernel-driver-test");
        var link = File.CreateSymbolicLink(Path.Combine(_folder, "link"), file).FullName;
        var manifests = Directory.CreateDirectory(Path.Combine(_folder, "drivers.d")).FullName;
        File.WriteAllText(Path.Combine(manifests, "test.yaml"), $"program: {link}\n");
        await using var core = await CoreBench.StartAsync(_folder);
        await ActsAsync(core, "1.0.0");
        File.Move(Path.Combine(Versions, "1.10.0", "microkernel-driver-test"), file, overwrite: true);
        await ActsAsync(core, "1.10.0");
    }

    [Fact]
    public async Task Driver_NewerVersionAndManualSwap_WaitsForTheOperatorWhoCanAlsoGoBack()
    {
        Install("1.0.0");
        Manifest("swap: manual");
        await using var core = await CoreBench.StartAsync(_folder, automatic: false);
        await ActsAsync(core, "1.0.0");
        Install("1.1.0");
        await StaysAsync(core, "1.0.0");
        foreach (var version in (string[])["1.1.0", "1.0.0"])
        {
            var manifest = core.Supervisor.ManifestOf("test")!;
            var result = await core.Swapper.SwapAsync(
                "test", new SwapTarget(null, DriverProgram.OfVersion(manifest, version)), manifest, onlyNewer: false,
                    null,
                TestContext.Current.CancellationToken);
            Assert.True(result.Swapped, result.Reason);
            Assert.Equal(version, core.Host.Active("test")!.Handshake!.Version);
        }
    }

    [Fact]
    public async Task Version_ThatWasRefused_IsNotStartedAfterACrashARestartOrABoot()
    {
        var starts = Path.Combine(_folder, "starts");
        Install("1.0.0");
        Manifest();
        int process;
        await using (var core = await CoreBench.StartAsync(_folder))
        {
            await ActsAsync(core, "1.0.0");
            Install("2.0.0", first: $"echo >>{starts}; exit 3");
            await Eventually.TrueAsync(() => core.Supervisor.ProblemOf("test").Length > 0, "it is refused");
            var first = core.ActingProcess;
            Kill(first);
            await Eventually.TrueAsync(() => core.ActingProcess is > 0 and var now && now != first, "another acts");
            process = core.ActingProcess;
            await StaysAsync(core, "1.0.0");
        }

        await using (var restarted = await CoreBench.StartAsync(_folder, epoch: 2))
        {
            await ActsAsync(restarted, "1.0.0");
            await StaysAsync(restarted, "1.0.0");
        }

        Kill(process);
        await Eventually.TrueAsync(() => ProcessTable.StartOf(process) is null, "the driver has ended");
        Directory.Delete(Path.Combine(_folder, "run"), recursive: true);
        await using var booted = await CoreBench.StartAsync(_folder, epoch: 3);

        await ActsAsync(booted, "1.0.0");
        await StaysAsync(booted, "1.0.0");
        Assert.Single(File.ReadAllLines(starts));
    }

    [Fact]
    public async Task Swap_ToAProgramThatEndsAtOnce_OldGoesOn()
    {
        Install("1.0.0");
        Manifest();
        await using var core = await CoreBench.StartAsync(_folder);
        await ActsAsync(core, "1.0.0");
        var before = core.ActingProcess;
        var broken = Script("broken", "exit 3");
        var result = await core.Swapper.SwapAsync(
            "test", new SwapTarget(null, DriverProgram.At(broken)), null, onlyNewer: false, null,
            TestContext.Current.CancellationToken);
        Assert.False(result.Swapped);
        Assert.Contains("code 3", result.Reason, StringComparison.Ordinal);
        Assert.Equal(before, core.ActingProcess);
    }

    [Fact]
    public async Task Swap_OldInstanceDiesBeforeTheNewOneAttaches_TheNewOneIsKept()
    {
        // It starts only once. A program that is rewritten instead would make the supervisor begin a swap of its own.
        var started = Path.Combine(_folder, "started");
        Install("1.0.0", first: $"[ -e {started} ] && exit 3");
        Manifest();
        await using var core = await CoreBench.StartAsync(_folder);
        await ActsAsync(core, "1.0.0");
        File.WriteAllText(started, "");
        var program = Path.Combine(AppContext.BaseDirectory, "microkernel-driver-test");
        var successor = Script(
            "successor", $"kill -9 {core.ActingProcess}\nexport TEST_DRIVER_VERSION=2.0.0\nexec {program} \"$@\"");

        var result = await core.Swapper.SwapAsync(
            "test", new SwapTarget(null, DriverProgram.At(successor)), null, onlyNewer: false, null,
            TestContext.Current.CancellationToken);

        Assert.True(result.Swapped, result.Reason);
        await ActsAsync(core, "2.0.0");
    }

    [Fact]
    public void Manifest_WithANoBreakSpace_NamesIt()
    {
        Manifest("swap:\u00A0manual");
        var path = Path.Combine(_folder, "drivers.d", "test.yaml");
        var error = Assert.Throws<DriverManifestException>(() => DriverManifestReader.Read(path));
        Assert.StartsWith($"{path}:2:6: This is a no-break space", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Manifest_WithAMistake_NamesFileLineFieldAndWhatWasExpected()
    {
        Manifest("memory-max: lots");
        var path = Path.Combine(_folder, "drivers.d", "test.yaml");
        var error = Assert.Throws<DriverManifestException>(() => DriverManifestReader.Read(path));
        Assert.Equal($"{path}:2: memory-max = 'lots': expected a number of bytes, KiB, MiB or GiB, such as 256MiB",
            error.Message);
    }

    [Fact]
    public void Limits_InAControlGroup_AreWrittenBeforeTheProcessIsPutThere()
    {
        // A hierarchy of plain files: this kernel may have none, and the real one would limit this test.
        var mount = Directory.CreateDirectory(Path.Combine(_folder, "cgroup")).FullName;
        var group = Directory.CreateDirectory(Path.Combine(mount, "driver-test")).FullName;
        string[] files =
        [
            Path.Combine(mount, "cgroup.controllers"), Path.Combine(mount, "cgroup.subtree_control"),
            .. ((string[])["memory.max", "cpu.max", "pids.max", "cgroup.procs"]).Select(name =>
                Path.Combine(group, name)),
        ];
        foreach (var file in files)
        {
            File.WriteAllText(file, "");
        }

        var logger = new Microsoft.Extensions.Logging.Abstractions.NullLogger<ControlGroups>();
        new ControlGroups(logger, mount, "/").Limit(
            new DriverManifest
            {
                Name = "test",
                Program = "/x",
                MemoryBytesMax = 1 << 20,
                ProcessorsMax = 0.5,
                ProcessesMax = 9
            },
            4711);
        Assert.Equal(["1048576", "50000 100000", "9", "4711"], files[2..].Select(File.ReadAllText));
    }

    /// <summary>The kernels of the laboratory's virtual machines have what this needs.</summary>
    [Fact]
    public async Task Limits_InTheKernelsControlGroups_EndAProcessThatTakesMoreMemory()
    {
        const string Mount = "/sys/fs/cgroup";
        Assert.SkipUnless(
            File.Exists($"{Mount}/cgroup.controllers") && Environment.IsPrivilegedProcess,
            $"no cgroup v2 hierarchy at {Mount}, or not root");
        using var greedy = Subprocess.Start(
            new ProcessStartInfo("sh", ["-c", "read go; exec tail /dev/zero"]) { RedirectStandardInput = true });
        var logger = new Microsoft.Extensions.Logging.Abstractions.NullLogger<ControlGroups>();
        new ControlGroups(logger, Mount).Limit(
            new DriverManifest { Name = "greedy", Program = "/x", MemoryBytesMax = 16 << 20 }, greedy.Id);
        Assert.Contains("/driver-greedy", await File.ReadAllTextAsync(
            $"/proc/{greedy.Id}/cgroup", TestContext.Current.CancellationToken),
            StringComparison.Ordinal);

        await greedy.StandardInput.WriteLineAsync("go");

        await greedy.WaitForExitAsync(TestContext.Current.CancellationToken);
        const int Killed = 128 + 9;
        Assert.Equal(Killed, greedy.ExitCode);
    }

    private static Task ActsAsync(CoreBench core, string version) => Eventually.TrueAsync(
        () => core.Host.Active("test")?.Handshake?.Version == version && core.ActingProcess > 0,
            $"version {version} acts");

    private static void Kill(int process)
    {
        using var found = Process.GetProcessById(process);
        found.Kill();
    }

    /// <summary>
    /// Checks that no swap begins. A manifest that is refused shows that the supervisor has made another round.
    /// </summary>
    private async Task StaysAsync(CoreBench core, string version)
    {
        foreach (var name in Enumerable.Range(0, 3).Select(_ => $"round{++_rounds}"))
        {
            File.WriteAllText(Path.Combine(_folder, "drivers.d", $"{name}.yaml"), "nonsense: 1");
            await Eventually.TrueAsync(() => core.Supervisor.ProblemOf(name).Length > 0, name);
            Assert.False(core.Host.IsSwapping("test"));
        }
        Assert.Equal(version, core.Host.Active("test")!.Handshake!.Version);
    }

    private void Install(string version, string first = "")
    {
        var folder = Directory.CreateDirectory(Path.Combine(Versions, version)).FullName;
        var program = Path.Combine(AppContext.BaseDirectory, "microkernel-driver-test");
        Script(
            Path.Combine(folder, "microkernel-driver-test"),
            $"{first}\nexport TEST_DRIVER_VERSION={version}\nexec {program} \"$@\" --log-level error");
    }

    private void Manifest(string more = "")
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, "drivers.d")).FullName;
        File.WriteAllText(Path.Combine(folder, "test.yaml"), $"program: {Versions}\n{more}\n");
    }

    private string Script(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path + ".new", $"#!/bin/sh\n{text}\n");
        File.SetUnixFileMode(path + ".new", (UnixFileMode)0b111_101_101);
        File.Move(path + ".new", path, overwrite: true);
        return path;
    }

    private bool TryRemoveFolder()
    {
        try
        {
            Directory.Delete(_folder, recursive: true);
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
