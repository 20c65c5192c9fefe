using Microkernel.Api.History;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>
/// Logs each problem of the status when it appears and when it is gone, on the node that leads and on those that have
/// no quorum, so that logs say the same words as <c>mkctl status</c> and the alerts; the node's journal has them too.
/// The store does not: it would fill with rings that come and go.
/// </summary>
internal sealed partial class ProblemLog(
    StatusFeed feed, LocalStatus local, IQuorum quorum, HistoryRecorder history, ILogger<ProblemLog> logger)
    : Controller
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly LoggedProblems _logged = new();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        // An election is not slowed by all nodes building a status that none of them would log.
        if ((snapshot.Revision == 0 && quorum.HasQuorum) || local.ObserveQuorum() < LoggedProblems.ElectionTime)
        {
            return Interval;
        }

        // The leader's log has them; to find them takes a while in a large cluster.
        var (appeared, gone) = _logged.Take(
            quorum.HasQuorum && !quorum.IsLeader ? null : await feed.NextAsync(ct), local.ObserveQuorum());
        foreach (var problem in appeared)
        {
            var level = LevelOf(problem.Severity);
            LogAppeared(logger, level, problem.Code, problem.Message, problem.Remedy);
            Record(problem, problem.Severity, problem.Message);
        }
        foreach (var problem in gone)
        {
            LogGone(logger, problem.Code, problem.About.Kind, problem.About.Name);
            Record(problem, Severity.Info, $"resolved: {problem.Message}");
        }
        return Interval;
    }

    private void Record(Problem problem, Severity severity, string message) => history.Record(
        new HistoryRecord
        {
            Event = EventFactory.About(problem.About.Kind, problem.About.Name, problem.Code, severity, message),
        });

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
