using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api;
using Microkernel.Api.Security;
using Microkernel.Core.Tests;
using Microkernel.Core.Tests.State;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Security.Tests.Tokens;

public sealed class SessionsTests : IAsyncLifetime
{
    private readonly ManualTime _time = new();
    private readonly ManualQuorum _quorum = new();
    private TestState _state = null!;
    private Sessions _sessions = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _state = await TestState.StartAsync();
        _sessions = new Sessions(
            _state.Tracker, _state.Writer, _quorum, FixedMembers.Of("a=1@a:7400"), null!, _state.Self, _time);
    }

    public ValueTask DisposeAsync() => _state.DisposeAsync();

    [Fact]
    public async Task Session_OpenedWithoutQuorum_IsGoodAtOnce_AndStoredWhenTheQuorumIsBack()
    {
        _quorum.HasQuorum = false;
        await _sessions.OpenAsync("1", Session(), Cancellation);
        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);
        Assert.NotNull(_sessions.FindToken("1"));
        Assert.Empty(_state.Tracker.Current.Tokens);

        _quorum.HasQuorum = true;
        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);
        Assert.Equal(["1"], _state.Tracker.Current.Tokens.Keys);

        await _sessions.EndAsync("1", Cancellation);
        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);
        Assert.Null(_sessions.FindToken("1"));
    }

    [Fact]
    public async Task End_WithoutQuorum_EndsAnUnstoredSession_AndSaysThatAStoredOneMayLastElsewhere()
    {
        await _sessions.OpenAsync("stored", Session(), Cancellation);
        _quorum.HasQuorum = false;
        await _sessions.OpenAsync("unstored", Session(), Cancellation);

        await _sessions.EndAsync("unstored", Cancellation);
        var refusal = await Assert.ThrowsAsync<RpcException>(() => _sessions.EndAsync("stored", Cancellation));

        Assert.Null(_sessions.FindToken("unstored"));
        Assert.Equal(StatusCode.Unavailable, refusal.StatusCode);
    }

    [Fact]
    public async Task Session_SignedOutWithoutQuorum_IsRefusedAtOnce_AndDeletedWhenTheQuorumIsBack()
    {
        await _sessions.OpenAsync("1", Session(), Cancellation);
        _quorum.HasQuorum = false;

        await Assert.ThrowsAsync<RpcException>(() => _sessions.EndAsync("1", Cancellation));
        Assert.Null(_sessions.FindToken("1"));

        _quorum.HasQuorum = true;
        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);
        Assert.Empty(_state.Tracker.Current.Tokens);
    }

    [Fact]
    public async Task Copy_SignedOutHere_IsDeletedWhenItsOwnNodeStoresIt()
    {
        _quorum.HasQuorum = false;
        _sessions.TakeCopies("b", new Dictionary<string, TokenRecord> { ["1"] = Session() });
        await Assert.ThrowsAsync<RpcException>(() => _sessions.EndAsync("1", Cancellation));

        _quorum.HasQuorum = true;
        await _state.WriteAsync(ApiTables.Tokens.Put("1", Session()));
        Assert.Null(_sessions.FindToken("1"));

        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);
        Assert.Empty(_state.Tracker.Current.Tokens);
    }

    [Fact]
    public async Task End_OfATokenThatAnAdministratorMade_LeavesIt()
    {
        await _state.WriteAsync(ApiTables.Tokens.Put("1", new TokenRecord { Name = "grafana" }));

        await _sessions.EndAsync("1", Cancellation);

        Assert.NotNull(_sessions.FindToken("1"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Open_TooManyOfOneName_EndsItsOldest(bool hasQuorum)
    {
        _quorum.HasQuorum = hasQuorum;
        await _sessions.OpenAsync("otto", Session("otto"), Cancellation);
        for (var number = 0; number <= Sessions.PerNameMax; number++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            await _sessions.OpenAsync($"anna{number}", Session(), Cancellation);
        }

        Assert.Null(_sessions.FindToken("anna0"));
        Assert.NotNull(_sessions.FindToken("anna1"));
        Assert.NotNull(_sessions.FindToken("otto"));
    }

    [Fact]
    public void Copies_SentToANodeWithQuorum_AreIgnored()
    {
        _sessions.TakeCopies("b", new Dictionary<string, TokenRecord> { ["1"] = Session() });

        Assert.Null(_sessions.FindToken("1"));
    }

    [Fact]
    public async Task Copies_OfANodeThatIsGone_LastUntilTheQuorumIsBack_AndAreNeverStored()
    {
        _quorum.HasQuorum = false;
        _sessions.TakeCopies("b", new Dictionary<string, TokenRecord> { ["1"] = Session() });
        _time.Advance(TimeSpan.FromHours(1));
        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);
        Assert.NotNull(_sessions.FindToken("1"));

        _quorum.HasQuorum = true;
        await _sessions.ReconcileAsync(_state.Tracker.Current, Cancellation);

        Assert.Null(_sessions.FindToken("1"));
    }

    private TokenRecord Session(string name = "anna") =>
        new() { Name = name, Role = "admin", IsSession = true, NotAfter = _time.GetUtcNow().AddHours(8).ToTimestamp() };
}
