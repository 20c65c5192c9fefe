using System.Globalization;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Xen.Domains;
using Microkernel.Drivers.Xen.Toolstack;

namespace Microkernel.Drivers.Xen.Migration;

/// <summary>
/// Moves a domain whose memory cannot be followed while it runs: it stands still, is written to the other host, and
/// continues there. Both copies are paused until the one here is destroyed, so that never both run.
/// </summary>
internal static class SaveAndRestore
{
    /// <summary>Share of the operation's time that the copy may take; the rest is for the way back.</summary>
    private const double CopyShare = 0.8;

    /// <summary>Whether a domain has to go this way.</summary>
    public static bool IsNeeded(string type, HypervisorInfo host) => type == "pv" && !host.HasShadowPaging;

    /// <summary>Leaves the domain paused on the other host.</summary>
    /// <exception cref="ResourceActionException">It did not move; the result says whether it runs on here.</exception>
    public static async Task RunAsync(string name, string host, MigrationTransport transport, TimeSpan timeout)
    {
        var seconds = (timeout.TotalSeconds * CopyShare).ToString("F0", CultureInfo.InvariantCulture);
        // The transport is ended in time, never xl: a broken pipe makes that let the domain continue. It opens files by
        // name, and what sshd gives to a program may be a socket, which cannot be opened so: hence cat.
        var script = $"xl save -p \"$1\" /proc/self/fd/1 | timeout {seconds} {transport.Command} \"$2\" "
            + "'cat | xl restore -p /proc/self/fd/0'";
        var result = await Tool.RunAsync(
            new ToolRun { Path = "/bin/sh", Arguments = ["-c", script, "sh", name, host], IgnoreBrokenPipe = true },
            CancellationToken.None);
        if (result.ExitCode == 0)
        {
            await DomainStop.DestroyAsync(name, CancellationToken.None);
            return;
        }
        await Xl.Tool.TryRunAsync(CancellationToken.None, "unpause", name);
        var runs = await DomainView.RunsAsync(name);
        var rest = runs ? "runs on here" : "does not run here";
        throw new ResourceActionException(new ResourceResult(
            Outcome.Failed, runs ? ResourceState.Started : ResourceState.Unspecified,
            $"{name} did not move to {host}, and {rest}: the copy {result.Ending}")
        {
            Output = result.Output,
        });
    }
}
