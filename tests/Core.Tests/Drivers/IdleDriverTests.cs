using System.Diagnostics;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Core.Tests.Drivers;

/// <summary>A driver that nothing needs, as a real process that others have started.</summary>
public sealed class IdleDriverTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Process _process;

    public IdleDriverTests()
    {
        _process = Subprocess.Start("/usr/bin/env",
        [
            $"TEST_DRIVER_WORK={_folder.File("work")}",
            Path.Combine(AppContext.BaseDirectory, "microkernel-driver-test"),
            "--driver-dir", _folder.File("run"), "--log-level", "error",
        ]);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private bool IsShell => File.ReadAllText($"/proc/{_process.Id}/comm") == "sh\n";

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Call_ToAnIdleDriver_StartsItInTheSameProcessAndGeneration()
    {
        await using var core = await CoreBench.StartAsync(_folder.Path);
        var driver = await ActingAsync(core);
        var generation = driver.Generation;
        for (var round = 0; round < 2; round++)
        {
            await IdleAsync(driver);
            Assert.Equal(DriverState.Active, driver.State);
            Assert.Equal(
                ["generation", "test.class"],
                Directory.GetFiles(_folder.File("run/test")).Select(Path.GetFileName).Order());

            var listed = await driver.Control.ListAgentsAsync(new ListAgentsRequest(), cancellationToken: Cancel);

            Assert.Single(listed.Agents);
            var held = await driver.Control.HandshakeAsync(
                new HandshakeRequest { Cluster = "c", Node = "n1", CoreEpoch = 1, ProtocolVersions = { 1 } },
                cancellationToken: Cancel);
            Assert.Equal((_process.Id, generation, Activation.Active), (held.Pid, held.Generation, held.Activation));
            Assert.Same(driver, Assert.Single(core.Host.Drivers));
        }
    }

    [Fact]
    public async Task Call_WhileTheDriverIsStillStopping_IsAnswered()
    {
        await using var core = await CoreBench.StartAsync(_folder.Path);
        var driver = await ActingAsync(core);
        var called = new TaskCompletionSource<Task<ListAgentsResponse>>();
        core.Host.Changed += () =>
        {
            if (driver.IsIdle && !called.Task.IsCompleted)
            {
                called.SetResult(driver.Control.ListAgentsAsync(new(), cancellationToken: Cancel).ResponseAsync);
            }
        };

        driver.OfferIdle(TimeSpan.Zero);

        Assert.Single((await await called.Task.WaitAsync(Cancel)).Agents);
    }

    [Fact]
    public async Task Driver_ThatTheHostDependsOn_RefusesToBeIdle()
    {
        await File.WriteAllTextAsync(_folder.File("work"), "", Cancel);
        await using var core = await CoreBench.StartAsync(_folder.Path);
        var driver = await ActingAsync(core);

        var refusal = await Assert.ThrowsAsync<RpcException>(() => driver.Control.IdleAsync(
            new IdleRequest { DriverGeneration = driver.Generation }, cancellationToken: Cancel).ResponseAsync);

        Assert.Equal(StatusCode.FailedPrecondition, refusal.StatusCode);
    }

    [Theory]
    [InlineData(9)]
    [InlineData(15)]
    public async Task IdleDriver_ThatGetsASignal_EndsAndIsUnreachable(int signal)
    {
        await using var core = await CoreBench.StartAsync(_folder.Path);
        var driver = await ActingAsync(core);
        await IdleAsync(driver);

        Assert.Equal(0, Linux.SystemCalls.Kill(_process.Id, signal));

        await Eventually.TrueAsync(() => driver.State == DriverState.Unreachable, "the driver is unreachable");
        await _process.WaitForExitAsync(Cancel);
        Assert.False(driver.IsIdle);
    }

    [Fact]
    public async Task IdleDriver_WhoseCoreEnds_RunsForTheNextCore()
    {
        await using (var first = await CoreBench.StartAsync(_folder.Path))
        {
            await IdleAsync(await ActingAsync(first));
        }

        await using var next = await CoreBench.StartAsync(_folder.Path, epoch: 2);

        Assert.Equal(_process.Id, (await ActingAsync(next)).ServedBy);
    }

    private static async Task<DriverConnection> ActingAsync(CoreBench core)
    {
        await Eventually.TrueAsync(() => core.Host.Active("test") is not null, "the driver acts");
        return core.Host.Active("test")!;
    }

    private async Task IdleAsync(DriverConnection driver)
    {
        driver.OfferIdle(TimeSpan.Zero);
        await Eventually.TrueAsync(() => driver.IsIdle && IsShell, "a shell waits in place of the driver");
    }
}
