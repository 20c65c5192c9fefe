using static Microkernel.Linux.SchedulingCalls;

namespace Microkernel.Linux;

/// <summary>
/// While it lives, what the calling thread starts runs like any other program, however urgent the thread itself is:
/// agents start services, which are none of our business to put before others.
/// </summary>
internal readonly ref struct OrdinaryChildren
{
    private readonly int _policy;
    private readonly int _priority;

    private OrdinaryChildren(int policy, int priority) => (_policy, _priority) = (policy, priority);

    /// <summary>Begins; to be disposed on the same thread.</summary>
    public static OrdinaryChildren Begin()
    {
        var policy = GetScheduler(0);
        _ = GetPriority(0, out var priority);
        _ = SetScheduler(0, policy | ResetOnFork, priority);
        return new OrdinaryChildren(policy, priority);
    }

    /// <summary>
    /// Threads that this one starts are as urgent again. Refused without CAP_SYS_NICE; then there was nothing to pass
    /// on.
    /// </summary>
    public void Dispose() => _ = SetScheduler(0, _policy, _priority);
}
