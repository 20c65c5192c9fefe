using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Backups;

/// <summary>Freezes and thaws a guest's file systems. A file marks the time between, also for a later driver.</summary>
internal sealed class GuestFreeze(string guest, string mark, Func<CancellationToken, IReadOnlyList<string>, Task> virsh)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    public bool MayBeFrozen => File.Exists(mark);

    public ResourceProblem? ProblemAt(DateTimeOffset now) =>
        new FileInfo(mark) is not { Exists: true } file || now - file.LastWriteTimeUtc < Patience ? null : new(
            "MK-GUEST-HUNG", $"A backup may have left the file systems of {guest} frozen.",
            $"They are thawed once libvirt and the guest agent answer. Or: mkctl restart {guest}")
        { IsCritical = true };

    /// <summary>Returns whether it is known to be frozen.</summary>
    public async Task<bool> FreezeAsync()
    {
        // An agent that hangs could not confirm a thaw either.
        if (MayBeFrozen || await FailureOfAsync(AgentWatch.PingOf(guest)) is not null)
        {
            return false;
        }

        await File.WriteAllTextAsync(mark, "");
        var failure = await FailureOfAsync("domfsfreeze", guest);
        if (failure?.Message.Contains("disabled", StringComparison.Ordinal) == true)
        {
            File.Delete(mark);
        }

        return failure is null;
    }

    /// <summary>Makes one attempt. No refusal proves anything: a restarted libvirt calls the agent absent.</summary>
    public async Task ThawAsync()
    {
        if (MayBeFrozen && await FailureOfAsync("domfsthaw", guest) is null)
        {
            File.Delete(mark);
        }
    }

    private async Task<Exception?> FailureOfAsync(params string[] command)
    {
        using var limit = new CancellationTokenSource(Patience);
        try
        {
            await virsh(limit.Token, command);
            return null;
        }
        catch (Exception e) when (e is ResourceActionException or OperationCanceledException)
        {
            return e;
        }
    }
}
