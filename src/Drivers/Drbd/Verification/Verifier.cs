using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Kernel;

namespace Microkernel.Drivers.Drbd.Verification;

/// <summary>Follows the comparisons of one resource: records what they find, and starts those that are due.</summary>
/// <remarks>Not thread-safe, and it must get the states in the order in which they were read.</remarks>
internal sealed class Verifier(string resource, VerificationRecords records, TimeProvider time)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    /// <summary>What the disk did not take. A full file system must not fail a monitor, nor hide a finding.</summary>
    private Finding? _unwritten;
    private long _settledBytes;
    private long? _lastTry;
    private bool _isRechecking;

    public Finding Finding => _unwritten ?? records.FindingOf(resource);

    /// <summary>Takes in a state.</summary>
    /// <param name="state">What the kernel reports.</param>
    /// <param name="interval">Time between scheduled comparisons; null for none.</param>
    /// <param name="compare">Starts a comparison.</param>
    public async Task FollowAsync(DrbdState state, TimeSpan? interval, Func<Task> compare)
    {
        // DRBD marks the new part of a disk that grows before it starts to synchronize it.
        if (_settledBytes == 0 || !state.CopiesDiffer || state.IsComparing)
        {
            _settledBytes = state.SizeBytes;
        }

        _isRechecking &= state.IsInSync || state.IsComparing;
        try
        {
            if (state.SizeBytes == _settledBytes)
            {
                Record(FindingPolicy.Next(Finding, state, _isRechecking));
            }

            if (interval is not null && (state.IsComparing || records.LastComparisonOf(resource) is null))
            {
                records.RecordComparison(resource, time.GetUtcNow());
            }

            if (IsDue(state, interval))
            {
                _lastTry = time.GetTimestamp();
                await compare();
                _isRechecking = Finding == Finding.Suspect;
                records.RecordComparison(resource, time.GetUtcNow());
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ResourceActionException)
        {
            // A later look tries again.
        }
    }

    /// <summary>Withdraws the finding, once an operator has chosen a copy.</summary>
    public void Clear() => Record(Finding.None);

    private bool IsDue(DrbdState state, TimeSpan? interval) =>
        state.IsInSync
        && (_lastTry is not { } last || time.GetElapsedTime(last) >= RetryInterval)
        && (Finding == Finding.Suspect
            || (state.IsPrimary && time.GetUtcNow() - records.LastComparisonOf(resource) >= interval));

    private void Record(Finding finding)
    {
        if (finding != Finding || _unwritten is not null)
        {
            _isRechecking = false;
            _unwritten = finding;
            records.Record(resource, finding);
            _unwritten = null;
        }
    }
}
