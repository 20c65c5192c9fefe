using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Domains;

/// <summary>What one domain does now.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Entry">Its line in the list; null when it is not there.</param>
/// <param name="IsKept">Whether the process may live that makes it again when it reboots.</param>
internal sealed record DomainView(string Name, DomainEntry? Entry, bool IsKept)
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Whether nothing of it is left that could run again.</summary>
    public bool IsGone => Entry is null && !IsKept;

    /// <summary>Whether it is between two lives, or between its end and its clearing away.</summary>
    public bool IsSettling => IsKept && Entry is null or { IsOver: true };

    /// <summary>Looks at a domain.</summary>
    /// <exception cref="ResourceActionException">Xen does not answer.</exception>
    public static async Task<DomainView> OfAsync(string name, CancellationToken cancellationToken)
    {
        if (await EntryAsync(name, cancellationToken) is { IsOver: false } running)
        {
            return new DomainView(name, running, IsKept: true);
        }

        // The process first: one that ends between the two looks has left the domain as the second finds it.
        var isKept = XlDaemon.Lives(name);
        return new DomainView(name, await EntryAsync(name, cancellationToken), isKept);
    }

    /// <summary>Looks at a domain until it is clear whether it continues.</summary>
    /// <exception cref="ResourceActionException">Xen does not answer.</exception>
    public static async Task<DomainView> SettledAsync(string name, CancellationToken cancellationToken)
    {
        while (true)
        {
            var domain = await OfAsync(name, cancellationToken);
            if (!domain.IsSettling)
            {
                return domain;
            }

            await Task.Delay(LookInterval, cancellationToken);
        }
    }

    /// <summary>Whether a domain runs here for certain; false too when Xen does not answer.</summary>
    public static async Task<bool> RunsAsync(string name)
    {
        try
        {
            return await EntryAsync(name, CancellationToken.None) is { IsOver: false, IsPaused: false };
        }
        catch (ResourceActionException)
        {
            return false;
        }
    }

    /// <summary>The answer to a monitor.</summary>
    public ResourceResult ToResult() => Judge() with
    {
        Utilization = Entry is { IsOver: false } ? GuestNeeds.Of(Entry.MemoryMiB, Entry.Vcpus) : GuestNeeds.Unknown,
    };

    private ResourceResult Judge() => this switch
    {
        { IsGone: true } => new(Outcome.NotRunning, ResourceState.Stopped, $"there is no domain {Name}"),
        { Entry: null } => new(Outcome.Ok, ResourceState.Started, $"{Name} reboots"),
        { Entry.IsOver: true } => new(Outcome.Failed, ResourceState.Failed, Entry.State == "crashed"
            ? $"{Name} has crashed" : $"{Name} has ended, and is not cleared away ({Entry.State})"),
        { Entry.IsPaused: true } => new(Outcome.Ok, ResourceState.Started, $"{Name} is paused"),
        _ => new(Outcome.Ok, ResourceState.Started),
    };

    private static async Task<DomainEntry?> EntryAsync(string name, CancellationToken cancellationToken) =>
        (await Xl.ListAsync(cancellationToken)).FirstOrDefault(domain => domain.Name == name);
}
