using Google.Protobuf.Collections;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>The first lines of the status: what an operator wants to know before anything else.</summary>
internal static class StatusSummary
{
    /// <summary>Writes the lines.</summary>
    public static void Write(StatusPage page, GetStatusResponse status)
    {
        var time = status.Time is null ? string.Empty : $" at {page.Clock(status.Time)}";
        page.WriteFact(
            "Cluster", $"{(status.Cluster.Length > 0 ? status.Cluster : "(no name)")}, as {status.Node} sees it{time}");
        var needed = $"{status.Quorum} of {status.Voters} votes needed";
        if (status.Quorate)
        {
            page.WriteFact("Quorum", $"yes ({needed}), {Online(status)}");
        }
        else
        {
            var since = status.QuorumLost is { } lost ? $" since {page.Clock(lost)}" : string.Empty;
            page.WriteFact(
                "Quorum", $"LOST{since} ({needed}): only the resources of {status.Node} are shown up to date",
                Tone.Bad);
            if (status.QuorumLossOutlook.Length > 0)
            {
                page.WriteFact(string.Empty, status.QuorumLossOutlook, Tone.Bad);
            }
        }

        var leader = status.Leader.Length > 0 ? status.Leader : status.Quorate ? "none: an election is under way"
            : "none";
        page.WriteFact("Leader", leader, status.Leader.Length > 0 ? Tone.Plain : Tone.Warning);
        if (status.HasChosenVoters())
        {
            page.WriteFact("Voters", Names(status, node => node.Voter));
        }

        if (status.Maintenance)
        {
            page.WriteFact("Mode", "MAINTENANCE: everything is watched, nothing is touched", Tone.Warning);
        }

        if (Names(status, node => node.Fencing) is { Length: > 0 } fenced)
        {
            page.WriteFact("Fencing", $"{fenced}, under way", Tone.Warning);
        }

        if (status.Transition is { } transition)
        {
            var running = transition.Running.Count > 0 ? $": {Steps(transition.Running)}" : string.Empty;
            page.WriteFact("Doing", $"{transition.Done} of {transition.Total} steps done{running}", Tone.Warning);
        }

        WriteHealth(page, status);
        Drills.DrillView.WriteLine(page, status);
    }

    private static void WriteHealth(StatusPage page, GetStatusResponse status)
    {
        var health = status.EffectiveHealth();
        var (text, tone) = health.Severity switch
        {
            Severity.Critical => ($"CRITICAL: {health.Headline}", Tone.Bad),
            Severity.Warning => ($"warning: {health.Headline}", Tone.Warning),
            _ => health.AllWell ? ("all is well", Tone.Good) : (health.Headline, Tone.Warning),
        };
        page.WriteFact("Health", string.Join("; ", health.Notes.Prepend(text)), tone);
    }

    private static string Names(GetStatusResponse status, Func<NodeStatus, bool> which) =>
        Repetition.Names([.. status.Nodes.Where(which).Select(node => node.Name)]);

    private static string Steps(RepeatedField<string> running) =>
        string.Join("; ", running.Take(Repetition.NamedMax))
        + (running.Count > Repetition.NamedMax ? $"; {running.Count - Repetition.NamedMax} more" : "");

    private static string Online(GetStatusResponse status) =>
        $"{status.Nodes.Count(NodePresence.IsOnline)} of {Count(status.Nodes.Count, "node")} online";

    private static string Count(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";
}
