using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>What core, sidecar and <c>mkctl</c> agree on about drills.</summary>
public static class DrillReports
{
    /// <summary>
    /// Annotation of a Node that was put into standby for being fenced too often; its value is the time of the last
    /// fencing.
    /// </summary>
    public const string Quarantined = "drill/quarantined";

    /// <summary>Annotation of a Node that was released; fencings up to its time no longer count.</summary>
    public const string Released = "drill/released";

    private const int NamesMax = 3;

    /// <summary>Returns the verdict for the loss of any one host.</summary>
    public static DrillVerdict Verdict(this DrillReport report) =>
        report.Losses.Any(loss => loss.Verdict == DrillVerdict.Fails) ? DrillVerdict.Fails
        : report.Losses.Any(loss => loss.Verdict != DrillVerdict.Survives) ? DrillVerdict.Unknown
        : DrillVerdict.Survives;

    /// <summary>Returns the verdict as one short sentence, with its cause first.</summary>
    public static string Summary(this DrillReport report)
    {
        var verdict = report.Verdict();
        if (verdict == DrillVerdict.Survives)
        {
            var count = report.Findings.Count;
            var warnings = count == 1 ? "1 warning" : $"{count} warnings";
            return report.Findings
                .FirstOrDefault(one => one.Check is DrillCheck.Target or DrillCheck.Version) is { } doubt
                ? $"{Headline(doubt)} ({warnings})"
                : Assurance(report) + (count == 0 ? string.Empty : $" ({warnings})");
        }

        var weight = verdict == DrillVerdict.Fails ? DrillWeight.Obstacle : DrillWeight.Unchecked;
        var effect = Sentence(
            weight, report.Losses.Where(loss => loss.Verdict == verdict).Select(loss => loss.Node), []);
        var resources = report.Findings.Where(one => one.Weight == weight && one.About?.Kind == "Resource")
            .DistinctBy(one => one.About.Name).Count();
        effect += resources > 1 ? $" ({resources} resources are affected)" : string.Empty;
        return report.Findings.FirstOrDefault(finding => finding.Weight == weight) is { } cause
            ? $"{Headline(cause)}, so the cluster {effect}"
            : effect;
    }

    /// <summary>Returns one of the three verdicts in words.</summary>
    public static string Words(this DrillAssurance assurance) => assurance switch
    {
        DrillAssurance.Proven => "proven",
        DrillAssurance.NoObstacleFound => "no obstacle found",
        DrillAssurance.WouldFail => "would fail",
        _ => "not known",
    };

    private static string Assurance(DrillReport report)
    {
        var needsBmc = report.Losses.SelectMany(loss => loss.Waits)
            .Any(one => one is { Fault: DrillFault.PowerCutWithBmc, Wait: null });
        return (report.Assurance == DrillAssurance.Proven, needsBmc) switch
        {
            (true, false) => "every resource is proven on its standby",
            (true, true) => "every resource is proven on its standby, but a power cut needs a person",
            (false, false) => "no obstacle found for the loss of any host",
            (false, true) => "no obstacle found, but a power cut needs a person",
        };
    }

    /// <summary>A message gives its details after a colon.</summary>
    private static string Headline(DrillFinding finding) => finding.Message.Split(": ")[0];

    /// <summary>
    /// Says what some findings of one weight mean for the loss of some hosts; it quotes the first and counts the rest.
    /// </summary>
    public static string Sentence(DrillWeight weight, IEnumerable<string> hosts, IReadOnlyList<DrillFinding> findings)
    {
        var lead = weight switch
        {
            DrillWeight.Obstacle => $"would not survive the loss of {Hosts(hosts)}",
            DrillWeight.Unchecked => $"may not survive the loss of {Hosts(hosts)}",
            _ => "has a weak spot",
        };
        return findings.Count == 0
            ? lead
            : $"{lead}: {findings[0].Message}{(findings.Count > 1 ? $" (and {findings.Count - 1} more)" : string.Empty)}";
    }

    /// <summary>Names some hosts, as "vapp1 or vapp2".</summary>
    public static string Hosts(IEnumerable<string> hosts) =>
        hosts.Distinct().Order(StringComparer.Ordinal).ToList() switch
        {
            [] => "any host",
            [var one] => one,
            { Count: > NamesMax + 1 } many =>
                $"{string.Join(", ", many.Take(NamesMax))} or one of {many.Count - NamesMax} more",
            var few => $"{string.Join(", ", few[..^1])} or {few[^1]}",
        };
}
