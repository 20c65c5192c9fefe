using Etcdserverpb;
using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Store.Replication;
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

    [Theory]
    [InlineData(2, 0, 10, "4 5")]
    [InlineData(100, 20_000, 10, "3 4 5")]
    [InlineData(100, 20_000, 0, "3 4 5")]
    [InlineData(100, 70_000, 0, "5")]
    [InlineData(2, 0, 0, "1 2 3 4 5")]
    public async Task Table_WithALimit_KeepsTheNewestRowsThatFit(int rowsMax, int rowBytes, int seconds, string kept)
    {
        await using var state = await TestState.StartAsync();
        ((ReplicatedKeyValueStore)state.Store).Options.QuotaBytes = 1 << 20;
        var time = new ManualTime();
        var table = new Table<string, Event>("notes/", KeyFormat.Name, Event.Parser) { RowsMax = rowsMax };
        var trimmer = new TableTrimmer(state.Store, new LeaderWriter(state.Writer, await state.LeaderAsync()), time);
        var rows = Enumerable.Range(1, 5).Select(number =>
            table.Put($"{number}", new Event { Code = $"{number}", Message = new string('x', rowBytes) }));
        await state.Writer.CommitAsync(new Transaction(rows), Cancel);
        time.Advance(TimeSpan.FromSeconds(seconds));

        await trimmer.ReconcileAsync(new ClusterSnapshot(table), Cancel);

        Assert.Equal(kept.Split(' '), await CodesAsync(state, table));
    }

    private static async Task<IEnumerable<string>> CodesAsync(TestState state, Table<string, Event> table)
    {
        var stored = await state.Store.RangeAsync(new RangeRequest { Key = table.Begin, RangeEnd = table.End }, Cancel);
        return stored.Kvs.Select(pair => table.Parse(pair.Value).Code);
    }
}
