using System.Threading.Channels;
using Grpc.Core;
using Microkernel.Consensus.Transport.Links;
using Microkernel.Raft.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Consensus.Transport;

/// <summary>
/// Sends to one member on a link. Turns to its next address as soon as the present one breaks or falls silent.
/// </summary>
internal sealed partial class PeerConnection : IAsyncDisposable
{
    /// <summary>How many times as long as usual a member is waited for at most.</summary>
    /// <remarks>On hosts that are short of processor time each new attempt costs what the one before lacked.</remarks>
    public const int PatienceMax = 8;

    private static readonly TimeSpan FirstRetryInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan FlushTimeout = TimeSpan.FromMilliseconds(200);
    private readonly ulong _id;
    private readonly GrpcRaftTransport _transport;
    private readonly IRaftReceiver _receiver;
    private readonly GrpcRaftTransportOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly MemberLinks _links;
    private readonly Lock _sending = new();

    /// <summary>What waits for a link.</summary>
    private readonly Channel<Message> _queue;

    private readonly Channel<bool> _changed =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private readonly CancellationTokenSource _stopping = new();
    private readonly PeerAddresses _addresses;
    private readonly Task _running;
    private readonly ITimer _needTimer;
    private volatile LinkNeed _need;
    private volatile bool _isNeedDue;
    private volatile bool _isDraining;
    private long _sentAt;
    private int _failures;
    private int _patience = 1;

    public PeerConnection(RaftPeer peer, GrpcRaftTransport transport, IRaftReceiver receiver, ILogger logger)
    {
        (_id, _transport, _receiver, _logger) = (peer.Id, transport, receiver, logger);
        (_options, _time) = (transport.Options, transport.Time);
        _addresses = new PeerAddresses(peer.Addresses, _options);
        _queue = Channel.CreateBounded<Message>(_options.QueueLength);
        _links = transport.Links.Of(peer.Id);
        _links.Changed += OnLinkChanged;
        _needTimer = _time.CreateTimer(_ => OnNeedDue(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Take(peer.LinkNeed);
        _running = Task.Run(RunAsync);
    }

    private Hello Hello => _transport.HelloTo(_id);

    private bool HasLink => _links.Current is { IsSilent: false };

    private bool NeedsConnection => _links.Current?.IsSilent
        ?? (_need == LinkNeed.Always || (_need == LinkNeed.Standby && _isNeedDue) || _queue.Reader.Count > 0);

    public void Update(RaftPeer peer)
    {
        _addresses.Replace(peer.Addresses);
        if (peer.LinkNeed != _need)
        {
            Take(peer.LinkNeed);
            Wake();
        }
    }

    public void Send(Message message)
    {
        Volatile.Write(ref _sentAt, _time.GetTimestamp());
        lock (_sending)
        {
            if (_links.Current is { } link)
            {
                SendWaiting(link);
                Send(link, message);
            }
            else if (_queue.Writer.TryWrite(message))
            {
                Wake();
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        // The last messages, a leader's resignation among them, still go out if the member takes them.
        _isDraining = true;
        await _needTimer.DisposeAsync();
        _queue.Writer.TryComplete();
        Wake();
        await _running.WaitAsync(FlushTimeout, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _stopping.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _links.Changed -= OnLinkChanged;
        _addresses.Dispose();
        _stopping.Dispose();
    }

    [LoggerMessage(20, LogLevel.Warning, "Connection to member {Id} at {Address} lost: {Reason}",
        EventName = "ConnectionLost")]
    public static partial void LogLost(ILogger logger, ulong id, string address, string reason);

    private void Take(LinkNeed need)
    {
        (_isNeedDue, _need, _links.IsUnneeded) = (false, need, need == LinkNeed.None);
        if (need is LinkNeed.Standby or LinkNeed.None)
        {
            _needTimer.Change(_options.StandbyDelay * (1 + (2 * Random.Shared.NextDouble())), Timeout.InfiniteTimeSpan);
        }
    }

    private void OnNeedDue()
    {
        _isNeedDue = true;
        // A member whose log is behind may take its leader for a learner.
        if (_need == LinkNeed.None && _time.GetElapsedTime(Volatile.Read(ref _sentAt)) >= _options.StandbyDelay)
        {
            _links.CloseAll();
        }

        Wake();
    }

    private void Wake() => _changed.Writer.TryWrite(true);

    private void Send(Link link, Message message)
    {
        if (link.Send(message))
        {
            _addresses.Avoid(link.Host);
            Wake();
        }
    }

    private void SendWaiting(Link link)
    {
        while (_queue.Reader.TryRead(out var waiting))
        {
            Send(link, waiting);
        }
    }

    private void SendWaiting()
    {
        lock (_sending)
        {
            if (_links.Current is { } link)
            {
                SendWaiting(link);
            }
        }
    }

    private void OnLinkChanged(Link? before)
    {
        if (before is not null)
        {
            _receiver.ReportUnreachable(_id);
        }

        SendWaiting();
        Wake();
    }

    private async Task RunAsync()
    {
        while (!_stopping.IsCancellationRequested && !_isDraining)
        {
            if (!NeedsConnection)
            {
                // The end of a link is logged by the thread that reads it.
                _failures = HasLink ? 1 : _failures;
                await _changed.Reader.ReadAsync(_stopping.Token);
                continue;
            }

            var address = _addresses.Current;
            if (await TryAsync(address) is not { } reason || HasLink || _stopping.IsCancellationRequested)
            {
                continue;
            }

            if (++_failures == 1)
            {
                LogLost(_logger, _id, address, reason);
            }

            _receiver.ReportUnreachable(_id);
            _addresses.Next(address);
            await PauseAsync();
        }
    }

    /// <summary>Makes a link; answers what went wrong.</summary>
    private async Task<string?> TryAsync(string address)
    {
        try
        {
            var patience = _patience * (_options.SilenceTimeout + _options.ConnectTimeout);
            await _transport.Links.DialAsync(address, Hello, patience).WaitAsync(_stopping.Token);
            _patience = 1;
            return null;
        }
        catch (RpcException exception)
        {
            return exception.Status.Detail.Length > 0 ? exception.Status.Detail : exception.StatusCode.ToString();
        }
        catch (Exception exception) when (LinkFrames.IsBreak(exception)
            || exception is OperationCanceledException or FormatException or OverflowException or ArgumentException)
        {
            _patience = exception is TimeoutException ? Math.Min(2 * _patience, PatienceMax) : _patience;
            return exception.GetBaseException().Message;
        }
    }

    /// <summary>
    /// Goes through all addresses without a pause; only then waits, and drops what is outdated by now.
    /// </summary>
    private async Task PauseAsync()
    {
        var rounds = _failures / _addresses.Count;
        if (_failures % _addresses.Count != 0 || rounds == 0)
        {
            return;
        }

        var pause = FirstRetryInterval * Math.Pow(2, Math.Min(rounds - 1, 10));
        await Task.Delay(pause < _options.RetryIntervalMax ? pause : _options.RetryIntervalMax, _time, _stopping.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (_queue.Reader.TryRead(out _))
        {
        }
    }
}
