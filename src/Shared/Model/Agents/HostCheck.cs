using Google.Protobuf.WellKnownTypes;
using Microkernel.V1;

namespace Microkernel.Model.Agents;

/// <summary>Makes clones that keep an attribute of their node at 1 while a check passes, and else at 0.</summary>
public static class HostCheck
{
    // Added to the script's own timeout, so that a script that hangs is a failed check and no failed monitor.
    private const int MonitorMarginSeconds = 20;
    private const int LinkIntervalSeconds = 2;

    /// <summary>Returns the clone that checks whether an interface has a link.</summary>
    public static ResourceSpec OfLink(string attribute, string link)
    {
        var spec = Monitored("ocf:heartbeat:ethmonitor", LinkIntervalSeconds, 0);
        spec.Parameters["interface"] = link;
        spec.Parameters["name"] = attribute;
        spec.Parameters["link_status_only"] = "true";
        spec.Parameters["repeat_count"] = "1";
        return spec;
    }

    /// <summary>Returns the clone that runs a shell command, as root or as a user with an optional group.</summary>
    public static ResourceSpec OfCommand(
        string attribute, string command, int intervalSeconds, int timeoutSeconds, string[]? user = null)
    {
        var asUser = user switch
        {
            [var name] => $"runuser -u {Quoted(name)} -- ",
            [var name, var group, ..] => $"runuser -u {Quoted(name)} -g {Quoted(group)} -- ",
            _ => string.Empty,
        };

        // The agent runs its hook only beside a process.
        var spec = Monitored("ocf:heartbeat:anything", intervalSeconds, timeoutSeconds);
        spec.Parameters["binfile"] = "/bin/sleep";
        spec.Parameters["cmdline_options"] = "infinity";

        // On no command line, where a script with pgrep -f would find itself.
        spec.Parameters["monitor_hook"] = $"printf %s {Quoted(command)} | {asUser}timeout -k 1 {timeoutSeconds} sh;"
            + $" attrd_updater -n {attribute} -v $(($? == 0))";
        return spec;
    }

    /// <summary>Returns the Location that gives a resource a score on the nodes that meet a test.</summary>
    public static LocationSpec Location(string resource, int score, AttributeTest test) => new()
    {
        Resource = resource,
        Rules = { new LocationRule { Score = score, When = new() { Terms = { new RuleTerm { Attribute = test } } } } },
    };

    private static string Quoted(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    private static ResourceSpec Monitored(string agent, int intervalSeconds, int timeoutSeconds)
    {
        var spec = new ResourceSpec { Agent = agent, Clone_ = new CloneSpec() };
        spec.Operations.Add(new OperationSpec
        {
            Operation = Operation.Monitor,
            Interval = new Duration { Seconds = intervalSeconds },
            Timeout = new Duration { Seconds = timeoutSeconds + MonitorMarginSeconds },
        });
        return spec;
    }
}
