using System.Net.Sockets;
using System.Text;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Rpc;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>The source's part of a live migration: libvirt reaches its peer through a tunnel of the drivers.</summary>
internal sealed class OutgoingMigration(
    GuestSpec guest, GuestFiles files, VolumeHooks volumes, IHypervisor hypervisor, TimeProvider time)
{
    /// <summary>The rest of the timeout is for the handover, or for undoing the migration.</summary>
    private const double ShareForCopying = 0.9;

    /// <summary>Moves the guest. The caller has the guest's turn.</summary>
    /// <param name="peer">Name of the destination.</param>
    /// <param name="connect">Returns the connections to it.</param>
    /// <param name="timeout">Of the action.</param>
    /// <param name="deadline">Fires at that timeout.</param>
    public async Task RunAsync(
        string peer, Func<Task<Connections>> connect, TimeSpan timeout, CancellationToken deadline)
    {
        using var copying = new CancellationTokenSource(timeout * ShareForCopying, time);
        try
        {
            await using var connections = await connect();
            await PrepareAsync(peer, connections.Control, deadline);
            var state = await hypervisor.VirshAsync(deadline, "domstate", "--reason", guest.Name);
            await MigrateAsync(connections, copying.Token, deadline);
            var isPaused = state.StartsWith("paused", StringComparison.Ordinal);
            // This host's process has ended, so the deadline must not keep the guest from running there.
            await Frames.WriteAsync(
                connections.Control, [isPaused ? Frames.HandedOverPaused : Frames.HandedOverRunning],
                CancellationToken.None);
        }
        catch (ResourceActionException e) when (copying.IsCancellationRequested)
        {
            throw new ResourceActionException(
                $"the migration to {peer} was too slow for its timeout of {AgentDuration.Format(timeout)}, and was"
                + " cancelled: give the operation MigrateTo of the guest a longer timeout", e);
        }
        catch (IOException e)
        {
            throw new ResourceActionException($"the migration to {peer} broke off: {e.Message}", e);
        }
        finally
        {
            if (!deadline.IsCancellationRequested)
            {
                await new MigrationRecovery(files.Migrations, volumes, hypervisor)
                    .TrySettleAsync(guest.Name, MigrationRecovery.Patience, deadline);
            }
        }
    }

    private async Task PrepareAsync(string peer, Stream control, CancellationToken deadline)
    {
        var seed = await File.ReadAllBytesAsync(files.SeedOf(guest.Name), deadline);
        files.Migrations.Begin(new(guest.Process, guest.Volumes, MigrationPhase.Leaving));
        await volumes.ShareAsync(guest.Name, guest.Volumes, deadline);
        await Frames.WriteAsync(control, seed, deadline);
        if (await Frames.ReadAsync(control, deadline) is [_, ..] refusal)
        {
            throw new ResourceActionException($"{peer}: {Encoding.UTF8.GetString(refusal)}");
        }
    }

    /// <summary>Returns once the destination has the guest, paused, and this host's process has ended.</summary>
    /// <remarks>
    /// libvirt resumes the source whenever the destination's last answer is lost. Without --suspend, the guest would
    /// then run on both hosts. Killing virsh does not cancel a migration, but cutting its connection does. Only
    /// with Xen does virsh not return then, and the recovery has to cancel it.
    /// </remarks>
    private async Task MigrateAsync(Connections connections, CancellationToken copying, CancellationToken deadline)
    {
        var (control, data, memory) = connections;
        var path = files.PrivateOf(guest.Name, "migration");
        File.Delete(path);
        using var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();
        using var cut = CancellationTokenSource.CreateLinkedTokenSource(copying);
        using var abandoned = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        // The destination sends nothing more on the first connection, so a read returns only when that is lost.
        var broken = Task.WhenAny(ForwardAsync(listener, data, cut.Token), Frames.ReadAsync(control, cut.Token));
        try
        {
            string[] rate = guest.MigrationRateMiB is { } mebibytes && hypervisor is KvmHypervisor
                ? [$"--bandwidth={mebibytes}"]
                : [];
            // If it fails, the sender loses its connection, and virsh reports that.
            _ = memory?.SendAsync(cut.Token);
            var way = memory is null ? "--tunnelled" : $"--migrateuri={memory.Uri}";
            string[] migrate = ["migrate", "--live", "--p2p", way, "--suspend", .. rate, guest.Name];
            var virsh = hypervisor.VirshAsync(abandoned.Token, [.. migrate, .. hypervisor.MigrationThrough(path)]);
            await Task.WhenAny(virsh, broken);
            await virsh.WaitAsync(MigrationRecovery.Patience, time, deadline);
        }
        catch (TimeoutException e)
        {
            await abandoned.CancelAsync();
            throw new ResourceActionException($"the connection for the migration of {guest.Name} was lost", e);
        }
        finally
        {
            await cut.CancelAsync();
        }

        // virsh reports success even if libvirt has failed in its last step, which ends the source.
        if (await hypervisor.HasAsync(guest.Process, CancellationToken.None))
        {
            throw new ResourceActionException($"libvirt has copied {guest.Name}, but has not ended its process here");
        }
    }

    private static async Task ForwardAsync(Socket listener, Stream data, CancellationToken cut)
    {
        using (listener)
        {
            await using var local = new NetworkStream(await listener.AcceptAsync(cut), ownsSocket: true);
            await Tunnel.JoinAsync(local, data, cut);
        }
    }
}
