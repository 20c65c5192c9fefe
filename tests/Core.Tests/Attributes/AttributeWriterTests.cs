using System.Reflection;
using Etcdserverpb;
using Microkernel.Core.Drivers;
using Microkernel.Core.Tests.State;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.State;
using Microkernel.Store;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Core.Tests.Attributes;

public sealed class AttributeWriterTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "blocked", "")]
    [InlineData("10", "", "10")]
    [InlineData("10", "20", "30")]
    public async Task Write_ThatTimesOutAndIsCommittedAfterANewerOne_IsCorrected(string first, string late, string last)
    {
        await using var state = await TestState.StartAsync();
        var store = DispatchProxy.Create<IKeyValueStore, SlowStore>();
        var slow = (SlowStore)(object)store;
        slow.Store = state.Store;
        var attributes = new AttributeWriter(
            state.DriversIn(new DriverDirectory("/nowhere", TimeProvider.System)), state.Tracker,
            new StateWriter(store, state.Tracker), state.Self, state.Events, NullLogger<AttributeWriter>.Instance);
        await ReportAsync(first);
        slow.TimesOut = true;
        await Assert.ThrowsAsync<TimeoutException>(() => ReportAsync(late));
        slow.TimesOut = false;
        await ReportAsync(last);
        state.Run(attributes);

        var commit = await state.Store.TxnAsync(slow.Held!, Cancellation);

        await state.Tracker.WaitForAsync(commit.Header.Revision, Cancellation);
        await Eventually.TrueAsync(
            () => (state.Tracker.Current.Attributes.GetValueOrDefault(new("a", "score"))?.Value ?? "") == last,
            "the last report counts");

        Task ReportAsync(string value)
        {
            attributes.Take("ocf", [new() { Name = "score", Value = value }]);
            return attributes.FlushAsync(Cancellation);
        }
    }

    [Fact]
    public async Task StreamedAttribute_DroppedWhileItsNodeHadLeft_IsWrittenAgainOnItsReturn()
    {
        await using var state = await TestState.StartAsync();
        var attributes = new AttributeWriter(
            state.DriversIn(new DriverDirectory("/nowhere", TimeProvider.System)), state.Tracker, state.Writer,
            state.Self, state.Events, NullLogger<AttributeWriter>.Instance);
        attributes.TakeStreamed("xen", [new() { Name = "memory", Value = "8" }, new() { Name = "ended", Value = "1" }]);
        attributes.Take("xen", [new() { Name = "ended" }, new() { Name = "result", Value = "1" }]);
        await state.SetMemberAsync(Node.V1.MemberState.Offline);
        await attributes.FlushAsync(Cancellation);
        await state.WriteAsync(Tables.Attributes.DeleteAllOf("a"));

        await state.SetMemberAsync(Node.V1.MemberState.Online);
        await attributes.FlushAsync(Cancellation);

        Assert.Equal(["memory"], state.Tracker.Current.Attributes.Keys.Select(at => at.Name));
    }

    [Fact]
    public async Task Problem_OfAResource_IsAnEventWhenItBeginsChangesItsCodeAndEnds()
    {
        await using var state = await TestState.StartAsync();
        var attributes = new AttributeWriter(
            state.DriversIn(new DriverDirectory("/nowhere", TimeProvider.System)), state.Tracker,
            new StateWriter(state.Store, state.Tracker), state.Self, state.Events,
            NullLogger<AttributeWriter>.Instance);
        System.Collections.Concurrent.ConcurrentQueue<string> recorded = [];
        state.Events.Recorded += happened => recorded.Enqueue(happened.Message);

        foreach (var problem in (string[])
            ["critical MK-A I/O waits | Wait", "warning MK-B It is alone | Look", "warning MK-B Alone | Look", ""])
        {
            attributes.Take("drbd", [new() { Name = "problem:disk", Value = problem, Lasting = true }]);
            await attributes.FlushAsync(Cancellation);
        }

        await Eventually.TrueAsync(() => recorded.Count >= 3, "the events are recorded");
        Assert.Equal(["MK-A on a: I/O waits", "MK-B on a: It is alone", "MK-B on a has ended for disk"], recorded);
    }

    [Fact]
    public async Task Flood_OfOneDriver_IsCutOffAndLeavesRoomForOthers()
    {
        await using var state = await TestState.StartAsync();
        var attributes = new AttributeWriter(
            state.DriversIn(new DriverDirectory("/nowhere", TimeProvider.System)), state.Tracker,
            new StateWriter(state.Store, state.Tracker), state.Self, state.Events,
            NullLogger<AttributeWriter>.Instance);
        var tenth = new string('x', Limits.AttributesBytes / 10);

        for (var number = 0; number < 12; number++)
        {
            attributes.Take("ocf", [new() { Name = $"backup-{number}", Value = tenth }]);
            await attributes.FlushAsync(Cancellation);
        }

        attributes.Take("ocf", [new() { Name = "backup-0", Value = "done" }]);
        attributes.Take("drbd", [new() { Name = "disk", Value = tenth }]);
        await attributes.FlushAsync(Cancellation);

        var stored = state.Tracker.Current.Attributes;
        Assert.Equal([("a", "ocf")], new AttributeRoom(state.Tracker.Current).Filling);
        Assert.Equal(9, stored.Values.Count(record => record.Driver == "ocf"));
        Assert.Equal(("done", tenth), (stored[new("a", "backup-0")].Value, stored[new("a", "disk")].Value));
    }

    [Theory]
    [InlineData(5, true)]
    [InlineData(5000, false)]
    public async Task Change_AtTheLimit_NeverLeavesTheOldValue(int length, bool isStored)
    {
        await using var state = await TestState.StartAsync();
        var attributes = new AttributeWriter(
            state.DriversIn(new DriverDirectory("/nowhere", TimeProvider.System)), state.Tracker,
            new StateWriter(state.Store, state.Tracker), state.Self, state.Events,
            NullLogger<AttributeWriter>.Instance);
        var rest = new string('x', Limits.AttributesBytes - (2 * 128) - "syncokrest".Length);
        attributes.Take("ocf", [new() { Name = "sync", Value = "ok" }, new() { Name = "rest", Value = rest }]);
        await attributes.FlushAsync(Cancellation);

        attributes.Take("ocf", [new() { Name = "sync", Value = new string('n', length) }]);
        await attributes.FlushAsync(Cancellation);

        var stored = state.Tracker.Current.Attributes.GetValueOrDefault(new("a", "sync"));
        Assert.Equal(isStored ? length : null, stored?.Value.Length);
    }

    public class SlowStore : DispatchProxy
    {
        public IKeyValueStore? Store { get; set; }

        public bool TimesOut { get; set; }

        public TxnRequest? Held { get; private set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (TimesOut && args is [TxnRequest request, _])
            {
                Held = request;
                throw new TimeoutException();
            }

            return targetMethod!.Invoke(Store, args);
        }
    }
}
