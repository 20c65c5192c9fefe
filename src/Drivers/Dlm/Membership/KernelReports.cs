using Microkernel.Driver;

namespace Microkernel.Drivers.Dlm.Membership;

/// <summary>What the kernel reported of lockspaces, until the keeper takes it: the last of each. Thread-safe.</summary>
internal sealed class KernelReports(TimeProvider time)
{
    /// <summary>For a report that was dropped.</summary>
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, (bool Joins, bool Withdraws)> _last = new(StringComparer.Ordinal);
    private readonly Signal _signal = new();

    /// <summary>
    /// Takes an event of the kernel, with its variables; those of other parts of the kernel are none of ours.
    /// </summary>
    public void Take(IReadOnlyDictionary<string, string> variables)
    {
        if (variables.GetValueOrDefault("SUBSYSTEM") is { } part && part != "dlm")
        {
            return;
        }

        lock (_lock)
        {
            if (variables.GetValueOrDefault("LOCKSPACE") is { } lockspace
                && variables.GetValueOrDefault("ACTION") is ("online" or "offline") and { } action)
            {
                _last[lockspace] =
                    (action == "online", variables.GetValueOrDefault("RELEASE_RECOVER") is not (null or "0"));
            }
        }

        // One without variables says that some were dropped.
        Wake();
    }

    /// <summary>Gives the keeper what has come.</summary>
    public void Give(LockspaceController keeper)
    {
        lock (_lock)
        {
            foreach (var (lockspace, (joins, withdraws)) in _last)
            {
                keeper.Reported(lockspace, joins, withdraws);
            }

            _last.Clear();
        }
    }

    /// <summary>Ends the wait: there is something to look at.</summary>
    public void Wake() => _signal.Set();

    /// <summary>Waits for the next report, or until it is time to look anyway.</summary>
    public Task NextAsync(CancellationToken ct) => _signal.WaitAsync(LookInterval, time, ct);
}
