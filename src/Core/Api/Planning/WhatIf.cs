using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Planning;

/// <summary>Applies the hypothetical changes of a what-if query to the cluster's state. Pure.</summary>
internal static class WhatIf
{
    /// <exception cref="RpcException">A name is not known, or the objects would not be accepted.</exception>
    public static ClusterSnapshot Apply(ClusterSnapshot snapshot, GetPlanRequest request, ObjectMerger merger)
    {
        var objects = snapshot.Objects;
        var members = snapshot.Members;
        var moves = snapshot.Moves;
        foreach (var declared in ObjectMerger.WithoutInitial(snapshot, request.Objects))
        {
            // A preview overwrites nothing, so it does not matter who has changed the object since it was read.
            var wanted = declared.Clone();
            if (wanted.Metadata is { Revision: > 0 } read)
            {
                read.Revision = snapshot.Find(wanted.SpecCase, read.Name)?.Metadata.Revision ?? 0;
            }

            var next = merger.Merge(snapshot, wanted).Next;
            objects = objects.SetItem(ObjectCodec.Key(next), next);
        }

        foreach (var name in request.StandbyNodes.Concat(request.ActiveNodes))
        {
            var node = RequestedNames.NodeOf(snapshot, name).Clone();
            node.Node.Standby = request.StandbyNodes.Contains(name);
            objects = objects.SetItem(ObjectCodec.Key(node), node);
        }
        var deleted = request.Deleted.Select(reference => Deleted(snapshot, reference)).ToList();
        var remaining = objects.RemoveRange(deleted.Select(ObjectCodec.Key)).ToBuilder();
        InheritedHolds.PassOn(snapshot, remaining, request.Objects);
        objects = remaining.ToImmutable();
        if (request.Objects.Count > 0 &&
            ObjectValidator.ValidateChange(snapshot.Objects.Values, [.. objects.Values], [], snapshot.Agents)
                is [{ } problem, ..])
        {
            throw CallErrors.Invalid(problem.ToString());
        }

        foreach (var name in request.LostNodes)
        {
            RequestedNames.NodeOf(snapshot, name);
            var member = members.GetValueOrDefault(name)?.Clone() ?? new MemberRecord();
            member.State = MemberState.Unclean;
            member.Reason = $"node {name} is assumed to be lost";
            members = members.SetItem(name, member);
        }
        foreach (var move in request.Moves)
        {
            if (move.Node.Length > 0)
            {
                RequestedNames.NodeOf(snapshot, move.Node);
            }

            moves = moves.SetItem(
                move.Resource,
                new MoveRecord { To = move.Node, From = MoveSourceResolver.Of(snapshot, move.Resource) });
        }
        return WithKeptClaimsReleased(snapshot, snapshot with
        {
            Objects = objects,
            Deletions = deleted.Count > 0 && Deletions.RecordOf(snapshot, deleted) is { } deletion
                ? snapshot.Deletions.SetItem(Tables.DeletionKey(snapshot.Revision), deletion)
                : snapshot.Deletions,
            Members = members,
            Moves = moves,
            Restarts = snapshot.Restarts.SetItems(RestartsOf(snapshot, request)),
            Obstacles = request.WithoutObstacles ? ClusterSnapshot.Empty.Obstacles : snapshot.Obstacles,
        });
    }

    private static Dictionary<string, RestartRecord> RestartsOf(ClusterSnapshot snapshot, GetPlanRequest request) =>
        request is { CheckedRestart: { } restart, Objects: [] }
            ? restart.Resources.Distinct().ToDictionary(
                name => Tables.RestartKey(name, snapshot.Revision),
                name => Restarts.Of(snapshot, name, RequestedNames.MembersOf(snapshot, name), default))
            : [];

    /// <summary>The probes at the end of a maintenance are expected to find what the last ones found.</summary>
    public static ClusterSnapshot WithKeptClaimsReleased(ClusterSnapshot before, ClusterSnapshot after)
    {
        foreach (var (at, record) in before.StoredResources.Notable
            .Where(pair => pair.Value.Kept != KeptClaim.Unspecified))
        {
            var name = after.Renamed.NameOf(at.Resource);
            if (!before.IsManagedOn(name, at.Node) && after.IsManagedOn(name, at.Node))
            {
                var released = new ResourceRecord(record) { Kept = KeptClaim.Unspecified };
                after = after with { StoredResources = after.StoredResources.SetItem(at, released) };
            }
        }

        return after;
    }

    private static Object Deleted(ClusterSnapshot snapshot, ObjectReference reference) =>
        (Kinds.TryGet(reference.Kind, out var kind) ? snapshot.Find(kind.Case, reference.Name) : null)
            ?? throw CallErrors.NotFound($"{reference.Kind} '{reference.Name}' is not declared");
}
