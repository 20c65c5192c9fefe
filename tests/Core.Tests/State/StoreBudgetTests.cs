using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.Store;
using Microkernel.Store.Tests;
using Microkernel.V1;

namespace Microkernel.Core.Tests.State;

public sealed class StoreBudgetTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1, false)]
    [InlineData(9, true)]
    public async Task Store_NearItsQuota_IsFillingOnlyByWhatIsNotHistory(int keys, bool isFilling)
    {
        var store = new TestStore(new StoreOptions { QuotaBytes = 1 << 20 }).Store;
        for (var i = 0; i < 9; i++)
        {
            await store.PutAsync(
                new PutRequest { Key = Key($"{i % keys}"), Value = ByteString.CopyFrom(new byte[100_000]) }, Cancel);
        }

        Assert.Equal(isFilling, store.Space.IsFilling);
        await store.DeleteRangeAsync(new DeleteRangeRequest { Key = Key("0"), RangeEnd = Key("9") }, Cancel);
        Assert.Equal(0, store.Space.KeptBytes);
    }

    [Theory]
    [InlineData(100, 200, false)]
    [InlineData(100, 1100, true)]
    [InlineData(2000, 1900, false)]
    public async Task Objects_BeyondTheirBudget_MayOnlyShrink(int before, int after, bool isRefused)
    {
        await using var state = await TestState.StartAsync();
        await state.DeclareAsync(FileOf(before));
        AuditChange[] changes = [new() { Old = FileOf(before), New = FileOf(after) }];

        var refusal = Record.Exception(() => ObjectsSize.Check(state.Tracker.Current, changes, new(0, 0, 4000)));

        Assert.Equal(isRefused, refusal is RpcException { StatusCode: StatusCode.FailedPrecondition });
    }

    private static ByteString Key(string text) => ByteString.CopyFromUtf8(text);

    private static V1.Object FileOf(int bytes) =>
        new() { Metadata = new() { Name = "list" }, File = new() { Path = "/list", Text = new string('x', bytes) } };
}
