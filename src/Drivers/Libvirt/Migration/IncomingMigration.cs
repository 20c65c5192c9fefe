using System.Globalization;
using System.Net.Sockets;
using System.Text;
using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Migration;

/// <summary>The destination's part of a live migration.</summary>
internal sealed class IncomingMigration(
    GuestFiles files, VolumeHooks volumes, IHypervisor hypervisor, TimeProvider time)
{
    public const string Command = "admin-receive";

    private const int SecondsMax = 30 * 24 * 3600;

    private readonly MigrationRecovery _recovery = new(files.Migrations, volumes, hypervisor);
    private string? _stateVolume;

    /// <summary>Returns the arguments of the source's command, without its fingerprint.</summary>
    public static Dictionary<string, string> ArgumentsOf(GuestSpec guest, TimeSpan timeout) => new()
    {
        ["guest"] = guest.Name,
        ["uuid"] = $"{guest.Id}",
        ["volumes"] = string.Join(',', guest.Volumes),
        ["state-volume"] = guest.StateVolume ?? "",
        ["seconds"] = $"{(int)Math.Min(Math.Ceiling(timeout.TotalSeconds), SecondsMax)}",
    };

    /// <summary>Reads them, and returns what serves the source's connections.</summary>
    /// <exception cref="AgentArgumentException">One is missing or malformed.</exception>
    public Func<Connections, Task> Expect(IReadOnlyDictionary<string, string> arguments)
    {
        var name = GuestSpec.CheckName("meta[\"guest\"]", arguments.GetValueOrDefault("guest", ""));
        var disks = arguments.GetValueOrDefault("volumes", "").Split(',')
            .Select(volume => GuestSpec.CheckName("meta[\"volumes\"]", volume)).ToList();
        if (!Guid.TryParse(arguments.GetValueOrDefault("uuid"), out var id))
        {
            throw new AgentArgumentException("meta[\"uuid\"]", "must be the guest's UUID");
        }

        if (!int.TryParse(arguments.GetValueOrDefault("seconds"), CultureInfo.InvariantCulture, out var seconds)
            || seconds is < 1 or > SecondsMax)
        {
            throw new AgentArgumentException("meta[\"seconds\"]", $"must be 1 to {SecondsMax}");
        }

        var migration = new MigrationRecord(new(name, id), disks, MigrationPhase.Arriving);
        _stateVolume = disks.Find(volume => volume == arguments.GetValueOrDefault("state-volume"));
        return connections => RunAsync(migration, TimeSpan.FromSeconds(seconds), connections);
    }

    /// <summary>The time limit is the source's, and holds even if the source stands still.</summary>
    private async Task RunAsync(MigrationRecord migration, TimeSpan timeout, Connections connections)
    {
        using var limit = new CancellationTokenSource(timeout, time);
        using var turn = await files.Migrations.Turns.TakeAsync(migration.Guest, interrupts: true, limit.Token);
        await using var interruption = turn.Interrupted.Register(limit.Cancel);
        try
        {
            await ReceiveAsync(migration, connections, limit.Token);
        }
        catch (Exception e) when (e is IOException or OperationCanceledException)
        {
            // The source reports the failure.
        }

        await limit.CancelAsync();
        await connections.Control.DisposeAsync();
        if (!turn.Interrupted.IsCancellationRequested)
        {
            using var attempt = CancellationTokenSource.CreateLinkedTokenSource(turn.Interrupted);
            attempt.CancelAfter(MigrationRecovery.AttemptTimeout);
            await _recovery.TrySettleAsync(migration.Guest, MigrationRecovery.Patience, attempt.Token);
        }
    }

    private async Task ReceiveAsync(MigrationRecord migration, Connections connections, CancellationToken ended)
    {
        var (control, data, memory) = connections;
        var seed = await Frames.ReadAsync(control, ended);
        try
        {
            await PrepareAsync(migration, seed, ended);
        }
        catch (ResourceActionException e)
        {
            await Frames.WriteAsync(control, Encoding.UTF8.GetBytes(e.Message), ended);
            return;
        }

        await Frames.WriteAsync(control, [], ended);
        _ = ForwardAsync(data, ended);
        // If it fails, the source loses its connection, and reports that.
        _ = memory?.ReceiveAsync(ended);
        var phase = await Frames.ReadAsync(control, ended) switch
        {
            [Frames.HandedOverRunning] => MigrationPhase.Arrived,
            [Frames.HandedOverPaused] => MigrationPhase.Ended,
            _ => throw new IOException("the source has sent an unknown message"),
        };
        files.Migrations.Write(migration with { Phase = phase });
    }

    private async Task PrepareAsync(MigrationRecord migration, byte[] seed, CancellationToken ended)
    {
        await _recovery.TrySettleAsync(migration.Guest, MigrationRecovery.Patience, ended);
        if (await hypervisor.HasAsync(migration.Process, ended))
        {
            // The recovery would take it for the copy, and end it.
            throw new ResourceActionException($"{migration.Guest} already has a QEMU process there");
        }

        files.Write(files.SeedOf(migration.Guest), seed);
        files.Migrations.Begin(migration);
        await volumes.ShareAsync(migration.Guest, migration.Volumes, ended);
        if (_stateVolume is not null)
        {
            // QEMU writes what the migration brings only once the guest runs. Until then, a blank file would be saved.
            await new MachineState(files).LoadAsync(migration.Process, _stateVolume, ended);
        }
    }

    /// <summary>Each libvirt learns that the other has gone from the end of its connection.</summary>
    private async Task ForwardAsync(Stream data, CancellationToken ended)
    {
        await using (data)
        {
            try
            {
                await TunnelOffer.JoinAsync(data, hypervisor.Socket, ended);
            }
            catch (SocketException)
            {
                // libvirt is down, which the source's libvirt reports.
            }
        }
    }
}
