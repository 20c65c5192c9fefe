using System.Collections.Concurrent;
using System.Xml.Linq;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>Finds guests that hang, by asking QEMU's guest agent.</summary>
/// <remarks>libvirt words its errors in the host's language, so they decide nothing.</remarks>
internal sealed class AgentWatch(Func<CancellationToken, IReadOnlyList<string>, Task<string>> virsh, TimeProvider time)
{
    /// <summary>A guest under load can miss a question.</summary>
    private static readonly TimeSpan ReportedAfter = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, long> _silentSince = [];

    /// <summary>libvirt's own questions, such as domtime, wait for ever for an agent that has answered once.</summary>
    public static string[] QuestionOf(string guest, string command) =>
        ["qemu-agent-command", "--timeout=5", guest, $$"""{"execute":"{{command}}"}"""];

    public static string[] PingOf(string guest) => QuestionOf(guest, "guest-ping");

    public static ResourceProblem? ProblemOf(string guest, TimeSpan silence) => silence < ReportedAfter ? null : new(
        "MK-GUEST-HUNG", $"The guest agent of {guest} does not answer, so the guest may hang.",
        $"Look at its screen or at 'mkctl vm console {guest}'. Or: mkctl vm reset {guest}")
    { IsCritical = true };

    /// <summary>Asks a running guest, and returns for how long its agent has not answered.</summary>
    public async Task<TimeSpan> SilenceAsync(GuestSpec guest, TimeSpan patience)
    {
        using var limit = new CancellationTokenSource(patience);
        try
        {
            if (!await AnswersAsync(guest.Name, limit.Token)
                && (IsConnected(await virsh(limit.Token, ["dumpxml", guest.Name]))
                    || guest.RestartsWhenSilentFor is not null))
            {
                return time.GetElapsedTime(_silentSince.GetOrAdd(guest.Name, time.GetTimestamp()));
            }
        }
        catch (OperationCanceledException)
        {
            // libvirt is slow, which says neither that the guest hangs nor that it has recovered.
            return TimeSpan.Zero;
        }
        catch (ResourceActionException)
        {
            // libvirt is down.
        }

        Forget(guest.Name);
        return TimeSpan.Zero;
    }

    public bool IsSilent(string guest) =>
        _silentSince.TryGetValue(guest, out var since) && time.GetElapsedTime(since) >= ReportedAfter;

    public void Forget(string guest) => _silentSince.TryRemove(guest, out _);

    /// <summary>Whether a program in the guest has the agent's channel open.</summary>
    private static bool IsConnected(string definition) => XElement.Parse(definition).Descendants("target").Any(target =>
        target.Attribute("name")?.Value == "org.qemu.guest_agent.0" && target.Attribute("state")?.Value == "connected");

    private async Task<bool> AnswersAsync(string guest, CancellationToken limit)
    {
        try
        {
            await virsh(limit, PingOf(guest));
            return true;
        }
        catch (ResourceActionException e)
        {
            // An agent that refuses the question is alive. libvirt passes its words on as they are.
            return e.Message.Contains("has been disabled", StringComparison.Ordinal)
                || e.Message.Contains("is not allowed", StringComparison.Ordinal);
        }
    }
}
