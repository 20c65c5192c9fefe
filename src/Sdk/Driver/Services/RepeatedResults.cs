using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;

namespace Microkernel.Driver;

/// <summary>Keeps checks whose result has not changed out of the log. Thread-safe.</summary>
internal sealed class RepeatedResults
{
    /// <summary>Nothing reports that a resource was deleted, so beyond this all are forgotten.</summary>
    private const int SubjectsMax = 20_000;

    private readonly ConcurrentDictionary<string, string> _last = [];

    /// <summary>Returns the level for an operation's result. The first check after a change is always logged.</summary>
    public LogLevel LevelOf(string subject, bool isCheck, string result)
    {
        if (!isCheck)
        {
            _last.TryRemove(subject, out _);
            return LogLevel.Information;
        }

        if (_last.GetValueOrDefault(subject) == result)
        {
            return LogLevel.Debug;
        }

        if (_last.Count >= SubjectsMax)
        {
            _last.Clear();
        }

        _last[subject] = result;
        return LogLevel.Information;
    }
}
