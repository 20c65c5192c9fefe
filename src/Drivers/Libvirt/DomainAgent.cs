using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Drivers.Libvirt.Migration;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Runs guests as transient domains, which libvirt never starts by itself.</summary>
internal sealed class DomainAgent : IResourceAgent
{
    /// <summary>The state of a Xen domain that a migration has stopped, and that libvirt cannot resume.</summary>
    public const string Suspended = "suspended by a migration";

    private readonly GuestFiles _files;
    private readonly VolumeHooks _volumes;
    private readonly DriverSetup _setup;
    private readonly Hypervisor _hypervisor;
    private readonly MigrationRecovery _recovery;
    private readonly RunningGuests _running;

    public DomainAgent(GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, DriverSetup setup)
    {
        _files = files;
        _volumes = volumes;
        _hypervisor = hypervisor;
        _setup = setup;
        _running = new(files, hypervisor, setup);
        new GuestMetrics(() => _running.All, _running.Backups).Observe();
        _recovery = new(files.Migrations, volumes, _hypervisor);
        _ = new MigrationWatch(files.Migrations, _recovery, setup.Time, setup.Loggers.CreateLogger<MigrationWatch>())
            .RunAsync(setup.Session);
    }

    public string Name => LibvirtCatalogue.Domain.Name;

    public bool ChecksItself => true;

    /// <summary>Judges a guest whose process exists by the output of "virsh domstate --reason". Pure.</summary>
    /// <param name="guest">Its name.</param>
    /// <param name="state">Null when libvirt does not answer, which is no reason to restart a guest.</param>
    public static ResourceResult Judge(string guest, string? state)
    {
        if (state is Suspended || state?.Contains("crashed", StringComparison.Ordinal) == true)
        {
            return new(Outcome.Failed, ResourceState.Failed, $"{guest} is {state}");
        }

        const string Code = "MK-GUEST-STATE";
        var problem = state?.Split(' ')[0] switch
        {
            null => new ResourceProblem(
                Code, $"libvirt does not respond, so {guest} can neither migrate nor shut down cleanly.",
                "Restart libvirtd; the guest keeps running."),
            "paused" or "pmsuspended" => new ResourceProblem(
                Code, $"{guest} is {state}.", $"On its host: virsh resume {guest}. Or: mkctl restart {guest}")
            { IsCritical = true },
            _ => null,
        };
        return new(Outcome.Ok, ResourceState.Started) { Attributes = [ResourceProblem.Attribute(guest, problem)] };
    }

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(LibvirtCatalogue.Domain);

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        _ = new GuestSpec("", "guest", parameters);
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var guest = GuestSpec.ReadLeniently(_setup.Session.Cluster, operation.Resource, operation.Parameters);
        var process = guest.Process;
        // With next.memory, it needs room for what it has and for what a restart would give it.
        var memoryMiB = operation.Action == ResourceAction.Stop
            ? guest.MemoryMiB
            : Math.Max(guest.MemoryMiB, QemuProcess.Find(process)?.MemoryMiB ?? 0);
        var stopped = new ResourceResult(Outcome.Ok, ResourceState.Stopped)
        {
            Attributes = [ResourceProblem.Attribute(guest.Name, null)],
            Utilization = new Dictionary<string, int> { [LibvirtCatalogue.Memory] = memoryMiB },
        };
        // The looks of a swap change nothing, and may come in the middle of a migration.
        var mayChange = _setup.Session.IsActive && operation.OperationId != "adopt";
        using var turn = mayChange
            ? await _recovery.AdmitAsync(process, operation.Action, operation.Timeout / 12, cancellationToken)
            : null;
        switch (operation.Action)
        {
            case ResourceAction.Start when !await _hypervisor.HasAsync(process, cancellationToken):
                await StartAsync(guest, cancellationToken);
                break;
            case ResourceAction.Stop:
                await StopAsync(guest, operation.Timeout, cancellationToken);
                return stopped;
            case ResourceAction.MigrateTo:
                await MigrateAsync(guest, operation, cancellationToken);
                return stopped;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-console":
                var offer = TunnelOffer.Make(
                    operation, connections: 1,
                    streams => TunnelOffer.JoinAsync(streams[0], _files.ConsoleOf(guest.Name), CancellationToken.None));
                return new(Outcome.Ok, ResourceState.Started, offer);
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-backup":
                var backup = _running.Backups.Request(guest, operation.Meta.GetValueOrDefault("directory"));
                return new(Outcome.Ok, ResourceState.Started, backup);
            default:
                break;
        }

