using Microkernel.Core.History;
using Microkernel.Core.State;
using Microkernel.V1;

namespace Microkernel.Core.Overview;

/// <summary>
/// Logs each problem of the status when it appears and when it is gone, on the node that leads and on those that have no
/// quorum, so that logs say the same words as <c>mkctl status</c> and the alerts; the node's journal has them too. The store does
/// not: it would fill with rings that come and go.
/// </summary>
internal sealed partial class ProblemLog(
    StatusBuilder status, IQuorum quorum, HistoryRecorder history, TimeProvider time, ILogger<ProblemLog> logger) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private Dictionary<(string Code, string Kind, string Name), Problem> _known = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken)) Look();
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The core stops.
        }
    }

    /// <summary>Compares the status with what was logged last.</summary>
    internal void Look()
    {
        // The leader's log has them; to find them takes a while in a large cluster.
        var now = quorum.HasQuorum && !quorum.IsLeader ? null : status.Build();
        if (now is null || (now.Quorate && now.Leader != now.Node))
        {
            _known = [];
            return;
        }
        var found = now.Problems.GroupBy(problem => (problem.Code, problem.About.Kind, problem.About.Name))
            .ToDictionary(same => same.Key, same => same.First());
        foreach (var (key, problem) in found)
        {
            if (_known.ContainsKey(key)) continue;
            var level = LevelOf(problem.Severity);
            LogAppeared(logger, level, problem.Code, problem.Message, problem.Remedy);
            Record(key, problem.Severity, problem.Message);
        }
        foreach (var (key, problem) in _known)
        {
            if (found.ContainsKey(key)) continue;
            LogGone(logger, problem.Code, key.Kind, key.Name);
            Record(key, Severity.Info, $"resolved: {problem.Message}");
        }
        _known = found;
    }

    private void Record((string Code, string Kind, string Name) key, Severity severity, string message) =>
        history.Record(new HistoryRecord { Event = EventFactory.About(key.Kind, key.Name, key.Code, severity, message) });

    private static LogLevel LevelOf(Severity severity) => severity switch
    {
        Severity.Critical => LogLevel.Error,
        Severity.Warning => LogLevel.Warning,
        _ => LogLevel.Information,
    };

    [LoggerMessage(EventId = 2000, Message = "{Code}: {Problem} Next: {Remedy}", EventName = "ProblemAppeared")]
    private static partial void LogAppeared(
        ILogger logger, LogLevel level, string code, string problem, string remedy);

    [LoggerMessage(2001, LogLevel.Information, "{Code} is resolved for {Kind} {Name}", EventName = "ProblemGone")]
    private static partial void LogGone(ILogger logger, string code, string kind, string name);
}
