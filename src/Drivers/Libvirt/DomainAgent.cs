using System.Collections.Concurrent;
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

    /// <summary>The size of each volume that its guest has been told.</summary>
    private readonly ConcurrentDictionary<string, long> _knownBytes = [];

    public DomainAgent(GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, DriverSetup setup)
    {
        _files = files;
        _volumes = volumes;
        _hypervisor = hypervisor;
        _setup = setup;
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
        var guest = new GuestSpec(_setup.Session.Cluster, operation.Resource, operation.Parameters);
        var process = new GuestProcess(guest.Name, guest.Id);
        var stopped = new ResourceResult(Outcome.Ok, ResourceState.Stopped)
        {
            Attributes = [ResourceProblem.Attribute(guest.Name, null)],
            Utilization = new Dictionary<string, int> { [LibvirtCatalogue.Memory] = guest.MemoryMiB },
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
                await _hypervisor.StopAsync(process, operation.Timeout, cancellationToken);
                await _volumes.CloseAsync(guest.Name, guest.Volumes, cancellationToken);
                Forget(guest);
                return stopped;
            case ResourceAction.MigrateTo:
                await MigrateAsync(guest, operation, cancellationToken);
                return stopped;
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-console":
                var offer = TunnelOffer.Make(
                    operation, connections: 1,
                    streams => TunnelOffer.JoinAsync(streams[0], _files.ConsoleOf(guest.Name), CancellationToken.None));
                return new(Outcome.Ok, ResourceState.Started, offer);
            default:
                break;
        }

        if (await LookAsync(guest, process, operation.Timeout / 4, cancellationToken) is { } seen)
        {
            return seen with { Utilization = stopped.Utilization };
        }

        if (mayChange)
        {
            // No stop follows a probe that finds nothing.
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
        await File.WriteAllTextAsync(definition, _hypervisor.DefinitionOf(guest, _files), deadline);
        await CloudInitSeed.WriteAsync(guest, _files, deadline);
        await _volumes.OpenAsync(guest.Name, guest.Volumes, deadline);
        await _hypervisor.VirshAsync(deadline, "create", definition);
    }

    private async Task MigrateAsync(GuestSpec guest, ResourceOperation operation, CancellationToken deadline)
    {
        using var destination = new Destination(operation.PeerNode, guest, _setup.Session);
        await new OutgoingMigration(guest, _files, _volumes, _hypervisor, _setup.Time).RunAsync(
            operation.PeerNode, () => destination.ConnectAsync(operation.Timeout, deadline), operation.Timeout,
            deadline);
    }

    /// <summary>Returns null when the guest is not on this host.</summary>
    private async Task<ResourceResult?> LookAsync(
        GuestSpec guest, GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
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

        var runs = await _hypervisor.HasAsync(process, deadline);
        if (_setup.Session.IsActive && runs && state is not null)
        {
            await AnnounceSizesAsync(guest, patience / guest.Volumes.Count);
        }

        return runs ? Judge(guest.Name, state) : null;
    }

    private async Task AnnounceSizesAsync(GuestSpec guest, TimeSpan patience)
    {
        foreach (var volume in guest.Volumes)
        {
            var bytes = VolumeHooks.BytesOf(volume);
            if (bytes > _knownBytes.GetValueOrDefault(volume)
                && await _hypervisor.TryAnnounceSizeAsync(guest.Name, VolumeHooks.DeviceOf(volume), bytes, patience))
            {
                _knownBytes[volume] = bytes;
            }
        }
    }

    private void Forget(GuestSpec guest)
    {
        _files.Remove(guest.Name);
        foreach (var volume in guest.Volumes)
        {
            _knownBytes.TryRemove(volume, out _);
        }
    }
}
