using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Domains;

/// <summary>Stops a domain: first it is asked, then it is destroyed.</summary>
internal static class DomainStop
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Ends when nothing of the domain is left that could run again.</summary>
    /// <param name="name">Name of the domain.</param>
    /// <param name="patience">How long it may take to shut down by itself.</param>
    /// <param name="cancellationToken">Fires when the stop as a whole is out of time.</param>
    /// <exception cref="ResourceActionException">Xen does not do it.</exception>
    public static async Task RunAsync(string name, TimeSpan patience, CancellationToken cancellationToken)
    {
        var domain = await DomainView.OfAsync(name, cancellationToken);
        // One that is paused cannot shut down, and must not be set going: after a migration that was broken off its
        // disks may be in use elsewhere.
        if (domain.Entry is { IsOver: false, IsPaused: false } && await AskAsync(name, cancellationToken)
            && await IsGoneWithinAsync(name, patience, cancellationToken))
        {
            return;
        }

        await DestroyAsync(name, cancellationToken);
    }

    /// <summary>Destroys a domain, and the process that would make it again.</summary>
    public static async Task DestroyAsync(string name, CancellationToken cancellationToken)
    {
        while (await DomainView.OfAsync(name, cancellationToken) is { IsGone: false } domain)
        {
            // It may be gone by then: the next look says.
            if (domain.Entry is not null)
            {
                await Xl.Patient.TryRunAsync(cancellationToken, "destroy", name);
            }

            await Task.Delay(LookInterval, cancellationToken);
        }
    }

    /// <summary>
    /// Asks a guest to shut down: by xenstore, or by the power button where it does not listen there.
    /// </summary>
    private static async Task<bool> AskAsync(string name, CancellationToken cancellationToken) =>
        (await Xl.Tool.TryRunAsync(cancellationToken, "shutdown", name)).ExitCode == 0
        || (await Xl.Tool.TryRunAsync(cancellationToken, "shutdown", "-F", name)).ExitCode == 0;

    private static async Task<bool> IsGoneWithinAsync(
        string name, TimeSpan patience, CancellationToken cancellationToken)
    {
        var began = TimeProvider.System.GetTimestamp();
        while (TimeProvider.System.GetElapsedTime(began) < patience)
        {
            if ((await DomainView.OfAsync(name, cancellationToken)).IsGone)
            {
                return true;
            }

            await Task.Delay(LookInterval, cancellationToken);
        }
        return false;
    }
}
