using System.Threading.Channels;
using Microkernel.Consensus.Protocol;

namespace Microkernel.Consensus.Hosting;

/// <summary>Publishes a member's status, and notifies listeners of the changes that matter to them.</summary>
internal sealed class StatusPublisher
{
    private readonly Channel<RaftStatus> _changes =
        Channel.CreateUnbounded<RaftStatus>(new UnboundedChannelOptions { SingleReader = true, SingleWriter = true });

    private readonly Task _notifying;
    private readonly StatusReader _reader;

    public StatusPublisher(ulong id, TimeSpan tickInterval, Action<Exception> onListenerFailed)
    {
        _reader = new StatusReader(id, tickInterval);
        _notifying = Task.Run(() => NotifyAsync(onListenerFailed));
    }

    public event Action<RaftStatus>? Changed;

    public RaftStatus Current => _reader.Current;

    /// <summary>Publishes the state machine's status; called on the loop's thread.</summary>
    public bool Publish(RaftNode node)
    {
        if (!_reader.Read(node))
        {
            return false;
        }

        _changes.Writer.TryWrite(_reader.Current);
        return true;
    }

    public Task StopAsync()
    {
        _changes.Writer.TryComplete();
        return _notifying;
    }

    private async Task NotifyAsync(Action<Exception> onListenerFailed)
    {
        await foreach (var status in _changes.Reader.ReadAllAsync())
        {
            try
            {
                Changed?.Invoke(status);
            }
#pragma warning disable CA1031 // A listener's failure is its own.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                onListenerFailed(exception);
            }
        }
    }
}
