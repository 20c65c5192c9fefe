using Microkernel.Core.Machine;
using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Security.Sealing;
using Microkernel.V1;
using Microsoft.Extensions.DependencyInjection;
using Object = Microkernel.V1.Object;

namespace Microkernel.Core.Tests.Resources;

public sealed class ResourceWorkersTests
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
            await state.DeclareAsync(declared);
            await state.WriteAsync(Tables.Resources.Put(new("a", resource), record));
            await state.WriteAsync(Tables.Cleanups.Put(new("a", resource), new CleanupRecord()));
        }

        var runner = new ResourceRunner(null!, null!, null!, null!, null!, null!, null!, null!, null!, null!);
        await using var services = new ServiceCollection().AddLogging().AddSingleton(runner).AddSingleton(state.Local)
            .AddSingleton(state.Tracker).AddSingleton(state.Events).AddSingleton(state.Self).AddSingleton(state.Context)
            .AddSingleton(TimeProvider.System).AddSingleton(new DataKeyRing([])).AddSingleton<SecretVault>()
            .AddSingleton<IClaimFolder>(new ClaimFolder("/dev/null/claims")).AddSingleton<HostClaims>()
            .AddSingleton(new LocalFiles(null!, null!, state.Tracker, null!, null!, null!, null!, null!, null!))
            .BuildServiceProvider();
        var workers = new ResourceWorkers(services, null!, state.Tracker, state.Writer, state.Self, state.Context);

        await CleanedAsync("db");
        Assert.Equal(before, state.Tracker.Current.Resources[new ResourceOnNode("a", "web")]);

        await state.WriteAsync(Tables.Resources.Put(new("a", "web"), seen));
        await CleanedAsync("web");
        Assert.Equal(0u, state.Tracker.Current.Resources[new ResourceOnNode("a", "web")].Failures);

        async Task CleanedAsync(string resource)
        {
            await state.Context.InvokeAsync(() => workers.ReconcileAsync(state.Tracker.Current, default));
            await Eventually.TrueAsync(
                () => !state.Tracker.Current.Cleanups.ContainsKey(new("a", resource)), $"the cleanup of {resource}");
        }
    }
}
