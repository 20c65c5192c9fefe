using Google.Protobuf;
using Microkernel.Driver;
using Microkernel.Notify.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Notify;

/// <summary>
/// Keeps what this node reported without a quorum, so that the end is reported after a reboot too. A disk that fails
/// costs only that.
/// </summary>
internal sealed partial class StateFile(string directory, ILogger logger)
{
    private static readonly JsonParser Json = new(JsonParser.Settings.Default.WithIgnoreUnknownFields(true));

    private readonly string _path = Path.Combine(directory, "without-quorum.json");
    private NotifyState? _state;

    /// <summary>Read when it is first needed: until then another instance may have written it.</summary>
    public NotifyState State => _state ??= Read();

    public void Save(NotifyState state)
    {
        if (state.Equals(State))
        {
            return;
        }

        _state = state;
        try
        {
            Directory.CreateDirectory(directory);
            WholeFile.Write(_path, JsonFormatter.Default.Format(state));
            // Such a node is often about to be fenced.
            using var written = File.OpenHandle(_path, access: FileAccess.Write);
            RandomAccess.FlushToDisk(written);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogUnusable(logger, _path, e.Message);
        }
    }

    private NotifyState Read()
    {
        try
        {
            return File.Exists(_path) ? Json.Parse<NotifyState>(File.ReadAllText(_path)) : new NotifyState();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The parser's exceptions are IOExceptions too.
            LogUnusable(logger, _path, e.Message);
            return new NotifyState();
        }
    }

    [LoggerMessage(1, LogLevel.Warning, "{Path} cannot be used: {Reason}", EventName = "StateFileUnusable")]
    private static partial void LogUnusable(ILogger logger, string path, string reason);
}
