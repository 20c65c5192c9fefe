using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>
/// The status as a plugin of Nagios, Icinga, Checkmk or Zabbix prints it: a line with figures, then one for each
/// problem.
/// </summary>
internal static class NagiosReport
{
    private const int Ok = 0, Warning = 1, Critical = 2, Unknown = 3;
    private const int ProblemsMax = 20;

    /// <summary>Every node is without a quorum during an election, which is over in less.</summary>
    private static readonly TimeSpan ElectionTime = TimeSpan.FromSeconds(3);

    /// <summary>Writes the report, and returns the plugin's exit code.</summary>
    public static int Write(TextWriter to, GetStatusResponse status)
    {
        if (status is { Quorate: false, QuorumLost: { } lost, Time: { } now }
            && (now - lost).ToTimeSpan() < ElectionTime)
        {
            to.WriteLine(
                $"MICROKERNEL WARNING - {Clean(status.Cluster)}: {Clean(status.Node)} has had no leader for less than 3 s");
            return Warning;
        }

        var problems = status.Problems.Where(p => p.Severity != Severity.Info)
            .OrderByDescending(p => p.Severity).ToList();
        var critical = problems.Count(p => p.Severity == Severity.Critical);
        var health = status.EffectiveHealth();
        var (word, code) = health.Severity switch
        {
            Severity.Info => ("OK", Ok),
            Severity.Warning => ("WARNING", Warning),
            _ => ("CRITICAL", Critical),
        };
        var online = status.Nodes.Count(NodePresence.IsOnline);
        var wanted = status.Resources.Count(resource => !resource.Disabled);
        var started = status.Resources.Count(resource => resource is { Disabled: false, State: RunState.Started });
        var summary = code == Ok
            ? $"{online} of {status.Nodes.Count} nodes online, {started} of {wanted} resources started"
            : health.Headline;
        // "U" is the plugins' word for a value that is not known.
        var figures = status.Quorate
            ? $"nodes_online={online};;;0;{status.Nodes.Count} resources_started={started};;;0;{wanted} "
                + $"critical={critical};;;0 warnings={problems.Count - critical};;;0"
            : "nodes_online=U resources_started=U critical=U warnings=U";
        to.WriteLine($"MICROKERNEL {word} - {Clean(status.Cluster)}: {Clean(summary)} | {figures}");
        foreach (var problem in problems.Take(ProblemsMax))
        {
            to.WriteLine(Clean($"{problem.Code}: {problem.Message} Next: {problem.Remedy}"));
        }

        return code;
    }

    /// <summary>Writes that there is no status, and returns the plugin's exit code.</summary>
    public static int WriteUnknown(TextWriter to, string reason)
    {
        to.WriteLine($"MICROKERNEL UNKNOWN - {Clean(reason)}");
        return Unknown;
    }

    /// <summary>A bar would begin the figures.</summary>
    private static string Clean(string text) => SafeText.Line(text).Replace('|', '/');
}
