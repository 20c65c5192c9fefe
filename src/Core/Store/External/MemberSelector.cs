namespace Microkernel.Store.External;

/// <summary>
/// Which member of etcd is asked, and in which order the others are when it does not answer. A member is left only for
/// one that answered where it did not: when none answers, the fault may be on this side, and there is nothing to gain.
/// </summary>
/// <param name="count">How many members there are.</param>
/// <param name="rest">How long a member that was left is asked last.</param>
/// <param name="time">The clock.</param>
internal sealed class MemberSelector(int count, TimeSpan rest, TimeProvider time)
{
    private readonly Lock _sync = new();
    private readonly long?[] _leftAt = new long?[count];
    private int _current;

    /// <summary>Gets the member in use.</summary>
    public int Current
    {
        get
        {
            lock (_sync)
            {
                return _current;
            }
        }
    }

    /// <summary>
    /// Returns all members: one that is asked first, those that are not at rest, those left longest ago.
    /// </summary>
    /// <param name="first">The first.</param>
    public IReadOnlyList<int> Order(int first)
    {
        lock (_sync)
        {
            return [.. Enumerable.Range(0, count).Select(step => (first + step) % count)
                .OrderBy(member => member == first ? 0 : 1)
                .ThenBy(member => Rests(member) ? _leftAt[member] : long.MinValue)];
        }
    }

    /// <summary>Notes that a member answered, and which ones did not.</summary>
    public void Answered(int member, IReadOnlyCollection<int> silent)
    {
        lock (_sync)
        {
            _leftAt[member] = null;
            foreach (int other in silent)
            {
                _leftAt[other] = time.GetTimestamp();
            }

            if (silent.Contains(_current))
            {
                _current = member;
            }
        }
    }

    private bool Rests(int member) => _leftAt[member] is { } at && time.GetElapsedTime(at) < rest;
}
