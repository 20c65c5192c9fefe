using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>A span of time in the ticks of <see cref="HostProcess.Now"/>, both ends included.</summary>
internal readonly record struct Period(long From, long Until)
{
    /// <summary>Contains no moment.</summary>
    public static Period Never => new(0, -1);

    public bool Contains(long moment) => From <= moment && moment <= Until;
}

/// <summary>What <see cref="FailureWatch"/> knows of one resource, under its lock.</summary>
internal sealed class WatchedResource : IDisposable
{
    /// <summary>Each takes a descriptor.</summary>
    public const int DaemonsMax = 16;

    private readonly CancellationTokenSource _forgotten = new();

    public WatchedResource(string name) => (Name, Forgotten) = (name, _forgotten.Token);

    public string Name { get; }

    /// <summary>Fires when it is no longer watched.</summary>
    public CancellationToken Forgotten { get; }

    /// <summary>Its addresses, paths and units.</summary>
    public HashSet<Subject> Subjects { get; set; } = [];

    /// <summary>When the last action ran that may have started a daemon.</summary>
    public Period Change { get; set; } = Period.Never;

    /// <summary>Whether its daemons were searched for since that action.</summary>
    public bool IsSearched { get; set; }

    /// <summary>The processes whose end is waited for.</summary>
    public HashSet<ProcessKey> Daemons { get; } = [];

    /// <summary>Those that an earlier instance of the driver waited for.</summary>
    public IReadOnlyList<ProcessKey> Inherited { get; set; } = [];

    /// <summary>Those that have ended since the last monitor began.</summary>
    public List<HostProcess> Ended { get; set; } = [];

    /// <summary>Whether its last monitor found it running.</summary>
    public bool WasRunning { get; set; }

    /// <summary>The interface on which its address was last seen.</summary>
    public string? Link { get; set; }

    /// <summary>Whether the host has removed its address for as long as that interface has no link.</summary>
    public bool AwaitsLink { get; set; }

    /// <summary>What has happened since its last monitor began.</summary>
    public Signs Signs { get; set; }

    /// <summary>Whether the core was asked for a monitor that has not begun.</summary>
    public bool IsReported { get; set; }

    public void Dispose()
    {
        _forgotten.Cancel();
        _forgotten.Dispose();
    }
}
