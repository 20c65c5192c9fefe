using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Api.Planning;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Admitting;

/// <summary>
/// No edit takes the room of what runs, or restarts what needs consent for that. Agents' traits say what is meant.
/// </summary>
internal static partial class EditRule
{
    public static Objection? Check(Change change, Plan plan, Lazy<Plan?> earlierPlan, PlanQuery plans)
    {
        var after = change.After;
        var edited = after.OfKind(Kind.Resource).Where(next =>
            change.Before.Find(Kind.Resource, next.Name()) is { } old
            && change.Before.FingerprintOf(old) != after.FingerprintOf(next)).ToList();
        if (edited.Count == 0)
        {
            return null;
        }

        // An agent reports what the new definition needs only when the change has been made.
        var sized = edited.Where(one => after.Agents.Of(one.Resource.Agent).UtilizationParameters.Count > 0)
            .ToDictionary(one => ObjectCodec.Key(one), one => WithNeeds(one, after));
        var expected = sized.Count == 0
            ? plan
            : plans.TryPlan(after with { Objects = after.Objects.SetItems(sized) }) ?? plan;
        var stops = expected.Actions.Where(action => action.Kind == ActionKind.Stop
            && after.Resources.GetValueOrDefault(new(action.Node, action.Resource))?.State == RecordedState.Started
            && earlierPlan.Value?.Actions.Any(anyway => ActionKey.Of(anyway) == ActionKey.Of(action)) != true).ToList();
        return AgainstLackOfRoom(stops, plan, expected) ?? AgainstRestart(stops, after, expected);
    }

    /// <summary>An operator who forces an edit agrees to a restart, and not to this.</summary>
    private static Objection? AgainstLackOfRoom(List<PlannedAction> stops, Plan withoutNeeds, Plan expected) => (
        from stop in stops
        where IsPlaced(withoutNeeds, stop) && !IsPlaced(expected, stop)
        let name = InstanceNames.ResourceOf(stop.Resource)
        select new Objection(
            $"{name} would be stopped on {stop.Node} and could run nowhere: "
            + $"{expected.Demands.GetValueOrDefault(name)?.Obstacle}. Ask for less, or make room first",
            IsRisk: false)).FirstOrDefault();

    private static Objection? AgainstRestart(List<PlannedAction> stops, ClusterSnapshot after, Plan expected) => (
        from stop in stops
        let declared = after.DeclarationOf(stop.Resource)
        where declared is not null
            && after.Agents.Of(declared.Resource.Agent).RestartNeedsConsent && IsPlaced(expected, stop)
            && !expected.Actions.Any(other => other.Kind == ActionKind.MigrateTo && other.Resource == stop.Resource)
        let name = InstanceNames.ResourceOf(stop.Resource)
        select new Objection(
            $"this change would restart {name}, which runs on {stop.Node}. Stop it first with 'mkctl disable {name}'"
            + (declared.Resource.Agent == Defaults.GuestAgent ? ", or set next.PARAMETER for its next start" : "")))
        .FirstOrDefault();

    private static bool IsPlaced(Plan plan, PlannedAction stop) => plan.Placements.Any(place =>
        place.Node is not null && InstanceNames.ResourceOf(place.Resource) == InstanceNames.ResourceOf(stop.Resource));

    private static Object WithNeeds(Object resource, ClusterSnapshot snapshot)
    {
        var sized = resource.Clone();
        foreach (var (capacity, parameter) in snapshot.Agents.Of(resource.Resource.Agent).UtilizationParameters)
        {
            var parameters = resource.Resource.Parameters;
            var text = parameters.GetValueOrDefault(Defaults.NextStartPrefix + parameter)
                ?? parameters.GetValueOrDefault(parameter);
            if (AmountOf(text ?? "") is { } amount)
            {
                sized.Resource.Utilization.TryAdd(capacity, amount);
            }
        }

        return sized;
    }

    private static int? AmountOf(string text)
    {
        if (Amount().Match(text) is not { Success: true } match)
        {
            return null;
        }

        var shift = 10 * "MGT".IndexOf(match.Groups[2].Value, StringComparison.OrdinalIgnoreCase);
        return int.CreateSaturating(long.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) << shift);
    }

    [GeneratedRegex(@"^([0-9]{1,10})\s*(?:([MGTmgt])(?:i?B)?)?\z")]
    private static partial Regex Amount();
}
