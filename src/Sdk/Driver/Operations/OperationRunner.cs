using System.Collections.Concurrent;
using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>What resource and fence operations have in common: authority, sequencing, deadline.</summary>
internal sealed class OperationRunner(DriverSession session, OperationGate gate, TimeProvider time)
{
    private readonly FencingTokenGate _tokens = new();
    private readonly KeyedSequencer _sequencer = new();
    private readonly ConcurrentDictionary<string, OperationDeadline> _deadlines = new(StringComparer.Ordinal);

    /// <summary>Whether an operation is running past its timeout, or will, because its host is overloaded.</summary>
    public bool IsStretched(string operationId) => _deadlines.GetValueOrDefault(operationId) is { IsStretched: true };

    /// <summary>Runs an operation once, in its turn, and answers the caller when it has ended.</summary>
    /// <param name="log">Where the operation's id is looked up.</param>
    /// <param name="requested">Who gives the order and what it is for.</param>
    /// <param name="execute">Does it; gets a token that fires at the operation's timeout.</param>
    /// <param name="caller">The caller going away does not end the operation.</param>
    public async Task<TResponse> RunAsync<TResponse>(
        OperationLog<TResponse> log,
        OperationRequest requested,
        Func<CancellationToken, Task<TResponse>> execute,
        ServerCallContext caller)
    {
        CheckAuthority(requested);
        var operation = log.RunAsync(requested.OperationId, requested.Fingerprint, () =>
        {
            if (requested is { Changes: true, Token: { } token })
            {
                _tokens.AdmitStep(token, requested.Key);
            }

            gate.Enter();
            return Task.Run(() => RunInTurnAsync(requested, execute));
        });
        try
        {
            return await operation.WaitAsync(caller.CancellationToken);
        }
        catch (OperationCanceledException) when (caller.CancellationToken.IsCancellationRequested)
        {
            throw new RpcException(new Status(
                StatusCode.DeadlineExceeded,
                $"operation {requested.OperationId} continues: ask again with the same id"));
        }
    }

    /// <summary>Looks at a resource when what is under way with it has ended; needs no authority, and no open
    /// gate.</summary>
    public Task<TResponse> LookAsync<TResponse>(
        string key, TimeSpan timeout, Func<CancellationToken, Task<TResponse>> look) =>
        _sequencer.RunAsync(key, async () =>
        {
            using var deadline = new CancellationTokenSource(timeout, time);
            return await look(deadline.Token);
        });

    private async Task<TResponse> RunInTurnAsync<TResponse>(
        OperationRequest operation, Func<CancellationToken, Task<TResponse>> execute)
    {
        try
        {
            return await _sequencer.RunAsync(operation.Key, async () =>
            {
                await operation.Admit();
                // While this one waited its turn a newer leader or a newer instance may have taken over.
                CheckAuthority(operation);
                await using var deadline = new OperationDeadline(operation.Timeout, operation.IsStarved, time);
                _deadlines[operation.OperationId] = deadline;
                return await execute(deadline.Token);
            });
        }
        finally
        {
            _deadlines.TryRemove(operation.OperationId, out _);
            gate.Leave();
        }
    }

    private void CheckAuthority(OperationRequest operation)
    {
        if (operation.Changes)
        {
            session.RequireActive(operation.DriverGeneration);
        }

        if (operation.Token is { } token)
        {
            _tokens.AdmitTerm(token);
        }
    }
}
