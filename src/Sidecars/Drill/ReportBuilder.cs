using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>
/// Collects findings, each once however many losses it matters for, and derives the verdicts from them. Pure.
/// </summary>
internal sealed class ReportBuilder
{
    private const int FindingsMax = 200, MessageLengthMax = 600, TakeoversMax = 500;

    private readonly OrderedDictionary<(DrillWeight, string), DrillFinding> _findings = [];
    private readonly List<DrillLoss> _losses = [];
    private readonly List<DrillTakeover> _takeovers = [];

    /// <summary>Adds what was found for the loss of a node; for null, whichever is lost.</summary>
    public void Add(string? lost, IEnumerable<DrillFinding> findings)
    {
        foreach (var finding in findings)
        {
            if (finding.Message.Length > MessageLengthMax)
            {
                finding.Message = finding.Message[..MessageLengthMax] + "…";
                finding.Obstacle?.Reason = finding.Message;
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
    public void End(string lost, IEnumerable<DrillMove> moves, IReadOnlyList<DrillTakeover> takeovers)
    {
        _takeovers.AddRange(takeovers);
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
        _losses[^1].Assurance = AssuranceOf([_losses[^1]], takeovers);
    }

    /// <summary>
    /// Checks are in the order in which a failover needs them, so causes come before what follows from them.
    /// </summary>
    public DrillReport Build() => new()
    {
        Losses = { _losses },
        Findings =
            { _findings.Values.OrderBy(finding => finding.Weight).ThenBy(finding => finding.Check).Take(FindingsMax) },
        // The schedule of switchovers is read from these, so what has a window is dropped last.
        Takeovers =
        {
            _takeovers.OrderBy(one => one.SwitchoverWindow.Length == 0).ThenByDescending(one => one.Assurance)
                .Take(TakeoversMax).OrderByDescending(one => one.Assurance),
        },
        Assurance = AssuranceOf(_losses, _takeovers),
    };

    private static DrillAssurance AssuranceOf(List<DrillLoss> losses, IEnumerable<DrillTakeover> takeovers) =>
        losses.Exists(loss => loss.Verdict == DrillVerdict.Fails) ? DrillAssurance.WouldFail
        : losses.Exists(loss => loss.Verdict == DrillVerdict.Unknown) ? DrillAssurance.Unspecified
        : takeovers.Select(one => one.Assurance).DefaultIfEmpty(DrillAssurance.NoObstacleFound).Max();
}
