using System.Collections.Concurrent;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Finds guests that hang, by asking QEMU's guest agent.</summary>
internal sealed class AgentWatch(Func<CancellationToken, IReadOnlyList<string>, Task> virsh, TimeProvider time)
{
    /// <summary>A guest under load can miss a question.</summary>
    private static readonly TimeSpan ReportedAfter = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, long> _silentSince = [];

    /// <summary>libvirt's own questions, such as domtime, wait for ever for an agent that has answered once.</summary>
    public static string[] PingOf(string guest) =>
        ["qemu-agent-command", "--timeout=5", guest, """{"execute":"guest-ping"}"""];

    public static ResourceProblem? ProblemOf(string guest, TimeSpan silence) => silence < ReportedAfter ? null : new(
        "MK-GUEST-HUNG", $"The guest agent of {guest} does not answer, so the guest may hang.",
        $"Look at its screen or at 'mkctl vm console {guest}'. Or: mkctl restart {guest}")
    { IsCritical = true };

    /// <summary>Asks a running guest, and returns for how long its agent has not answered.</summary>
    public async Task<TimeSpan> SilenceAsync(GuestSpec guest, TimeSpan patience)
    {
        using var limit = new CancellationTokenSource(patience);
        try
        {
            await virsh(limit.Token, PingOf(guest.Name));
        }
        catch (ResourceActionException e) when (IsAbsent(e) ? guest.RestartsWhenSilentFor is not null : IsTimeout(e))
        {
            return time.GetElapsedTime(_silentSince.GetOrAdd(guest.Name, time.GetTimestamp()));
        }
        catch (OperationCanceledException)
        {
            // libvirt is slow, which says neither that the guest hangs nor that it has recovered.
            return TimeSpan.Zero;
        }
        catch (ResourceActionException)
        {
            // libvirt is down, or the agent refuses the question.
        }

        Forget(guest.Name);
        return TimeSpan.Zero;
    }

    public void Forget(string guest) => _silentSince.TryRemove(guest, out _);

    /// <summary>Whether libvirt's answer means that the guest has no agent running.</summary>
    private static bool IsAbsent(ResourceActionException refusal) =>
        refusal.Message.Contains("agent is not connected", StringComparison.Ordinal)
        || refusal.Message.Contains("agent is not configured", StringComparison.Ordinal);

    private static bool IsTimeout(ResourceActionException refusal) =>
        refusal.Message.Contains("agent is not responding", StringComparison.Ordinal)
        || refusal.Message.Contains("agent command timed out", StringComparison.Ordinal);
}
