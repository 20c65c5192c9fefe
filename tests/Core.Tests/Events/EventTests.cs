using Etcdserverpb;
using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Core.Tests.Events;

public sealed class EventTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Events_BeyondTheQueue_DropTheOldestAndAreStoredInOrder()
    {
        await using var state = await TestState.StartAsync();
        var codes = Enumerable.Range(0, 1005).Select(number => $"{number}").ToList();
        codes.ForEach(code => state.Events.Record(new Event { Code = code }));

        await state.Context.InvokeAsync(async () =>
        {
            while (await state.Events.ReconcileAsync(state.Tracker.Current, CancellationToken.None) is not null)
            {
                // Each pass writes one batch.
            }
        });

        Assert.Equal(5, state.Events.Dropped);
        Assert.Equal(codes[5..], await CodesAsync(state, Tables.Events));
    }

    [Fact]
    public async Task Table_WithALimit_KeepsItsNewestRows()
    {
        await using var state = await TestState.StartAsync();
        var table = new Table<string, Event>("notes/", KeyFormat.Name, Event.Parser) { RowsMax = 2 };
        var rows = Enumerable.Range(1, 5).Select(number => table.Put($"{number}", new Event { Code = $"{number}" }));
        await state.Writer.CommitAsync(new Transaction(rows), Cancel);
        var trimmer = new TableTrimmer(state.Store, new LeaderWriter(state.Writer, await state.LeaderAsync()));

        await trimmer.ReconcileAsync(new ClusterSnapshot(table), Cancel);
        await trimmer.ReconcileAsync(new ClusterSnapshot(table), Cancel);

        Assert.Equal(["4", "5"], await CodesAsync(state, table));
    }

    private static async Task<IEnumerable<string>> CodesAsync(TestState state, Table<string, Event> table)
    {
        var stored = await state.Store.RangeAsync(new RangeRequest { Key = table.Begin, RangeEnd = table.End }, Cancel);
        return stored.Kvs.Select(pair => table.Parse(pair.Value).Code);
    }
}
