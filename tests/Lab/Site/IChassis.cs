namespace Microkernel.EndToEnd.Site;

/// <summary>One host's power, whatever the host is made of.</summary>
public interface IChassis : IDisposable
{
    /// <summary>Gets whether any process of the host lives.</summary>
    bool IsOn { get; }

    /// <summary>Gets the id of the host's first process in the site's PID namespace; 0 when it never ran.</summary>
    int FirstProcess { get; }

    /// <summary>Boots the host unless it is on.</summary>
    Task TurnOnAsync(CancellationToken cancellationToken);

    /// <summary>Ends all of the host at once, and returns when nothing of it is left.</summary>
    /// <exception cref="TimeoutException">Something of the host is left.</exception>
    Task TurnOffAsync(CancellationToken cancellationToken);
}