        if (await LookAsync(guest, operation, mayChange, cancellationToken) is { } seen)
        {
            return seen with { Utilization = stopped.Utilization };
        }

        if (mayChange)
        {
            // No stop follows a probe that finds nothing.
            _running.Forget(guest);
            await _volumes.TryCloseAsync(guest.Name, guest.Volumes, cancellationToken);
        }

        return stopped with
        {
            Outcome = operation.Action == ResourceAction.Monitor ? Outcome.NotRunning : Outcome.Failed,
            Reason = $"{guest.Name} does not run on this host",
        };
    }

    private async Task StartAsync(GuestSpec guest, CancellationToken deadline)
    {
        if (_hypervisor.OwnGuests.Contains(guest.Name))
        {
            throw new ResourceActionException(
                Outcome.FailedHere,
                $"libvirt has its own {guest.Name}, which it could start as well: virsh undefine {guest.Name}");
        }

        var definition = _files.PrivateOf(guest.Name, "domain.xml");
        var images = await CdDrives.ReachableAsync(guest, _hypervisor);
        await File.WriteAllTextAsync(definition, _hypervisor.DefinitionOf(guest, _files, images), deadline);
        await CloudInitSeed.WriteAsync(guest, _files, deadline);
        await _volumes.OpenAsync(guest.Name, guest.Volumes, deadline);
        if (guest.StateVolume is { } volume)
        {
            await _running.States.LoadAsync(guest.Process, volume, deadline);
        }

        while (!await TryCreateAsync(definition, deadline))
        {
            await Task.Delay(TimeSpan.FromSeconds(1), deadline);
        }

        _running.FollowState(guest);
    }

    /// <summary>Returns false while libvirt is still cleaning up after the guest's last process.</summary>
    private async Task<bool> TryCreateAsync(string definition, CancellationToken deadline)
    {
        try
        {
            await _hypervisor.VirshAsync(deadline, "create", definition);
            return true;
        }
        catch (ResourceActionException e) when (e.Message.Contains("is already being removed", StringComparison.Ordinal)
            || e.Message.Contains("is already active", StringComparison.Ordinal))
        {
            return false;
        }
    }

    private async Task StopAsync(GuestSpec guest, TimeSpan timeout, CancellationToken deadline)
    {
        if (!_recovery.IsArriving(guest.Name) && QemuProcess.Find(guest.Process) is not null)
        {
            // This driver may have started after the last monitor.
            _running.FollowState(guest);
        }

        await Task.WhenAll(
            _running.Backups.CancelAsync(guest, timeout / 6), _hypervisor.StopAsync(guest.Process, timeout, deadline));
        _running.Forget(guest);
        await _volumes.CloseAsync(guest.Name, guest.Volumes, deadline);
        MachineState.Delete(guest.Process);
        _files.Remove(guest.Name);
    }

    private async Task MigrateAsync(GuestSpec guest, ResourceOperation operation, CancellationToken deadline)
    {
        if (!await _running.Backups.CancelAsync(guest, operation.Timeout / 20))
        {
            throw new ResourceActionException($"libvirt or the guest agent has not ended the backup of {guest.Name}");
        }

        // Only one host may write the state volume, and the destination begins when the guest has arrived.
        _running.States.Finish(guest);
        using var destination = new Destination(operation.PeerNode, guest, _setup.Session);
        var migration = new OutgoingMigration(guest, _files, _volumes, _hypervisor, _setup.Time).RunAsync(
            operation.PeerNode, () => destination.ConnectAsync(operation.Timeout, deadline), operation.Timeout,
            deadline);
        await MigrationProgress.FollowAsync(migration, guest.Name, operation.PeerNode, _hypervisor, _setup.State);
    }

    /// <summary>Returns null when the guest is not on this host.</summary>
    private async Task<ResourceResult?> LookAsync(
        GuestSpec guest, ResourceOperation operation, bool mayChange, CancellationToken deadline)
    {
        var (process, patience) = (guest.Process, operation.Timeout / 4);
        if (_recovery.IsArriving(guest.Name) || !await _hypervisor.HasAsync(process, deadline))
        {
            return null;
        }

        var state = await _hypervisor.StateAsync(process, patience, deadline);
        if (state is "paused (migrating)" or "paused (starting up)" or Suspended)
        {
            // libvirt may be about to end it: the source of a migration, or a copy that was started too late.
            await _hypervisor.WaitForEndAsync(process, patience, deadline);
        }

        if (!await _hypervisor.HasAsync(process, deadline))
        {
            return null;
        }

        return mayChange ? await _running.TendAsync(guest, state, operation) : Judge(guest.Name, state);
    }
}
