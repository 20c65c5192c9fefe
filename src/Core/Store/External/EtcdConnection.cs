using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;

namespace Microkernel.Store.External;

/// <summary>The members of an external etcd, of which one is in use, and how they are asked.</summary>
internal sealed class EtcdConnection : IAsyncDisposable
{
    /// <summary>What <c>etcdctl endpoint health</c> reads: it need not exist, nor be permitted.</summary>
    private static readonly RangeRequest Probe = new() { Key = ByteString.CopyFromUtf8("health"), KeysOnly = true };

    private readonly EtcdMember[] _members;
    private readonly MemberSelector _choice;
    private readonly EtcdCaller _caller;
    private readonly EtcdStoreOptions _options;
    private readonly TimeProvider _time;
    private volatile string? _obstacle;

    public EtcdConnection(EtcdStoreOptions options, TimeProvider time)
    {
        if (options.Endpoints.Count == 0)
        {
            throw new ArgumentException("The external store needs at least one endpoint.", nameof(options));
        }

        (_options, _time, _caller) = (options, time, new EtcdCaller(options));
        _members = [.. options.Endpoints.Select(endpoint => new EtcdMember(endpoint, options))];
        _choice = new MemberSelector(_members.Length, options.Rest, time);
    }

    /// <summary>Gets the member in use.</summary>
    public EtcdMember Current => _members[_choice.Current];

    /// <summary>
    /// Asks what may be asked twice: the member in use, and others besides when it fails or takes long. The first
    /// answer counts.
    /// </summary>
    /// <exception cref="StoreException">etcd refused, or no member answered in time.</exception>
    public Task<T> AskAsync<T>(EtcdCall<T> call, CancellationToken cancellationToken) =>
        WithinAsync(async token => await (await RaceAsync(_choice.Current, call, token)).Answer, cancellationToken);

    /// <summary>Finds a member that answers and has a leader.</summary>
    /// <exception cref="StoreException">No member answered in time.</exception>
    public Task<EtcdMember> FindAsync(CancellationToken cancellationToken) =>
        WithinAsync(token => FindFromAsync(_choice.Current, token), cancellationToken);

    /// <summary>
    /// Has a member do what must not be done twice; another one does it only if nothing has been done for sure.
    /// </summary>
    /// <exception cref="StoreException">etcd refused, or it is not known whether it was done.</exception>
    public Task<T> TellAsync<T>(EtcdCall<T> call, CancellationToken cancellationToken) => WithinAsync(
        async token =>
        {
            var member = Current is { IsConnected: true } current
                ? current
                : await FindFromAsync(_choice.Current, token);
            while (true)
            {
                try
                {
                    return await TellOnceAsync(member, call, token);
                }
                catch (RpcException e) when (EtcdFailure.IsUndone(e.Status))
                {
                    member = await FindFromAsync(_choice.Current, token);
                }
            }
        },
        cancellationToken);

    /// <summary>Opens a stream to a member.</summary>
    public Task<T> OpenAsync<T>(EtcdMember member, EtcdCall<T> open, CancellationToken cancellationToken) =>
        _caller.CallAsync(member, open, cancellationToken);

    /// <summary>Forgets the login, if a watch was refused because of it; tells whether there can be another.</summary>
    public bool TryRenewLogin(string refusal) => EtcdFailure.IsOfLogin(refusal) && _caller.TryRenewLogin();

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.DisposeAsync();
        }
    }

    private static async Task<RangeResponse> ProbeAsync(CallInvoker invoker, CallOptions options)
    {
        try
        {
            return await new KV.KVClient(invoker).RangeAsync(Probe, options);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.PermissionDenied)
        {
            // Permissions are looked at after the majority has confirmed the leader.
            return new RangeResponse();
        }
    }

    private async Task<T> WithinAsync<T>(Func<CancellationToken, Task<T>> act, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(_options.RequestTimeout, _time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await act(deadline.Token);
        }
        catch (Exception e) when (deadline.IsCancellationRequested && e is OperationCanceledException or RpcException
        { StatusCode: StatusCode.Cancelled })
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new StoreException(StoreError.Timeout, _obstacle);
        }
        catch (RpcException e) when (e is not StoreException)
        {
            throw new StoreException(
                StoreError.FromStatus(e.Status) ?? StoreError.Other(e.Status), _options.Advice(e.Status));
        }
    }

    private async Task<EtcdMember> FindFromAsync(int first, CancellationToken cancellationToken)
    {
        var (member, answer) = await RaceAsync(first, ProbeAsync, cancellationToken);
        await answer;
        return _members[member];
    }

    private async Task<(int Member, Task<T> Answer)> RaceAsync<T>(
        int first, EtcdCall<T> call, CancellationToken cancellationToken)
    {
        var race = new HedgedRequest<T>(
            (member, token) => _caller.CallAsync(_members[member], call, token),
            _options.Patience, _time, cancellationToken);
        try
        {
            var winner = await race.RunAsync(
                _choice.Order(first), status => _obstacle = EtcdFailure.Describe(status));
            _obstacle = null;
            Leave(race.Failed, winner.Member);
            if (race.Pending.Count > 0)
            {
                (_, race) = (JudgeAsync(race, winner.Member), null);
            }

            return winner;
        }
        finally
        {
            race?.Dispose();
        }
    }

    /// <summary>Leaves members that do not answer now either, long after another one has.</summary>
    private async Task JudgeAsync<T>(HedgedRequest<T> race, int winner)
    {
        using (race)
        {
            Leave(await race.WaitForOthersAsync(2 * _options.Patience), winner);
        }
    }

    private void Leave(IReadOnlyCollection<int> members, int winner)
    {
        _choice.Answered(winner, members);
        foreach (int member in members)
        {
            _members[member].Leave();
        }
    }

    private async Task<T> TellOnceAsync<T>(EtcdMember member, EtcdCall<T> call, CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var answer = _caller.CallAsync(member, call, end.Token);
        var useless = UntilUselessAsync(member, end.Token);
        bool isAnswered = await Task.WhenAny(answer, useless) == answer;
        await end.CancelAsync();
        await useless.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (isAnswered)
        {
            return await answer;
        }

        await ((Task)answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
        // An answer that came in this very moment is one all the same.
        return answer.IsCompletedSuccessfully ? await answer : throw new StoreException(StoreError.Timeout);
    }

    /// <summary>
    /// Ends when there is no use in waiting for a member: others answer reads meanwhile, and it does not.
    /// </summary>
    private async Task UntilUselessAsync(EtcdMember member, CancellationToken cancellationToken)
    {
        var left = member.Left;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, left);
        try
        {
            for (var patience = _options.Patience; ; patience *= 2)
            {
                await Task.Delay(patience, _time, end.Token);
                await FindFromAsync(Array.IndexOf(_members, member), end.Token);
            }
        }
        catch (Exception e) when (left.IsCancellationRequested && e is RpcException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
        }
    }
}
