using Microkernel.Driver;
using Microkernel.Model;

namespace Microkernel.Cli.Doctor;

/// <summary>firewalld and ufw, which by default let no other node in.</summary>
internal static class FirewallCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Asks those that are installed for their rules.</summary>
    public static async Task<IReadOnlyList<Finding>> LookAsync(
        NodeSettings settings, IEnumerable<V1.Object> resources, CancellationToken cancellation) =>
    [
        .. Judge(
            await AskAsync("firewall-cmd", "--list-all-zones", cancellation),
            await AskAsync("ufw", "status", cancellation),
            settings.ApiPort, settings.RingPort, resources),
    ];

    /// <summary>Names the ports that the rules of an active firewall do not mention.</summary>
    /// <param name="firewalld">What firewalld lists; empty where it does not run.</param>
    /// <param name="ufw">The status of ufw; empty where there is none.</param>
    /// <param name="apiPort">The core's port.</param>
    /// <param name="ringPort">That of the heartbeats.</param>
    /// <param name="resources">The declared resources.</param>
    public static IEnumerable<Finding> Judge(
        string firewalld, string ufw, int apiPort, int ringPort = Defaults.RingPort,
        IEnumerable<V1.Object>? resources = null)
    {
        List<NeededPorts> ports =
        [
            new(apiPort, apiPort, "microkernel"),
            new(ringPort, ringPort, ringPort == Defaults.RingPort ? "microkernel" : null, "udp"),
            .. (resources ?? []).SelectMany(NeededPorts.Of).Distinct(),
        ];
        if (firewalld.Length > 0)
        {
            yield return Of("firewalld", firewalld, closed =>
                $"firewall-cmd --permanent {string.Join(' ', closed.Select(port => $"--add-port={port}"))} && firewall-cmd --reload");
        }

        if (ufw.Contains("Status: active", StringComparison.Ordinal))
        {
            yield return Of("ufw", ufw, closed =>
                string.Join(" && ", closed.Select(port => $"ufw allow {port.Replace('-', ':')}")));
        }

        Finding Of(string name, string rules, Func<List<string>, string> remedy)
        {
            var words = rules.Split([' ', '\n', '\t', '"']);
            var closed = ports.Where(port => !words.Any(port.IsCoveredBy)).Select(port => $"{port}").ToList();
            return closed.Count == 0
                ? Finding.Good("firewall", $"{name} has rules for {string.Join(" and ", ports)}.")
                : Finding.Warning(
                    "firewall", $"{name} is active and has no rule for {string.Join(" and ", closed)}.",
                    remedy(closed));
        }
    }

    private static async Task<string> AskAsync(string program, string argument, CancellationToken cancellation)
    {
        try
        {
            return await new HostTool(program, program, Patience).RunAsync(cancellation, argument);
        }
        catch (ResourceActionException)
        {
            // It is not installed, or does not run.
            return string.Empty;
        }
    }
}
