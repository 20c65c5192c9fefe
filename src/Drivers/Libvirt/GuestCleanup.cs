using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Drivers.Libvirt.Migration;

namespace Microkernel.Drivers.Libvirt;

/// <summary>
/// Saves the state and closes the volumes of guests whose process has ended, and repeats that until it works. No stop
/// depends on it: while a volume is still open here, DRBD keeps the other host from writing to it.
/// </summary>
internal sealed class GuestCleanup(
    GuestFiles files, VolumeHooks volumes, IHypervisor hypervisor, MachineState states, GuestProblems problems)
{
    private readonly ConcurrentDictionary<string, Leftover> _due = [];

    /// <summary>A write to a volume whose I/O is suspended cannot be interrupted.</summary>
    private readonly ConcurrentDictionary<string, Task> _saves = [];

    /// <summary>Records that a guest's process has ended. The caller has the guest's turn.</summary>
    public void Note(GuestSpec guest) => Record(
        guest.Name, new(guest.Process, guest.StateVolume, [.. guest.Volumes.Union(Find(guest.Name)?.Volumes ?? [])]));

    /// <summary>Leaves its volumes to a guest that is about to start. The caller has the guest's turn.</summary>
    public async Task WithdrawAsync(GuestSpec guest, CancellationToken deadline)
    {
        if (Find(guest.Name) is { } left)
        {
            await SaveAsync(left).WaitAsync(deadline);
            List<string> others = [.. left.Volumes.Except(guest.Volumes)];
            Record(guest.Name, others.Count == 0 ? null : new(left.Process, StateVolume: null, others));
            problems.Set(guest.Name, ProblemSource.Cleanup, null);
        }
    }

    /// <summary>Makes one attempt for each guest, also for those that an earlier driver has stopped.</summary>
    public async Task LookAsync() =>
        await Task.WhenAll(_due.Keys.Union(files.Leftovers.Resources).Select(AttemptAsync));

    /// <summary>Makes one attempt, unless somebody else is working on the guest.</summary>
    public async Task AttemptAsync(string guest)
    {
        using var turn = files.Migrations.Turns.TryTake(guest);
        if (turn is null)
        {
            return;
        }

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(turn.Interrupted);
        limit.CancelAfter(MigrationRecovery.AttemptTimeout);
        try
        {
            await CleanAsync(guest, limit.Token);
            problems.Set(guest, ProblemSource.Cleanup, null);
        }
        catch (OperationCanceledException) when (turn.Interrupted.IsCancellationRequested)
        {
            // An action has taken over.
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var reason = e is OperationCanceledException ? "that takes too long" : e.Message.TrimEnd('.');
            var isShared = Find(guest)?.Volumes.Any(volumes.IsShared) == true;
            var harm = isShared
                ? "but its volumes can be written on both hosts until they are closed here"
                : "and cannot start on another until its volumes are closed here";
            problems.Set(guest, ProblemSource.Cleanup, new(
                "MK-GUEST-CLEANUP", $"{guest} has left this host, {harm}: {reason}.",
                "End what holds a volume open, such as a mount or kpartx. The driver keeps trying.")
            { IsCritical = isShared });
        }
    }

    private async Task CleanAsync(string guest, CancellationToken ended)
    {
        if (Find(guest) is not { } left || await hypervisor.HasAsync(left.Process, ended))
        {
            return;
        }

        await SaveAsync(left).WaitAsync(ended);
        MachineState.Delete(left.Process);
        files.Remove(guest);
        await volumes.CloseAsync(guest, left.Volumes, ended);
        Record(guest, null);
    }

    private Task SaveAsync(Leftover left) => _saves.AddOrUpdate(
        left.Process.Name, _ => BeginSave(left), (_, earlier) => earlier.IsCompleted ? BeginSave(left) : earlier);

    private Task BeginSave(Leftover left) => Task.Factory.StartNew(
        () => states.Finish(left.Process, left.StateVolume), CancellationToken.None, TaskCreationOptions.LongRunning,
        TaskScheduler.Default);

    private Leftover? Find(string guest) => _due.GetValueOrDefault(guest)
        ?? (files.Leftovers.Find(guest)?.Split(' ') is [var id, var state, .. var names]
            ? new(new(guest, Guid.Parse(id)), state.Length == 0 ? null : state, names)
            : null);

    private void Record(string guest, Leftover? left)
    {
        if (left is null)
        {
            files.Leftovers.Remove(guest);
            _due.TryRemove(guest, out _);
            return;
        }

        _due[guest] = left;
        try
        {
            files.Leftovers.Write(guest, $"{left.Process.Id} {left.StateVolume} {string.Join(' ', left.Volumes)}");
        }
        catch (IOException)
        {
            // A full file system must not fail a stop. Only a later driver needs the file.
        }
    }

    private sealed record Leftover(GuestProcess Process, string? StateVolume, IReadOnlyList<string> Volumes);
}
