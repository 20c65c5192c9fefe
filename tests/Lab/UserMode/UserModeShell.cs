using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.UserMode;

/// <summary>Runs commands on a host under User-Mode Linux, by ssh over a cable of its own.</summary>
/// <remarks>The cable has only link-local addresses of IPv6, so that a cluster does not take it for a ring.</remarks>
internal static class UserModeShell
{
    /// <summary>Name of the card in the host.</summary>
    public const string Card = "shell";

    /// <summary>Address of the host on that cable.</summary>
    public const string Address = "fe80::2";

    private const int NoConnection = 255;

    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(4);

    /// <summary>Lays the cable, and writes the settings of ssh; in the lab's directory and namespaces.</summary>
    public static async Task PlugInAsync(HostSpec host)
    {
        var port = host.PortOn(Card);
        await Site.Switch.IpAsync([$"tuntap add dev {port} mode tap"], CancellationToken.None);
        await File.WriteAllTextAsync($"/proc/sys/net/ipv6/conf/{port}/disable_ipv6", "0");
        await Site.Switch.IpAsync(
            [$"address add fe80::1/64 dev {port} nodad", $"link set {port} up"], CancellationToken.None);
        await File.WriteAllTextAsync(SettingsOf(host), $"""
            HostName {Address}%%{port}
            User root
            IdentityFile "{new UserModeImage(host).Key}"
            IdentitiesOnly yes
            BatchMode yes
            LogLevel ERROR
            StrictHostKeyChecking no
            UserKnownHostsFile /dev/null
            ControlMaster auto
            ControlPath hosts/{host.Name}/ssh.sock
            ControlPersist yes
            ConnectTimeout 10

            """);
    }

    /// <summary>Ends the commands of a host that has gone off, which would wait for its answer for ever.</summary>
    public static Task HangUpAsync(HostSpec host) =>
        Command.RunAsync(["ssh", "-F", SettingsOf(host), "-O", "exit", host.Name]);

    /// <summary>Waits until the host takes commands.</summary>
    /// <exception cref="TimeoutException">It does not.</exception>
    public static async Task WaitUntilUpAsync(Lab lab, HostSpec host, CancellationToken cancellationToken)
    {
        var end = DateTime.UtcNow + BootTimeout;
        while ((await ExecuteAsync(lab, host, ["true"], BootTimeout, cancellationToken)).ExitCode == NoConnection)
        {
            if (DateTime.UtcNow > end)
            {
                throw new TimeoutException($"'{host.Name}' is not up after {BootTimeout}; see its log/console.log.");
            }

            await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
        }
    }

    /// <summary>Runs a command to its end.</summary>
    public static async Task<CommandResult> ExecuteAsync(
        Lab lab, HostSpec host, IReadOnlyList<string> line, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        string[] ssh =
        [
            .. lab.Enter(lab.FirstProcess, "--net", "--pid", "--wd"), "ssh", "-F", SettingsOf(host), host.Name,
            .. line.Select(word => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'"),
        ];
        var result = await Command.RunAsync(ssh, "", timeout, cancellationToken);
        return result with { Line = $"{host.Name}: {string.Join(' ', line)}" };
    }

    private static string SettingsOf(HostSpec host) => $"hosts/{host.Name}/ssh";
}
