using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Microsoft.Extensions.Logging.Abstractions;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Resources;

public sealed class FailureCleanerTests
{
    /// <summary>
    /// Found by a simulated cluster: a node that came back took what its core before had recorded for seen, so that
    /// nobody looked, and a start that had been under way when it was lost was waited for without an end.
    /// </summary>
    [Fact]
    public async Task Cleanup_OfWhatAnEarlierCoreRecorded_WaitsUntilItWasLookedAt()
    {
        await using var state = await TestState.StartAsync();
        var before = new ResourceRecord
        {
            Incarnation = "a0",
            State = RecordedState.Stopped,
            Pending = PendingOrder.Start,
            Failures = 1,
        };
        var seen = new ResourceRecord { Incarnation = "a1", State = RecordedState.Stopped, Failures = 1 };
        foreach (var (resource, record) in new[] { ("web", before), ("db", seen) })
        {
            var declared = new Object
            {
                Metadata = new ObjectMeta { Name = resource },
                Resource = new ResourceSpec { Agent = "lab:any" },
            };
            await state.PutAsync(ObjectCodec.Key(declared), declared);
            await state.PutAsync(StateKeys.Resource("a", resource), record);
            await state.PutAsync(StateKeys.Cleanup("a", resource), new CleanupRecord());
        }

        using var cleaner = new FailureCleaner(
            state.Tracker, state.Local, new ResourceLocks(), state.Writer, state.Self, TimeProvider.System,
            NullLogger<FailureCleaner>.Instance);
        await cleaner.StartAsync(TestContext.Current.CancellationToken);

        await CleanedAsync(state, "db");
        Assert.Equal(before, state.Tracker.Current.Resources[new ResourceOnNode("a", "web")]);

        state.Local.Set("web", seen.Clone());
        await CleanedAsync(state, "web");
        Assert.Equal(0u, state.Tracker.Current.Resources[new ResourceOnNode("a", "web")].Failures);
    }

    [Fact]
    public async Task Cleanup_DuringAMonitorThatWritesBackWhatItRead_IsNotUndoneAndHoldsUpNoOther()
    {
        await using var state = await TestState.StartAsync();
        var locks = new ResourceLocks();
        var answered = new TaskCompletionSource<bool>();
        var monitor = locks.RunAsync("web", () => answered.Task, CancellationToken.None);
        var read = new ResourceRecord { State = RecordedState.Started, Failures = 1 };
        foreach (var resource in new[] { "web", "db" })
        {
            state.Local.Set(resource, read.Clone());
            await state.PutAsync(StateKeys.Cleanup("a", resource), new CleanupRecord());
        }
        using var cleaner = new FailureCleaner(
            state.Tracker, state.Local, locks, state.Writer, state.Self, TimeProvider.System,
            NullLogger<FailureCleaner>.Instance);
        await cleaner.StartAsync(TestContext.Current.CancellationToken);
        await CleanedAsync(state, "db");

        state.Local.Set("web", read.Clone());
        answered.SetResult(true);
        await monitor;

        await CleanedAsync(state, "web");
        Assert.Equal(0u, state.Local.Find("web")!.Failures);
    }

    private static Task CleanedAsync(TestState state, string resource) => Eventually.TrueAsync(
        () => !state.Tracker.Current.Cleanups.ContainsKey(new ResourceOnNode("a", resource)),
        $"the cleanup of {resource} is done");
}
