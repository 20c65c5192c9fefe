using Microkernel.Api.Audit;
using Microkernel.Kernel.Threading;
using Microkernel.Security.Identities;

namespace Microkernel.Api.Security;

/// <summary>
/// Limits the call rate of each caller, so that a program in a loop cannot starve the node. Nodes are not limited:
/// their calls are the cluster's own work.
/// </summary>
internal sealed class CallRateLimiter(TimeProvider time)
{
    /// <summary>Calls a second that one caller may make for long.</summary>
    // Limit: Calls a second from one caller other than a node.
    public const int PerSecond = 2_000;

    /// <summary>Calls that one caller may make at once after a rest.</summary>
    // Limit: Calls from such a caller at once, after a rest.
    public const int Burst = 10_000;

    private static readonly TimeSpan BurstTime = TimeSpan.FromSeconds((double)Burst / PerSecond);

    private readonly Lock _lock = new();

    /// <summary>
    /// For each caller, when its calls so far are paid for at the allowed rate. This takes no timer; the runtime's
    /// limiters wake ten times a second.
    /// </summary>
    private readonly Dictionary<(Role Role, string Name), TimeSpan> _paidAt = [];

    private TimeSpan _sweptAt;

    /// <summary>Counts a call; answers whether it may be made now.</summary>
    public bool TryTake(Caller caller)
    {
        if ((caller.Role & Role.Node) != 0)
        {
            return true;
        }

        var key = (caller.Role, caller.Role == Role.None ? caller.Origin : caller.Name);
        lock (_lock)
        {
            var now = time.Uptime();
            Sweep(now);
            var paidAt = (_paidAt.TryGetValue(key, out var before) && before > now ? before : now) + BurstTime / Burst;
            if (paidAt - now > BurstTime)
            {
                return false;
            }

            _paidAt[key] = paidAt;
            return true;
        }
    }

    private void Sweep(TimeSpan now)
    {
        if (now - _sweptAt < BurstTime)
        {
            return;
        }

        _sweptAt = now;
        foreach (var (key, paidAt) in _paidAt)
        {
            if (paidAt <= now)
            {
                _paidAt.Remove(key);
            }
        }
    }
}
