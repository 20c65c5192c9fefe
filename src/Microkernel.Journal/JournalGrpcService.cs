using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Journal.Storage;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;

namespace Microkernel.Journal;

/// <summary>Keeps records for the core. Only the active instance writes; each of them reads.</summary>
internal sealed partial class JournalGrpcService : JournalService.JournalServiceBase, IDisposable
{
    /// <summary>What is older outlasts a loss of power.</summary>
    private static readonly TimeSpan CheckpointInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly IDriverSession _session;
    private readonly IStatePublisher _state;
    private readonly JournalOptions _options;
    private readonly ILogger _logger;
    private readonly JournalMetrics _metrics = new();
    private readonly JournalReader _reader;
    private readonly ITimer _timer;
    private JournalWriter? _writer;

    public JournalGrpcService(DriverSetup setup, JournalOptions options)
    {
        (_session, _state, _options) = (setup.Session, setup.State, options);
        _logger = setup.Loggers.CreateLogger<JournalGrpcService>();
        _reader = new JournalReader(options.Directory, (path, reason) => Writer()?.Rescue(path, reason));
        _timer = setup.Time.CreateTimer(_ => Checkpoint(), null, CheckpointInterval, CheckpointInterval);
        _session.Deactivated += Close;
        _state.Publish(new Health { State = Health.Types.State.Healthy });
    }

    /// <inheritdoc/>
    public override Task<AppendResponse> Append(AppendRequest request, ServerCallContext context)
    {
        _session.RequireActive(request.DriverGeneration);
        foreach (var record in request.Records)
        {
            if (record.Node.Length == 0)
            {
                throw DriverErrors.Invalid("node", record.Node, "the node that made the record");
            }

            if (record.Sequence <= 0)
            {
                throw DriverErrors.Invalid("sequence", record.Sequence, "a number above 0");
            }
        }
        try
        {
            var writer = Writer() ?? throw DriverErrors.Precondition("another instance writes now");
            writer.Append(request.Records);
            if (request.Sync)
            {
                writer.Checkpoint();
            }
        }
        catch (Exception e) when (IsOfDisk(e))
        {
            throw DriverErrors.Unavailable(Report(e));
        }
        _metrics.Kept(request.Records.Count);
        return Task.FromResult(new AppendResponse());
    }

    /// <inheritdoc/>
    public override async Task Read(
        ReadRequest request, IServerStreamWriter<ReadResponse> responseStream, ServerCallContext context)
    {
        if (request.Until > 0 && request.Until < request.Since)
        {
            throw DriverErrors.Invalid("until", request.Until, $"at least since, which is {request.Since}");
        }

        if (!Directory.Exists(_options.Directory))
        {
            return;
        }

        foreach (var record in _reader.Read(request))
        {
            await responseStream.WriteAsync(new ReadResponse { Record = record }, context.CancellationToken);
        }
    }

    public void Dispose()
    {
        _session.Deactivated -= Close;
        _timer.Dispose();
        Close();
        _metrics.Dispose();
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

    private void Checkpoint()
    {
        try
        {
            JournalWriter? writer;
            lock (_lock)
            {
                writer = _writer;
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

    private static bool IsOfDisk(Exception e) =>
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
