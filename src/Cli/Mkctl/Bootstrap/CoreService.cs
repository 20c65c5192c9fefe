using Microkernel.Driver;

namespace Microkernel.Cli.Bootstrap;

/// <summary>The core as a service of this host, where systemd runs it.</summary>
internal static class CoreService
{
    private const string Unit = "microkerneld.service";

    public static HostTool Systemctl { get; } = new("systemctl", "systemd", TimeSpan.FromSeconds(90));

    /// <summary>Starts the service now and at each boot; returns what the user has to do where there is none.</summary>
    /// <param name="configurationFile">Settings of the core.</param>
    /// <param name="wanted">Whether it shall be started at all.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public static async Task<string?> StartAsync(
        string configurationFile, bool wanted, CancellationToken cancellation)
    {
        if (Path.GetFileName(configurationFile) == "member.yaml")
        {
            return "The core on this host is starting. Check it with 'mkctl status'.";
        }

        var byHand = $"Start the core: microkerneld --config {configurationFile}";
        // sd_booted(3).
        if (!wanted || !Directory.Exists("/run/systemd/system") || configurationFile != NodeSetup.DefaultFile)
        {
            return byHand;
        }

        try
        {
            await Systemctl.RunAsync(cancellation, "enable", "--now", Unit);
            return null;
        }
        catch (ResourceActionException e)
        {
            return $"{byHand} ({e.Message})";
        }
    }
}
