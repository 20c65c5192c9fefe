using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Libvirt.Domains;
using Microkernel.Drivers.Libvirt.Migration;
using Microsoft.Extensions.Logging;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Runs guests. One is stopped as soon as its process is gone.</summary>
internal sealed partial class DomainAgent : IResourceAgent
{
    /// <summary>The state of a Xen domain that a migration has stopped, and that libvirt cannot resume.</summary>
    public const string Suspended = "suspended by a migration";

    private readonly GuestFiles _files;
    private readonly VolumeHooks _volumes;
    private readonly DriverSetup _setup;
    private readonly Hypervisor _hypervisor;
    private readonly MigrationRecovery _recovery;
    private readonly HostGuests _guests;
    private readonly RunningGuests _running;
    private readonly ILogger _logger;

    public DomainAgent(
        GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, HostGuests guests, DriverSetup setup)
    {
        _files = files;
        _volumes = volumes;
        _hypervisor = hypervisor;
        _setup = setup;
        _guests = guests;
        _running = guests.Running;
        _logger = setup.Loggers.CreateLogger<DomainAgent>();
        _recovery = new(files.Migrations, volumes, _hypervisor);
        _ = new MigrationWatch(files.Migrations, _recovery, setup.Time, setup.Loggers.CreateLogger<MigrationWatch>())
            .RunAsync(setup.Session);
    }

    public string Name => LibvirtCatalogue.Domain.Name;

    public bool ChecksItself => true;

    /// <summary>Judges a guest whose process exists by the output of "virsh domstate --reason". Pure.</summary>
    /// <param name="guest">Its name.</param>
    /// <param name="state">Null when libvirt does not answer, which is no reason to restart a guest.</param>
    public static ResourceResult Judge(string guest, string? state) =>
        state is Suspended || state?.Contains("crashed", StringComparison.Ordinal) == true
            ? new(Outcome.Failed, ResourceState.Failed, $"{guest} is {state}")
            : new(Outcome.Ok, ResourceState.Started)
            {
                Attributes = [ResourceProblem.Attribute(guest, ProblemOf(guest, state))],
            };

    public static ResourceProblem? ProblemOf(string guest, string? state)
    {
        const string Code = "MK-GUEST-STATE";
        return state?.Split(' ')[0] switch
        {
            null => new ResourceProblem(
                Code, $"libvirt does not respond, so {guest} can neither migrate nor shut down cleanly.",
                "Restart libvirtd; the guest keeps running."),
            "paused" => new ResourceProblem(
                Code, $"{guest} is {state}.", $"On its host: virsh resume {guest}. Or: mkctl restart {guest}")
            { IsCritical = true },
            "pmsuspended" => new ResourceProblem(
                Code, $"{guest} has gone to sleep.",
                $"On its host: virsh dompmwakeup {guest}. To prevent it: mkctl set {guest} next.sleep=false")
            { IsCritical = true },
            _ => null,
        };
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
        var budget = new StopBudget(operation.Timeout, guest.ShutdownTimeout, _setup.Time);
        // With next.memory, it needs room for what it has and for what a restart would give it.
        var memoryMiB = operation.Action == ResourceAction.Stop
            ? guest.MemoryMiB
            : Math.Max(guest.MemoryMiB, QemuProcess.Find(guest.Process)?.MemoryMiB ?? 0);
        // The looks of a swap change nothing, and may come in the middle of a migration.
        var mayChange = _setup.Session.IsActive && operation.OperationId != "adopt";
        var result = await ActAsync(guest, operation, budget, mayChange, cancellationToken);
        if (result.State == ResourceState.Stopped)
        {
            if (mayChange)
            {
                await CleanUpAsync(guest.Name, budget.Spare);
            }

            result = result with
            {
                Attributes =
                [
                    _guests.Problems.AttributeOf(guest.Name), GuestAddresses.Attribute(guest.Name, []),
                    BootWatch.Attribute(guest.Name),
                ],
            };
        }

        return result with { Utilization = new Dictionary<string, int> { [LibvirtCatalogue.Memory] = memoryMiB } };
    }

    private async Task<ResourceResult> ActAsync(
        GuestSpec guest, ResourceOperation operation, StopBudget budget, bool mayChange, CancellationToken deadline)
    {
        using var turn = mayChange
            ? await _recovery.AdmitAsync(guest.Process, operation.Action, operation.Timeout / 12, deadline)
            : null;
        switch (operation.Action)
        {
            case ResourceAction.Start when !await _hypervisor.HasAsync(guest.Process, deadline):
                await new GuestStarter(_files, _volumes, _hypervisor, _guests).StartAsync(guest, deadline);
                break;
            case ResourceAction.Stop:
                return await StopAsync(guest, budget, deadline);
            case ResourceAction.MigrateTo:
                await MigrateAsync(guest, operation, deadline);
                _running.Forget(guest);
                return new(Outcome.Ok, ResourceState.Stopped);
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-console":
                return TunnelOffer.Make(
                    operation, connections: 1,
                    streams => TunnelOffer.JoinAsync(streams[0], _files.ConsoleOf(guest.Name), CancellationToken.None));
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-backup":
                var backup = _running.Backups.Request(guest, operation.Meta.GetValueOrDefault("directory"));
                return CommandAnswer.Of(ResourceState.Started, "backup", backup);
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-export":
                _running.Backups.Export(guest, operation.Meta.GetValueOrDefault("id", ""));
                return CommandAnswer.Of(ResourceState.Started, "export", operation.Meta["id"]);
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == "admin-attach":
                return await _running.AttachDisksAsync(guest, operation.Timeout / 2) is { } flaw
                    ? throw new ResourceActionException(flaw)
                    : CommandAnswer.Of(ResourceState.Started, "volumes", string.Join(',', guest.Disks));
            default:
                break;
        }

        if (await LookAsync(guest, operation, mayChange, deadline) is { } seen)
        {
            return seen;
        }

        if (mayChange && await StaysOffAsync(guest, operation, deadline))
        {
            // The stop follows at once, and no failure is counted.
            return new(Outcome.Ok, ResourceState.Started, $"{guest.Name} has shut down, and is now disabled");
        }

        if (mayChange)
        {
            // No stop follows a probe that finds nothing.
            _running.Forget(guest);
            _guests.Cleanup.Note(guest);
        }

        return new(
            operation.Action == ResourceAction.Monitor ? Outcome.NotRunning : Outcome.Failed, ResourceState.Stopped,
            $"{guest.Name} does not run on this host");
    }

