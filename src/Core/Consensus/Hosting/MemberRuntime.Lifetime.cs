using Microkernel.Consensus.Protocol;
using Microkernel.Raft.V1;

namespace Microkernel.Consensus.Hosting;

/// <summary>Handing over, taking over, stopping and failing.</summary>
internal sealed partial class MemberRuntime
{
    public async Task TransferLeadershipAsync(ulong target, TimeSpan timeout, CancellationToken cancellationToken)
    {
        Post(_ => _node.TransferLeadership(target));
        await WaitForAsync(
            status => status.LeaderId == target,
            timeout,
            $"Member {target} did not become leader within {timeout.TotalSeconds} s.",
            cancellationToken);
    }

    public async Task TakeOverAsync(Takeover takeover, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var isPosted = Post(_ =>
        {
            try
            {
                _node.TakeOver(takeover);
                begun.SetResult();
            }
            catch (InvalidMembershipChangeException exception)
            {
                begun.SetException(exception);
            }
        });
        if (!isPosted)
        {
            throw new RaftUnavailableException("The member has stopped.");
        }

        await begun.Task;
        LogTakeover(_logger, takeover.FencedId, takeover.Proof.Kind, takeover.Proof.ConfirmedBy);
        await WaitForAsync(
            status => status.IsQuorateLeader && !status.Voters.Contains(takeover.FencedId),
            timeout,
            $"The takeover was not finished within {timeout.TotalSeconds} s.",
            cancellationToken);
    }

    /// <summary>Stops the member; a leader tells its best follower to stand for election.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (Interlocked.CompareExchange(ref _stopState, 1, 0) != 0)
        {
            await Completion.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }

        var resigned = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (_loop.Post(() =>
        {
            _node.Resign();
            _loop.Post(resigned.SetResult);
        }))
        {
            await resigned.Task.WaitAsync(StopTimeout, _time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await ShutDownAsync(null);
    }

    /// <summary>Stops without handing over.</summary>
    public async Task KillAsync()
    {
        if (Interlocked.CompareExchange(ref _stopState, 1, 0) == 0)
        {
            await ShutDownAsync(null);
        }
    }

    private void Fail(Exception exception)
    {
        if (Interlocked.CompareExchange(ref _stopState, 1, 0) != 0)
        {
            return;
        }

        if (exception is SupersededException superseded)
        {
            LogSuperseded(_logger, superseded.SurvivorId, superseded.Entries, superseded.Folder);
        }
        else
        {
            LogFailed(_logger, exception);
        }

        _ = Task.Run(() => ShutDownAsync(exception));
    }

    /// <summary>
    /// Leaves in the directory what the next start must know of why this one ends; answers why it does.
    /// </summary>
    private Exception? NoteEnd(Exception? cause)
    {
        try
        {
            if (cause is LostEntriesException)
            {
                _storage.Directory.Refuse(cause.Message);
            }
            else if (cause is SupersededException superseded)
            {
                _storage.Directory.Dropped.Mark(superseded.Restart);
            }

            return cause;
        }
        catch (IOException exception)
        {
            LogFailed(_logger, exception);
            return cause is SupersededException ? exception : cause;
        }
    }

    private async Task ShutDownAsync(Exception? cause)
    {
        await _stopping.CancelAsync();
        await _transport.DisposeAsync();
        _loop.Stop(StopTimeout);
        _writer.Stop(StopTimeout);
        _applier.Stop(StopTimeout);
        _batcher.FailAll(cause ?? new OperationCanceledException());
        await Status.StopAsync();
        cause = NoteEnd(cause);
        _storage.Dispose();
        if (cause is null)
        {
            LogStopped(_logger, MemberId);
            _completion.TrySetResult();
        }
        else
        {
            _completion.TrySetException(cause);
        }
    }

    private async Task WaitForAsync(
        Func<RaftStatus, bool> condition, TimeSpan timeout, string otherwise, CancellationToken cancellationToken)
    {
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        void Check(RaftStatus status)
        {
            if (condition(status))
            {
                reached.TrySetResult();
            }
        }

        Status.Changed += Check;
        try
        {
            Check(Status.Current);
            await reached.Task.WaitAsync(timeout, _time, cancellationToken);
        }
        catch (TimeoutException exception)
        {
            throw new RaftUnavailableException(otherwise, exception);
        }
        finally
        {
            Status.Changed -= Check;
        }
    }
}
