using System.Collections.Concurrent;
using Google.Protobuf.WellKnownTypes;

namespace Microkernel.Api.Security;

/// <summary>
/// The sessions that this node knows to have ended, whatever the store says. Each is remembered until it would have
/// expired, because a node that is out of reach may still store it.
/// </summary>
internal sealed class EndedSessions
{
    private readonly ConcurrentDictionary<string, Timestamp> _expiries = new();

    public event Action? Added;

    /// <summary>When each would have expired, by its id.</summary>
    public IReadOnlyDictionary<string, Timestamp> All => _expiries;

    public bool Contains(string id) => _expiries.ContainsKey(id);

    public void Add(IEnumerable<KeyValuePair<string, Timestamp>> sessions)
    {
        var isNew = false;
        foreach (var (id, expiry) in sessions)
        {
            isNew |= _expiries.TryAdd(id, expiry);
        }

        if (isNew)
        {
            Added?.Invoke();
        }
    }

    public void ForgetExpired(DateTimeOffset now)
    {
        foreach (var expired in _expiries.Where(session => session.Value.ToDateTimeOffset() <= now))
        {
            _expiries.TryRemove(expired);
        }
    }
}
