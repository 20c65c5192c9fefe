using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Plans;

/// <summary>Shows what decides where a resource runs.</summary>
internal static class ExplanationView
{
    /// <summary>Prints it for people.</summary>
    /// <param name="session">Where to print.</param>
    /// <param name="plan">A plan that was asked to explain a resource.</param>
    /// <param name="notOn">A node to tell about alone; null: all.</param>
    public static void Show(CommandSession session, GetPlanResponse plan, string? notOn)
    {
        foreach (var explanation in plan.Explanations)
        {
            var place = explanation.Placement;
            session.Out.WriteLine(SafeText.Line(
                $"{place.Resource} goes {(place.Node.Length > 0 ? "to " : "")}{PlanView.NodeOf(place)}: {place.Reason}"));
            var table = new TextTable("NODE", "SCORE", "WHY");
            foreach (var node in explanation.Nodes.Where(n => notOn is null || n.Node == notOn || n.Node == place.Node))
            {
                table.Add(node.Node, Scores.Format(node.Score),
                    node.CannotRun.Length > 0 ? node.CannotRun : node.Score < 0 ? "banned" : "possible");
                table.AddNote(
                    string.Join("; ", node.Parts.Select(p => $"{Scores.Format(p.Score)}: {p.Reason}")), Tone.Faint);
            }

            table.Write(session.Out, session.Style, session.TableWidth);
            var doubts = explanation.Obstacles
                .Select(one => $"{one.Node} cannot take it over ({one.Code}): {one.Reason}")
                .Concat(explanation.UnknownOn.Select(one => $"Its state on {one.Key} is unknown: {one.Value}"));
            foreach (var doubt in doubts)
            {
                session.Out.WriteLine(session.Style.Paint(SafeText.Line(doubt), Tone.Warning));
            }
        }
    }
}
