using System.IO.Enumeration;
using Microkernel.Core.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling;

namespace Microkernel.Core.Transitions;

/// <summary>Tells which changes of a definition its agent takes without a restart. Pure.</summary>
internal static class Reloads
{
    /// <summary>Whether what runs differs from what is declared, and only in what its agent can reload.</summary>
    public static bool IsDue(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        if (record.State != RecordedState.Started || record.Reloadable.Count == 0 || record.MigratedTo.Length > 0 ||
            snapshot.DeclarationOf(at.Resource) is not { } declared ||
            snapshot.DigestOf(declared) == record.Digest || !snapshot.IsManagedOn(declared, at.Node))
            return false;
        var asBefore = declared.Resource.Clone();
        foreach (var parameter in record.Parameters.Keys.Union(declared.Resource.Parameters.Keys)
            .Where(name => record.Reloadable.Any(known => FileSystemName.MatchesSimpleExpression(known, name, ignoreCase: false))))
            if (record.Parameters.TryGetValue(parameter, out var value)) asBefore.Parameters[parameter] = value;
            else asBefore.Parameters.Remove(parameter);
        return DefinitionDigest.Of(asBefore) == record.Digest;
    }

    /// <summary>The plan with what is to be reloaded besides.</summary>
    public static Plan AddTo(Plan plan, ClusterSnapshot snapshot, IReadOnlyCollection<ActionKey> underWay)
    {
        var first = plan.Actions.Count == 0 ? 0 : plan.Actions.Max(action => action.Id) + 1;
        var due = snapshot.ResourcesByNode.SelectMany(records => records)
            .Where(pair => IsDue(snapshot, pair.Key, pair.Value) &&
                snapshot.Members.GetValueOrDefault(pair.Key.Node) is { State: MemberState.Online } member &&
                member.Incarnation == pair.Value.Incarnation && pair.Value.Pending == PendingOrder.Unspecified)
            .Select((pair, index) => new PlannedAction
            {
                Id = first + index,
                Kind = ActionKind.Reload,
                Node = pair.Key.Node,
                Resource = pair.Key.Resource,
                UnderWay = underWay.Contains(new ActionKey(ActionKind.Reload, pair.Key.Node, pair.Key.Resource)),
                Reason = "its parameters changed, and its agent takes them without a restart",
            }).ToList();
        return due.Count == 0 ? plan : plan with { Actions = [.. plan.Actions, .. due] };
    }
}
