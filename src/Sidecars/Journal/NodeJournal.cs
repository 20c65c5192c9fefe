using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;
using Microkernel.Model.History;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace Microkernel.Journal;

/// <summary>This node's journal. Only the active instance writes; each of them reads.</summary>
internal sealed partial class NodeJournal : IDisposable
{
    /// <summary>What is older outlasts a loss of power.</summary>
    private static readonly TimeSpan CheckpointDelay = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly IDriverSession _session;
    private readonly IStatePublisher _state;
    private readonly JournalOptions _options;
    private readonly ILogger _logger;
    private readonly JournalMetrics _metrics = new();
    private readonly JournalReader _reader;
    private readonly ITimer _timer;
    private readonly Lazy<(long After, long Until)> _gap;
    private JournalWriter? _writer;
    private bool _isCheckpointDue;

    public NodeJournal(DriverSetup setup, JournalOptions options)
    {
        (_session, _state, _options) = (setup.Session, setup.State, options);
        _logger = setup.Loggers.CreateLogger<NodeJournal>();
        _reader = new JournalReader(options.Directory, (path, reason) => Writer()?.Rescue(path, reason));
        _timer = setup.Time.CreateTimer(
            _ => Checkpoint(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        var start = Sequence.Of(setup.Time.GetUtcNow());
        _gap = new(() => (NewestOwn(start), start), LazyThreadSafetyMode.PublicationOnly);
        _session.Deactivated += Close;
        _state.Publish(new Health { State = Health.Types.State.Healthy });
    }

    /// <summary>Where records of this node may be missing: from the newest that was found to this start.</summary>
    public (long After, long Until) Gap => _gap.Value;

    /// <summary>Keeps records; with <paramref name="sync"/> they outlast a loss of power at once.</summary>
    /// <exception cref="Grpc.Core.RpcException">Another instance writes, or the disk takes nothing.</exception>
    public void Append(IReadOnlyCollection<JournalRecord> records, bool sync)
    {
        try
        {
            var writer = Writer() ?? throw DriverErrors.Precondition("another instance writes now");
            // The core begins with what it recorded while no journal ran, which would hide the gap.
            _ = Gap;
            writer.Append(records);
            if (sync)
            {
                writer.Checkpoint();
            }
        }
        catch (Exception e) when (IsOfDisk(e))
        {
            throw DriverErrors.Unavailable(Report(e));
        }
        finally
        {
            ScheduleCheckpoint();
        }
        _metrics.Kept(records.Count);
    }

    public IEnumerable<JournalRecord> Read(ReadRequest request) =>
        Directory.Exists(_options.Directory) ? _reader.Read(request) : [];

    /// <summary>The number of the newest record of a node that is here and was made before another one.</summary>
    public long Newest(string node, long before) => Read(new ReadRequest
    {
        Subjects = { IndexTerms.Node(node) },
        Node = node,
        Until = before,
        NewestFirst = true,
        Limit = 1,
    }).FirstOrDefault()?.Sequence ?? 0;

    public void Dispose()
    {
        _session.Deactivated -= Close;
        _timer.Dispose();
        Close();
        _metrics.Dispose();
    }

    private long NewestOwn(long before)
    {
        try
        {
            return Newest(_session.Node, before);
        }
        catch (Exception e) when (IsOfDisk(e))
        {
            return 0;
        }
    }

    /// <summary>The writer, made when it is first needed; null while this instance only observes.</summary>
    private JournalWriter? Writer()
    {
        lock (_lock)
        {
            if (!_session.IsActive)
            {
                return null;
            }

            return _writer ??= new JournalWriter(_options, (path, what) =>
            {
                _metrics.Damaged();
                LogDamaged(_logger, path, what);
            });
        }
    }

    private void ScheduleCheckpoint()
    {
        lock (_lock)
        {
            if (!_isCheckpointDue)
            {
                _isCheckpointDue = true;
                _timer.Change(CheckpointDelay, Timeout.InfiniteTimeSpan);
            }
        }
    }

    private void Checkpoint()
    {
        try
        {
            JournalWriter? writer;
            lock (_lock)
            {
                (writer, _isCheckpointDue) = (_writer, false);
            }

            if (writer is null)
            {
                return;
            }

            writer.Checkpoint();
            _metrics.Bytes = writer.Bytes;
            _state.Publish(new Health { State = Health.Types.State.Healthy });
        }
        catch (Exception e) when (IsOfDisk(e))
        {
            Report(e);
            ScheduleCheckpoint();
        }
        catch (ObjectDisposedException)
        {
            // Another instance has just taken over.
        }
    }

    /// <summary>Another instance writes from now on.</summary>
    private void Close()
    {
        lock (_lock)
        {
            _writer?.Dispose();
            _writer = null;
        }
    }

    public static bool IsOfDisk(Exception e) =>
        e is SqliteException or IOException or UnauthorizedAccessException or DllNotFoundException;

    private string Report(Exception e)
    {
        var problem = $"nothing can be written to {_options.Directory}: {e.Message}";
        _state.Publish(new Health { State = Health.Types.State.Unhealthy, Problems = { problem } });
        return problem;
    }

    [LoggerMessage(1, LogLevel.Error, "{Path} is damaged: {What}", EventName = "JournalDamaged")]
    private static partial void LogDamaged(ILogger logger, string path, string what);
}
