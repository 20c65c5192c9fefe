using Microkernel.Kernel.SelfFencing;

namespace Simulation.Cluster.Hosts;

/// <summary>
/// The watchdog of a host: once it is opened it resets the host unless it is fed, whatever becomes of the core. It has
/// the flaws of real devices; the seed chooses among them unless a scenario does.
/// </summary>
internal sealed class SimulatedWatchdog(ClusterWorld world, SimulatedHost host) : IWatchdogDevice
{
    public const int TimeoutMs = 10_000;

    private const int LastMomentMs = 50;

    private int _countdown;
    private bool _isOpen;

    public bool PausesWithHost { get; set; }

    public string Identity => "model";

    public TimeSpan Timeout => TimeSpan.FromMilliseconds(TimeoutMs);

    /// <summary>The expiry at which it resets the host: the first, or the second as with Intel's TCO timer.</summary>
    public int? Expiries { get; set; }

    /// <summary>Whether the core is killed just before the reset, which closes the device and so feeds it.</summary>
    public bool? KillsCoreLate { get; set; }

    /// <summary>How many of the next keep-alives fail, as those to a busy BMC do.</summary>
    public int FailingFeeds { get; set; }

    /// <summary>Whether another program holds it.</summary>
    public bool IsBusy { get; set; }

    /// <summary>Whether its timer is gone, as with the BMC that held it. It then takes no keep-alive.</summary>
    public bool IsDead
    {
        get;
        set
        {
            field = value;
            _countdown++;
        }
    }

    public IWatchdogDevice Open(SimulatedProcess holder)
    {
        if (IsBusy)
        {
            throw new IOException("Device or resource busy");
        }

        Expiries ??= 1 + world.HazardRandom.Next(2);
        KillsCoreLate ??= world.HazardRandom.Next(2) == 0;
        _isOpen = true;
        holder.Ended.Register(Dispose);
        CountDown();
        return this;
    }

    public void Feed()
    {
        if (IsDead)
        {
            throw new IOException("Input/output error");
        }

        if (FailingFeeds > 0)
        {
            FailingFeeds--;
            throw new IOException("Invalid argument");
        }

        CountDown();
    }

    public bool Disarm()
    {
        _isOpen = false;
        _countdown++;
        return true;
    }

    /// <summary>Linux sends a keep-alive at each close that does not stop the timer.</summary>
    public void Dispose()
    {
        if (_isOpen && host.HasPower && !IsDead)
        {
            CountDown();
        }

        _isOpen = false;
    }

    private void CountDown()
    {
        var countdown = ++_countdown;
        var boot = host.Boots;
        world.Events.Plan((long)(Expiries!.Value * TimeoutMs / host.WatchdogRate) - LastMomentMs, () =>
        {
            if (countdown != _countdown)
            {
                return;
            }

            if (_isOpen && KillsCoreLate == true)
            {
                host.KillCore();
            }

            world.Events.Plan(LastMomentMs, () => Expire(countdown, boot));
        });
    }

    private void Expire(int countdown, int boot)
    {
        if (countdown != _countdown)
        {
            return;
        }

        // From now on nothing runs there, also where the power had gone before.
        var resets = host.HasPower && boot == host.Boots;
        if (resets)
        {
            host.PowerOff("its watchdog resets it");
        }

        world.Truth.Proven(host);
        if (resets)
        {
            host.PowerOn();
        }
    }
}
