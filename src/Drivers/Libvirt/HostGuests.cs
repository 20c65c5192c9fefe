using Microkernel.Driver;
using Microkernel.Drivers.Libvirt.Backups;
using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt;

/// <summary>This host's guests, running or not, and the work on them that belongs to no action.</summary>
internal sealed class HostGuests
{
    private static readonly TimeSpan CleanupInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan StoppedInterval = TimeSpan.FromSeconds(30);

    private readonly DriverSetup _setup;
    private readonly CoreClient _core;
    private readonly ScheduledRestores _restores;

    public HostGuests(GuestFiles files, VolumeHooks volumes, Hypervisor hypervisor, GuestLinks links, DriverSetup setup)
    {
        _setup = setup;
        _core = new(setup.Session);
        Problems = new(setup.State, setup.Time);
        Running = new(files, volumes, hypervisor, Problems, links, setup);
        Cleanup = new(files, volumes, hypervisor, Running.States, Problems);
        Stopped = new(_core, volumes, Running.Backups, Problems, setup.Session);
        _restores = new(_core, Problems, setup.Session, setup.Time);
        new GuestMetrics(() => Running.All, Running.Backups).Observe();
        _ = RepeatAsync(CleanupInterval, CleanAsync);
        _ = RepeatAsync(StoppedInterval, FollowSchedulesAsync);
    }

    public GuestProblems Problems { get; }

    public RunningGuests Running { get; }

    public GuestCleanup Cleanup { get; }

    public StoppedGuests Stopped { get; }

    private async Task FollowSchedulesAsync()
    {
        var facts = await _core.FactsAsync(CancellationToken.None);
        Stopped.Look(facts);
        await _restores.LookAsync(Stopped.Declared(facts), facts);
    }

    private Task CleanAsync()
    {
        Problems.ExpirePowerCuts();
        // A guest whose tools hang must not hold up the others.
        _ = Cleanup.LookAsync();
        return Task.CompletedTask;
    }

    private async Task RepeatAsync(TimeSpan interval, Func<Task> look)
    {
        while (true)
        {
            await Task.Delay(interval, _setup.Time);
            try
            {
                await (_setup.Session.IsActive ? look() : Task.CompletedTask);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // The core is down, and the next look asks again.
            }
        }
    }
}
