using System.Globalization;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Output;
using Microkernel.V1;

namespace Microkernel.Cli.Plans;

/// <summary>Asks the cluster for plans and shows them.</summary>
internal static class PlanView
{
    /// <summary>Asks what would be done if something were so; nothing is changed.</summary>
    public static Task<GetPlanResponse> AskAsync(
        CommandSession session, GetPlanRequest request, CancellationToken cancellation) => session.ReadAsync(
            "Planning",
            (invoker, options) => new OperationService.OperationServiceClient(invoker).GetPlanAsync(request, options),
            cancellation);

    /// <summary>Asks and prints: for people and for programs.</summary>
    public static async Task<int> RunAsync(
        CommandSession session, GetPlanRequest request, CancellationToken cancellation)
    {
        var plan = await AskAsync(session, request, cancellation);
        session.Print(plan, plan.Actions.Select(Title), () => Show(session, plan, onlyChanges: false));
        return ExitCodes.Ok;
    }

    /// <summary>The same as the dry run of a command: it fails where the cluster would refuse the command.</summary>
    public static async Task<int> DryRunAsync(
        CommandSession session, GetPlanRequest request, CancellationToken cancellation)
    {
        request.Force = session.IsForced;
        var plan = await AskAsync(session, request, cancellation);
        session.Print(plan, plan.Actions.Select(Title), () => Show(session, plan));
        Assessments.Show(session, plan);
        foreach (var obstacle in plan.Obstacles.Where(one => !plan.Notices.Any(notice => notice.Message.Contains(one))))
        {
            session.Remark($"not possible now: {obstacle}", Tone.Warning);
        }

        // Force overrides every obstacle to a supposed change, but not those of a checked call.
        return (session.IsForced && request.CheckedCase == GetPlanRequest.CheckedOneofCase.None)
            || (plan.Obstacles.Count == 0 && plan.Notices.All(notice => notice.Code != "refused"))
            ? ExitCodes.Ok
            : ExitCodes.Refused;
    }

    /// <summary>Prints a plan for people. A dry run leaves out the resources that stay as they are.</summary>
    public static void Show(CommandSession session, GetPlanResponse plan, bool onlyChanges = true)
    {
        if (plan.Actions.Count == 0)
        {
            session.Out.WriteLine("Nothing to do.");
        }
        else
        {
            var steps = new TextTable("STEP", "DO", "RESOURCE", "NODE", "AFTER");
            foreach (var action in plan.Actions)
            {
                steps.Add(
                    Number(action.Id), action.Operation, action.Resource, Place(action),
                    action.UnderWay ? "under way" : string.Join(' ', action.After.Select(Number)));
                steps.AddNote(action.Reason, Tone.Faint);
            }

            steps.Write(session.Out, session.Style, session.TableWidth);
        }

        var acted = plan.Actions.Select(action => action.Resource).ToHashSet();
        var shown = plan.Placements.Where(place => !onlyChanges || session.Format == OutputFormat.Wide
            || place.Node.Length == 0 || acted.Contains(place.Resource)).ToList();
        if (shown.Count > 0)
        {
            session.Out.WriteLine();
            var places = new TextTable("RESOURCE", "GOES TO");
            foreach (var place in shown)
            {
                places.Add(place.Resource, NodeOf(place));
                places.AddNote(place.Reason, Tone.Faint);
            }

            places.Write(session.Out, session.Style, session.TableWidth);
        }

        foreach (var notice in plan.Notices)
        {
            session.Out.WriteLine();
            session.Out.WriteLine(session.Style.Paint(
                SafeText.Lines($"{(notice.Blocked ? "held up" : "note")}: {notice.Message}"), Tone.Warning));
        }
    }

    /// <summary>Says where a resource goes, as "vapp1, promoted".</summary>
    public static string NodeOf(PlannedPlacement place) =>
        place.Node.Length == 0 ? "nowhere" : place.Promoted ? $"{place.Node}, promoted" : place.Node;

    private static string Place(PlannedAction action) =>
        action.Operation == "migrate_to" ? $"{action.Node} to {action.Peer}" : action.Node;

    private static string Title(PlannedAction action) =>
        string.Join('/', new[] { action.Operation, action.Resource, action.Node }.Where(part => part.Length > 0));

    private static string Number(uint number) => number.ToString(CultureInfo.InvariantCulture);
}
