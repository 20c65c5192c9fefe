using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>
/// Collects findings, each once however many losses it matters for, and derives the verdicts from them. Pure.
/// </summary>
internal sealed class ReportBuilder
{
    private const int FindingsMax = 200, MessageLengthMax = 600;

    private readonly OrderedDictionary<(DrillWeight, string), DrillFinding> _findings = [];
    private readonly List<DrillLoss> _losses = [];

    /// <summary>Adds what was found for the loss of a node; for null, whichever is lost.</summary>
    public void Add(string? lost, IEnumerable<DrillFinding> findings)
    {
        foreach (var finding in findings)
        {
            if (finding.Message.Length > MessageLengthMax)
            {
                finding.Message = finding.Message[..MessageLengthMax] + "…";
            }

            _findings.TryAdd((finding.Weight, finding.Message), finding);
            var losses = _findings[(finding.Weight, finding.Message)].Losses;
            if (lost is not null && !losses.Contains(lost))
            {
                losses.Add(lost);
            }
        }
    }

    /// <summary>Gives the loss of a node its verdict, once all findings for it were added.</summary>
    public void End(string lost, IEnumerable<DrillMove> moves)
    {
        var weights = _findings.Values.Where(finding => finding.Losses.Contains(lost))
            .Select(finding => finding.Weight).ToHashSet();
        _losses.Add(new DrillLoss
        {
            Node = lost,
            Verdict = weights.Contains(DrillWeight.Obstacle) ? DrillVerdict.Fails
                : weights.Contains(DrillWeight.Unchecked) ? DrillVerdict.Unknown
                : DrillVerdict.Survives,
            Moves = { moves },
        });
    }

    /// <summary>
    /// Checks are in the order in which a failover needs them, so causes come before what follows from them.
    /// </summary>
    public DrillReport Build() => new()
    {
        Losses = { _losses },
        Findings =
            { _findings.Values.OrderBy(finding => finding.Weight).ThenBy(finding => finding.Check).Take(FindingsMax) },
    };
}
