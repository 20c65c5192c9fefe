using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Gives each resource that a loss interrupts one of the three verdicts. Pure.</summary>
internal static class Takeovers
{
    private const int NotesMax = 6, NoteLengthMax = 200;

    /// <param name="snapshot">The cluster, with its present proofs.</param>
    /// <param name="lost">The host.</param>
    /// <param name="failover">What would become of its resources.</param>
    /// <param name="general">The findings about quorum and fencing, which concern all of them.</param>
    public static IEnumerable<DrillTakeover> Of(
        DrillSnapshot snapshot, string lost, Failover failover, IReadOnlyList<DrillFinding> general)
    {
        var proofs = snapshot.Proofs.ToLookup(proof => (proof.Resource, proof.Node, proof.Promoted));
        var own = failover.Findings.ToLookup(finding => (finding.About.Kind, finding.About.Name));
        foreach (var move in failover.Moves)
        {
            var node = move.Node.Length > 0 ? move.Node : failover.FirstTargets.GetValueOrDefault(move.Resource, "");
            var findings = general.Where(finding => finding.Weight != DrillWeight.Warning)
                .Concat(own[("Resource", move.Resource)]).Concat(own[("Node", node)])
                .Concat(own[("Node", lost)].Where(finding => finding.Check == DrillCheck.Replica)).ToList();
            var proof = proofs[(move.Resource, node, move.Promoted)].FirstOrDefault();
            var isProven = proof is not null && !failover.Doubted.Contains((move.Resource, node));
            var fails = move.Node.Length == 0 || failover.HeldUp.Contains(move.Resource)
                || findings.Exists(finding => finding.Weight == DrillWeight.Obstacle);
            var open = findings.Where(finding => finding.Weight == DrillWeight.Unchecked).Select(one => one.Message)
                .Concat(proof is null ? [move.Promoted ? "a real promotion" : "a real start"] : [])
                .Concat(failover.NotChecked.GetValueOrDefault(move.Resource, [])).Distinct().ToList();
            yield return new DrillTakeover
            {
                Resource = move.Resource,
                Lost = lost,
                Node = node,
                Assurance = fails ? DrillAssurance.WouldFail
                    : isProven && findings.Count == 0 ? DrillAssurance.Proven
                    : DrillAssurance.NoObstacleFound,
                LastRan = proof?.Time,
                NotChecked = { fails ? [] : Shortened(open) },
                SwitchoverWindow =
                    snapshot.Annotations(move.Resource, SwitchoverWindow.Annotation).FirstOrDefault() ?? "",
            };
        }
    }

    private static IEnumerable<string> Shortened(List<string> notes) => notes.Take(NotesMax)
        .Select(note => note.Length > NoteLengthMax ? note[..NoteLengthMax] + "…" : note)
        .Concat(notes.Count > NotesMax ? [$"{notes.Count - NotesMax} more"] : []);
}
