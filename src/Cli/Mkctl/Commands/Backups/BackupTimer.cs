using Microkernel.Cli.Bootstrap;
using Microkernel.Driver;

namespace Microkernel.Cli.Commands.Backups;

/// <summary>The packaged timer that runs <c>mkctl backups run</c>.</summary>
internal static class BackupTimer
{
    public const string Unit = "microkernel-backup.timer";

    public static readonly TimeSpan Period = TimeSpan.FromMinutes(5);

    /// <summary>Returns whether systemd has done it.</summary>
    public static async Task<bool> TrySwitchAsync(bool on, CancellationToken cancellation)
    {
        if (!Directory.Exists("/run/systemd/system") || !File.Exists(NodeSetup.DefaultFile))
        {
            return false;
        }

        try
        {
            await CoreService.Systemctl.RunAsync(cancellation, on ? "enable" : "disable", "--now", Unit);
            return true;
        }
        catch (ResourceActionException)
        {
            return false;
        }
    }
}
