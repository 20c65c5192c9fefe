using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>
/// Leaves one process and one primary after a migration, however it has ended (ADR 0057). It goes by this host's record
/// and by what it finds, asks neither the core nor the other host, and can be repeated at any step.
/// </summary>
internal sealed class MigrationRecovery(MigrationRecords records, VolumeHooks volumes, IHypervisor hypervisor)
{
    /// <summary>How long libvirt may take for an answer when no action is waiting for it.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>Ends an attempt that belongs to no action, so that a hung tool does not prevent the next.</summary>
    public static readonly TimeSpan AttemptTimeout = TimeSpan.FromMinutes(2);

    /// <summary>An ended migration counts too: the hook of a killed driver may share a volume afterwards.</summary>
    public bool IsDue(string guest) => records.Read(guest) is { } migration
        && (migration.Phase != MigrationPhase.Ended || migration.Volumes.Any(volumes.IsShared));

    /// <summary>Whether this host's process of the guest, if it has one, is only a copy.</summary>
    public bool IsArriving(string guest) => records.Read(guest)?.Phase == MigrationPhase.Arriving;

    /// <summary>Prepares an action of the core, which must not take a copy for the guest.</summary>
    /// <returns>The guest's turn; null for a look at a running guest, which waits for nothing.</returns>
    public async Task<IDisposable?> AdmitAsync(
        GuestProcess process, ResourceAction action, TimeSpan patience, CancellationToken deadline)
    {
        var guest = process.Name;
        if (action is ResourceAction.Monitor or ResourceAction.MigrateFrom or ResourceAction.Notify
                or ResourceAction.Reload
            && await hypervisor.HasAsync(process, deadline)
            && records.Read(guest)?.Phase is not (MigrationPhase.Arriving or MigrationPhase.Arrived))
        {
            return null;
        }

        // The core acts on a destination only once the source has finished or is lost. Before migrate_from, the source
        // has handed the guest over, and its message may still be on the way.
        var turn = await records.Turns.TakeAsync(guest, interrupts: action != ResourceAction.MigrateFrom, deadline);
        try
        {
            if (action == ResourceAction.Stop && !IsArriving(guest) && !await hypervisor.HasAsync(process, deadline))
            {
                // Only volumes are left, which a stop does not depend on.
                return turn;
            }

            return await TrySettleAsync(guest, patience, deadline) is { } failure
                && action == ResourceAction.Start && IsArriving(guest)
                ? throw new ResourceActionException($"a migration of {guest} has not been undone yet: {failure}")
                : turn;
        }
        catch
        {
            turn.Dispose();
            throw;
        }
    }

    /// <summary>Does what is left to do. The caller has the guest's turn.</summary>
    /// <returns>Why it has to be repeated, as when the other host is still a primary; null when all is done.</returns>
    public async Task<string?> TrySettleAsync(string guest, TimeSpan patience, CancellationToken deadline)
    {
        try
        {
            if (records.Read(guest) is { } migration)
            {
                await SettleAsync(migration, patience, deadline);
            }

            return null;
        }
        catch (ResourceActionException e)
        {
            return e.Message;
        }
    }

    private async Task SettleAsync(MigrationRecord migration, TimeSpan patience, CancellationToken deadline)
    {
        if (migration.Phase == MigrationPhase.Arriving)
        {
            await hypervisor.CancelReceivingAsync(migration.Process, patience, deadline);
        }
        else if (migration.Phase == MigrationPhase.Leaving)
        {
            await hypervisor.CancelSendingAsync(migration.Process, deadline);
        }

        if (migration.Phase == MigrationPhase.Arriving || !await hypervisor.HasAsync(migration.Process, deadline))
        {
            // DRBD refuses if libvirt has started the copy only now. After this, no copy can open its disks.
            await volumes.CloseAsync(migration.Guest, migration.Volumes, deadline);
            End(migration);
            return;
        }

        await ResumeAsync(migration, patience, deadline);
        End(migration);
        await volumes.OpenAsync(migration.Guest, migration.Volumes.Where(volumes.IsShared), deadline);
    }

    private void End(MigrationRecord migration)
    {
        if (migration.Phase != MigrationPhase.Ended)
        {
            records.Write(migration with { Phase = MigrationPhase.Ended });
        }
    }

    private async Task ResumeAsync(MigrationRecord migration, TimeSpan patience, CancellationToken deadline)
    {
        switch (migration.Phase)
        {
            // A libvirtd that is restarted after the last of the memory was sent leaves this to us.
            case MigrationPhase.Leaving when await StateAsync() == "paused (migrating)":
                await VirshAsync("resume", migration.Guest);
                break;
            case MigrationPhase.Arrived:
                try
                {
                    // The guest stands still meanwhile, so its state is not asked first.
                    await VirshAsync("resume", migration.Guest);
                }
                catch (ResourceActionException)
                {
                    if ((await StateAsync()).StartsWith("paused", StringComparison.Ordinal))
                    {
                        throw;
                    }
                }

                break;
            default:
                break;
        }

        Task<string> StateAsync() => VirshAsync("domstate", "--reason", migration.Guest);

        async Task<string> VirshAsync(params string[] arguments)
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(deadline);
            limit.CancelAfter(patience);
            try
            {
                return await hypervisor.VirshAsync(limit.Token, arguments);
            }
            catch (OperationCanceledException e) when (!deadline.IsCancellationRequested)
            {
                throw new ResourceActionException("libvirt does not respond", e);
            }
        }
    }
}
