using System.Diagnostics;
using Microkernel.Driver;

namespace Microkernel.Drivers.Libvirt.Domains;

/// <summary>
/// This host's libvirt and the hypervisor beneath it. Guests keep running while libvirt is down, so they can be found
/// and ended without it.
/// </summary>
/// <param name="driver">libvirt's name for the hypervisor.</param>
internal abstract class Hypervisor(string driver) : IHypervisor
{
    /// <summary>The operation's own timeout ends it earlier.</summary>
    private static readonly HostTool Virsh = new("virsh", "libvirt-clients", TimeSpan.FromDays(1));

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The socket of libvirt's daemon for this hypervisor, or else of its single daemon.</summary>
    public string Socket => $"/run/libvirt/virt{driver}d-sock" is var own && File.Exists(own)
        ? own
        : "/run/libvirt/libvirt-sock";

    /// <summary>The guests that are defined in libvirt, which can start them without the cluster.</summary>
    public IEnumerable<string> OwnGuests => Directory.Exists(DefinitionFolder)
        ? Directory.GetFiles(DefinitionFolder, "*.xml").Select(file => Path.GetFileNameWithoutExtension(file))
        : [];

    /// <summary>Whether it can run guests without emulating their CPU.</summary>
    public virtual bool CanAccelerate => true;

    protected abstract string DefinitionFolder { get; }

    /// <summary>Xen's dom0 cannot use KVM, so a host never has a choice.</summary>
    public static Hypervisor OfThisHost() => XenHypervisor.IsDom0 ? new XenHypervisor() : new KvmHypervisor();

    /// <summary>Returns a guest's definition for libvirt.</summary>
    /// <exception cref="ResourceActionException">This host cannot run it.</exception>
    public abstract string DefinitionOf(GuestSpec guest, GuestFiles files, IReadOnlyList<string> images);

    /// <summary>Returns whether the process of a guest could reach a file.</summary>
    public virtual Task<bool> CanReachAsync(string path) => Task.FromResult(File.Exists(path));

    /// <summary>Returns the memory from which guests get theirs.</summary>
    public abstract Task<long> MemoryMiBAsync(CancellationToken deadline);

    public abstract Task<bool> HasAsync(GuestProcess process, CancellationToken deadline);

    public abstract Task CancelSendingAsync(GuestProcess process, CancellationToken deadline);

    public virtual Task CancelReceivingAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline) =>
        PowerOffAsync(process, patience, deadline);

    /// <summary>Tells a guest the size of a disk; returns whether that worked.</summary>
    public abstract Task<bool> TryAnnounceSizeAsync(string guest, string device, long bytes, TimeSpan patience);

    public virtual string[] MigrationThrough(string socket) => [$"{driver}+unix:///system?socket={socket}"];

    /// <summary>Returns the state in the words of "virsh domstate --reason"; null if libvirt does not answer.</summary>
    public virtual Task<string?> StateAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline) =>
        TryVirshAsync(patience, "domstate", "--reason", process.Name);

    public async Task<string> VirshAsync(CancellationToken deadline, params IReadOnlyList<string> arguments) =>
        (await Virsh.RunAsync(deadline, ["-q", "-c", $"{driver}:///system", .. arguments])).Trim();

    /// <summary>Asks the guest to shut down, and returns whether its power had to be cut although it lived.</summary>
    /// <param name="process">The guest's.</param>
    /// <param name="budget">Its time.</param>
    /// <param name="hangs">Tells whether it is known not to react.</param>
    /// <param name="deadline">Fires at the action's timeout.</param>
    public async Task<bool> StopAsync(
        GuestProcess process, StopBudget budget, Func<bool> hangs, CancellationToken deadline)
    {
        var state = await HasAsync(process, deadline) ? await StateAsync(process, budget.Step, deadline) : null;
        var hasFailed = state is DomainAgent.Suspended || state?.Split(' ')[0] == "crashed";
        if (state?.Split(' ')[0] == "pmsuspended")
        {
            await TryVirshAsync(budget.Step, "dompmwakeup", $"{process.Id}");
        }

        using var pressing = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        var button = Task.CompletedTask;
        var isDeaf = false;
        while (!hasFailed && !isDeaf && budget.GraceLeft > TimeSpan.Zero && await HasAsync(process, deadline))
        {
            // A slow virsh is left to finish: on a busy host, a new one would be no quicker.
            button = button.IsCompleted ? VirshAsync(pressing.Token, "shutdown", $"{process.Id}") : button;
            await WaitForEndAsync(process, budget.GraceLeft < budget.Step ? budget.GraceLeft : budget.Step, deadline);
            // A tool may have paused it for a moment.
            isDeaf = hangs() || (StaysPaused(state) && StaysPaused(await StateAsync(process, budget.Step, deadline)));
        }

        await pressing.CancelAsync();
        var isCut = !hasFailed && await HasAsync(process, deadline);
        await PowerOffAsync(process, budget.Step, deadline);
        await button.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return isCut;
    }

    /// <summary>libvirt ends the other pauses by itself, such as that at the end of a migration.</summary>
    private static bool StaysPaused(string? state) =>
        state is "paused (user)" or "paused (I/O error)" or "paused (watchdog)" or "paused (crashed)"
            or "paused (unknown)";

    /// <summary>Ends the process, and does so without libvirt if that takes longer than the patience.</summary>
    public async Task PowerOffAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        if (await HasAsync(process, deadline) && await TryVirshAsync(patience, "destroy", $"{process.Id}") is null)
        {
            await KillAsync(process, patience, deadline);
        }

        await WaitForEndAsync(process, TimeSpan.MaxValue, deadline);
    }

    public async Task WaitForEndAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline)
    {
        var begun = Stopwatch.GetTimestamp();
        while (await HasAsync(process, deadline) && Stopwatch.GetElapsedTime(begun) < patience)
        {
            await Task.Delay(PollInterval, deadline);
        }
    }

    /// <summary>Ends the process without libvirt.</summary>
    protected abstract Task KillAsync(GuestProcess process, TimeSpan patience, CancellationToken deadline);

    /// <summary>Returns the output of virsh; null when libvirt refuses, or does not answer in time.</summary>
    public async Task<string?> TryVirshAsync(TimeSpan patience, params IReadOnlyList<string> arguments)
    {
        using var limit = new CancellationTokenSource(patience);
        try
        {
            return await VirshAsync(limit.Token, arguments);
        }
        catch (Exception e) when (e is ResourceActionException or OperationCanceledException)
        {
            return null;
        }
    }
}
