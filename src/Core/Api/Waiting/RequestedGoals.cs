using Microkernel.Api.Calls;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;
using GoalCase = Microkernel.V1.WaitRequest.GoalOneofCase;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Waiting;

/// <summary>Checks the goal of a request, and brings it into one of the three general forms. Pure.</summary>
internal static class RequestedGoals
{
    public static bool IsGeneral(WaitRequest request) =>
        request.GoalCase is GoalCase.Resources or GoalCase.Nodes or GoalCase.Storage;

    public static WaitRequest Of(WaitRequest request, ClusterSnapshot snapshot)
    {
        var goal = GeneralFormOf(request, snapshot);
        if (snapshot.Revision >= request.Revision)
        {
            CheckNames(goal, snapshot);
        }

        goal.Replicated = request.Replicated;
        goal.TouchesAll = request.TouchesAll;
        goal.Revision = request.Revision > 0 ? request.Revision : DefaultRevisionOf(goal, snapshot);
        return goal;
    }

    private static WaitRequest GeneralFormOf(WaitRequest request, ClusterSnapshot snapshot) => request.GoalCase switch
    {
        GoalCase.Started => Goal.Of(ResourceTarget.Started, [request.Started]),
        GoalCase.Stopped => Goal.Of(ResourceTarget.Stopped, RequestedNames.MembersOf(snapshot, request.Stopped)),
        GoalCase.Deleted when request.Deleted.Length > 0 =>
            Goal.Of(ResourceTarget.Stopped, DeletedWith(request.Deleted, snapshot)),
        GoalCase.Moved => Goal.Of(ResourceTarget.MovedTo, [request.Moved.Resource], request.Moved.Node),
        GoalCase.Standby => Goal.Of(NodeTarget.Standby, request.Standby),
        GoalCase.Offline => Goal.Of(NodeTarget.Offline, request.Offline),
        GoalCase.Online => Goal.Of(NodeTarget.Online, request.Online),
        GoalCase.Resources when request.Resources.Target == 0 || !Enum.IsDefined(request.Resources.Target) =>
            throw CallErrors.Invalid("resources.target", $"{request.Resources.Target}", "a ResourceTarget"),
        GoalCase.Nodes when request.Nodes.Target == 0 || !Enum.IsDefined(request.Nodes.Target) =>
            throw CallErrors.Invalid("nodes.target", $"{request.Nodes.Target}", "a NodeTarget"),
        _ when IsGeneral(request) => request.Clone(),
        _ => throw CallErrors.Invalid(
            "goal: none: expected started, stopped, deleted, moved, standby, offline, online, resources, nodes or storage"),
    };

    private static void CheckNames(WaitRequest goal, ClusterSnapshot snapshot)
    {
        foreach (var node in goal.Nodes?.Names ?? goal.Resources?.Nodes ?? [])
        {
            RequestedNames.NodeOf(snapshot, node);
        }

        var mayBeGone = goal.Resources?.Target is ResourceTarget.Stopped or ResourceTarget.AsDeclared;
        foreach (var name in goal.Storage?.Names() ?? goal.Resources?.Names ?? [])
        {
            if (!mayBeGone || name.Length == 0)
            {
                RequestedNames.MembersOf(snapshot, name);
            }
        }
    }

    /// <summary>A late caller also learns of what a drain has left down.</summary>
    private static long DefaultRevisionOf(WaitRequest goal, ClusterSnapshot snapshot) => Math.Max(1, (
        from node in snapshot.OfKind(Kind.Node)
        where goal.Nodes is { } nodes && nodes.Target.Empties() && nodes.Includes(node.Name())
        select node.Metadata.Revision).DefaultIfEmpty(snapshot.Revision).Max());

    /// <summary>The members of a deleted group are no longer known, so every deleted resource counts for it.</summary>
    private static IEnumerable<string> DeletedWith(string name, ClusterSnapshot snapshot)
    {
        if ((snapshot.Find(Kind.Resource, name) ?? snapshot.Find(Kind.Group, name)) is { } declared)
        {
            throw CallErrors.Precondition($"{declared.Title()} is still declared: delete it first");
        }

        return snapshot.FindPlanned(Kind.Resource, name) is not null
            ? [name]
            : snapshot.Resources.Notable.Select(copy => InstanceNames.ResourceOf(copy.Key.Resource))
                .Where(one => snapshot.Find(Kind.Resource, one) is null);
    }
}