    private static bool Recurs(ResourceOperation operation) =>
        operation.Action == ResourceAction.Monitor && operation.Meta.GetValueOrDefault("interval", "0") != "0";

    /// <summary>Waits for the first attempt, so that the guest can start elsewhere at once, but not for long.</summary>
    private async Task CleanUpAsync(string guest, TimeSpan patience)
    {
        Task attempt;
        // Its tools must outlast the action.
        using (ExecutionContext.SuppressFlow())
        {
            attempt = Task.Run(() => _guests.Cleanup.AttemptAsync(guest));
        }

        await attempt.WaitAsync(patience > TimeSpan.Zero ? patience : TimeSpan.Zero)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<ResourceResult> StopAsync(GuestSpec guest, StopBudget budget, CancellationToken deadline)
    {
        if (!_recovery.IsArriving(guest.Name) && QemuProcess.Find(guest.Process) is not null)
        {
            // This driver may have started after the last monitor.
            _running.FollowState(guest);
        }

        _guests.Problems.Set(guest.Name, ProblemSource.Monitor, null);
        var backup = _running.Backups.CancelAsync(guest, budget.Step);
        if (guest.IsTrial)
        {
            await _hypervisor.PowerOffAsync(guest.Process, budget.Step, deadline);
        }

        var isCut = await _hypervisor.StopAsync(guest.Process, budget, _running.WatchForHang(guest, budget), deadline);
        var waited = budget.Grace - budget.GraceLeft;
        await backup;
        _running.Forget(guest);
        _guests.Cleanup.Note(guest);
        if (!isCut)
        {
            return new(Outcome.Ok, ResourceState.Stopped);
        }

        LogPowerCut(_logger, guest.Name, Math.Min(budget.Grace.TotalSeconds, Math.Round(waited.TotalSeconds)));
        _guests.Problems.ReportPowerCut(guest.Name, waited < budget.Grace ? null : budget.Grace);
        return new(Outcome.Ok, ResourceState.Stopped, "it did not shut down in time, so its power was cut");
    }

    /// <summary>Disables a guest that has shut itself down and is to stay off; returns whether it did so now.</summary>
    private async Task<bool> StaysOffAsync(GuestSpec guest, ResourceOperation look, CancellationToken deadline)
    {
        if (!guest.StaysOffAfterShutdown || !Recurs(look) || look.Meta.GetValueOrDefault("is-managed") == "false"
            || _hypervisor is not KvmHypervisor || !File.Exists(_files.SeedOf(guest.Name)))
        {
            return false;
        }

        // libvirt writes its line just after the end of the process.
        for (var tries = 0; tries < 20 && QemuLog.HasShutDown(guest.Name) is null; tries++)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(250), deadline);
        }

        if (QemuLog.HasShutDown(guest.Name) != true)
        {
            return false;
        }

        // Only once: if somebody enables it before its stop, the next monitor has it started.
        File.Delete(_files.SeedOf(guest.Name));
        try
        {
            await new CoreClient(_setup.Session).DisableAsync(guest.Name, deadline);
            return true;
        }
        catch (ResourceActionException e)
        {
            LogNotDisabled(_logger, guest.Name, e.Message);
            return false;
        }
    }

    private async Task MigrateAsync(GuestSpec guest, ResourceOperation operation, CancellationToken deadline)
    {
        if (!await _running.Backups.CancelAsync(guest, operation.Timeout / 20))
        {
            throw new ResourceActionException($"libvirt or the guest agent has not ended the backup of {guest.Name}");
        }

        // Only one host may write the state volume, and the destination begins when the guest has arrived.
        _running.States.Finish(guest.Process, guest.StateVolume);
        using var destination = new Destination(operation.PeerNode, guest, _setup.Session);
        var memory = _hypervisor is XenHypervisor && MemoryChannel.IsUsable ? MemoryChannel.NewAddress() : null;
        var migration = new OutgoingMigration(guest, _files, _volumes, _hypervisor, _setup.Time).RunAsync(
            operation.PeerNode, () => destination.ConnectAsync(memory, operation.Timeout, deadline), operation.Timeout,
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

    [LoggerMessage(2, LogLevel.Warning, "{Guest} did not shut down within {Seconds} s, so its power was cut",
        EventName = "GuestPowerCut")]
    private static partial void LogPowerCut(ILogger logger, string guest, double seconds);

    [LoggerMessage(3, LogLevel.Warning, "{Guest} has shut down, but could not be disabled: {Reason}",
        EventName = "GuestNotDisabled")]
    private static partial void LogNotDisabled(ILogger logger, string guest, string reason);
}
