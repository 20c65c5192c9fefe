using Etcdserverpb;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Security;
using Microkernel.Consensus;
using Microkernel.Kernel;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Node.V1;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Identities;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Members;

/// <summary>
/// On the leader, removes a node from the cluster: first from Raft's members, then from the configuration. Called again
/// after a failure in between, it does the rest.
/// </summary>
internal sealed class NodeRemoval(
    ClusterTracker tracker, StateWriter writer, MemberDirectory members, IMemberLog log, IQuorum quorum,
    EventRecorder events, Admission admission, NodeIdentity self, TimeProvider time)
{
    /// <summary>Takes a node out, and deletes in the same transaction objects that name it.</summary>
    public async Task LeaveAsync(
        string node, IReadOnlyList<Object> dependents, CancellationToken ct, LeaderToken? term = null)
    {
        var snapshot = tracker.Current;
        if (members.Find(node) is null && snapshot.Find(Object.SpecOneofCase.Node, node) is null)
        {
            throw CallErrors.NotFound($"there is no node {node}");
        }

        CheckIdle(snapshot, node);
        var with = dependents.Count > 0
            ? $", with {string.Join(", ", dependents.Select(dependent => dependent.Title()))}"
            : "";
        await RemoveAsync(
            snapshot, node, Undeclare(snapshot, node, dependents), $"{node} was taken out of the cluster{with}",
            term, ct);
    }

    /// <summary>Refuses a node that could not be taken out even when nothing runs there.</summary>
    public void CheckCanLeave(ClusterSnapshot snapshot, string node, IReadOnlyList<Object> dependents)
    {
        CheckNotLost(snapshot, node);
        CheckNotLast(node);

        Undeclare(snapshot, node, dependents);
    }

    /// <summary>Takes a node's machine out, and keeps its place for the next that joins.</summary>
    public async Task<ReplaceNodeResponse> ReplaceAsync(ReplaceNodeRequest request, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var node = request.Node;
        // It was done, and the answer got lost.
        if (snapshot.Find(Object.SpecOneofCase.Node, node) is null && NewNode.Is(snapshot, request.NewName) &&
            snapshot.Find(Object.SpecOneofCase.Node, request.NewName) is { Node.Id: 0 } done)
        {
            return new ReplaceNodeResponse { Witness = done.Node.Role == NodeRole.Witness };
        }

        var place = NodePlaceholder.Of(snapshot, node, request.NewName, time);
        if (request.DryRun)
        {
            await admission.AdmitAsync(
                snapshot, [Tables.Reports.Delete(node)], force: true, ct);
            return place.Answer;
        }

        if (snapshot.Members.GetValueOrDefault(node)?.State != MemberState.Offline)
        {
            throw CallErrors.Precondition(
                $"{node} is not offline: take it down with 'mkctl node down {node} --wait', or fence it with 'mkctl fence {node}'");
        }

        CheckIdle(snapshot, node);
        await RemoveAsync(
            snapshot, node, place.Writes,
            $"the machine of {node} was taken out of the cluster; its place waits for {place.Name}", term: null, ct);
        return place.Answer;
    }

    private async Task RemoveAsync(
        ClusterSnapshot snapshot, string node, IEnumerable<RequestOp> objects, string told, LeaderToken? term,
        CancellationToken ct)
    {
        var (changes, _, _) =
            await admission.AdmitAsync(snapshot, [.. objects, .. Forget(snapshot, node)], force: true, ct);
        if (members.Find(node) is { } member)
        {
            CheckNotLast(node);
            if (node == self.Node)
            {
                await HandOverAsync(node, ct);
            }

            try
            {
                // From here on it is finished, also when the caller goes away.
                await log.ChangeAsync(new MembershipChange().Remove(member.Id), CancellationToken.None);
            }
            catch (RaftUnavailableException e)
            {
                throw CallErrors.Unavailable(e.Message);
            }
            catch (InvalidMembershipChangeException e)
            {
                throw CallErrors.Precondition(e.Message);
            }
        }

        // A claim that the node has taken since it was found idle must not be deleted with its records.
        var isStillIdle = StoreOperations.NoneAfter($"{Tables.Resources.Prefix}{node}/", snapshot.Revision);
        var revision = await writer.CommitAsync(
            new Transaction(changes).IfUnchanged(Tables.ObjectsGuard, snapshot).If(isStillIdle)
                .If(term is null ? [] : [term.Comparison]),
            CancellationToken.None)
            ?? throw CallErrors.Unavailable($"objects or the resources of {node} changed at the same time: try again");
        events.Record(EventFactory.About("Node", node, "NodeRemoved", Severity.Info, told));
        await tracker.WaitForAsync(revision, ct);
    }

    private void CheckNotLast(string node)
    {
        if (members.Find(node) is not null
            && !members.All.Any(other => !other.IsWitness && !other.NeverVotes && other.Name != node))
        {
            throw CallErrors.Precondition($"{node} is the last member that can lead");
        }
    }

    private static void CheckNotLost(ClusterSnapshot snapshot, string node)
    {
        if (snapshot.Members.GetValueOrDefault(node)?.State == MemberState.Unclean)
        {
            throw CallErrors.Precondition($"{node} is lost and not fenced: it may run anything");
        }
    }

    public static void CheckIdle(ClusterSnapshot snapshot, string node)
    {
        CheckNotLost(snapshot, node);
        if (ActiveState.On(snapshot, node).ToList() is { Count: > 0 } running)
        {
            throw CallErrors.Precondition(
                $"{node} runs {string.Join(", ", running)}: put it in standby and wait until nothing runs there");
        }

        if (GracefulLeave.GroupsOf(snapshot, node).FirstOrDefault() is { } group)
        {
            throw CallErrors.Precondition(
                $"{node} belongs to the group {group}: take it down with 'mkctl node down {node} --wait' first");
        }
    }

    private static List<RequestOp> Undeclare(ClusterSnapshot snapshot, string node, IReadOnlyList<Object> dependents)
    {
        var after = snapshot.Objects.ToBuilder();
        after.RemoveRange(dependents.Select(ObjectCodec.Key));
        var changes = dependents.Select(dependent => Tables.Objects.Delete(ObjectCodec.Key(dependent))).ToList();
        foreach (var ring in RingAddressAllocator.WithoutMember(snapshot, node))
        {
            after[ObjectCodec.Key(ring)] = ring;
            changes.Add(Tables.Objects.Put(ObjectCodec.Key(ring), ring));
        }
        var key = ObjectCodec.Key(Kinds.Get(Object.SpecOneofCase.Node), node);
        after.Remove(key);
        var problems = ObjectValidator.ValidateChange(snapshot.Objects.Values, [.. after.Values], [], snapshot.Agents);
        if (problems.Count > 0)
        {
            throw CallErrors.Precondition($"another object refers to {node}: {problems[0].Field}");
        }

        return [.. changes, Tables.Objects.Delete(key), Tables.Members.Delete(node)];
    }

    /// <summary>What the store holds of a node's machine, and what trusts it.</summary>
    private List<RequestOp> Forget(ClusterSnapshot snapshot, string node)
    {
        List<RequestOp> changes = [MemberList.Write(members.All.Where(member => member.Name != node))];
        if (snapshot.Find(Object.SpecOneofCase.Node, node)?.Node.Id is { } id && id > snapshot.HighestRemovedId)
        {
            changes.Add(Tables.HighestRemovedId.Put(new UInt32Value { Value = id }));
        }

        changes.Add(Tables.Reports.Delete(node));
        changes.Add(Tables.Removals.Delete(node));
        changes.Add(Tables.FenceRequests.Delete(node));
        changes.Add(Tables.FenceResults.Delete(node));
        changes.Add(Tables.FenceTargets.DeleteAllOf(node));
        changes.Add(Tables.FencingWorked.Delete(node));
        changes.Add(Tables.Grants.Delete(node));
        changes.Add(ApiTables.Trust.Delete(node));
        changes.Add(Tables.Resources.DeleteAllOf(node));
        changes.Add(Tables.NotRunning.Delete(node));
        changes.Add(Tables.Cleanups.DeleteAllOf(node));
        changes.Add(Tables.Attributes.DeleteAllOf(node));
        changes.AddRange(Revocations(snapshot, node, $"{node} has left", time));
        changes.Add(Tables.ObjectsGuard.Put(new Empty()));
        return changes;
    }

    /// <summary>The writes that revoke all certificates of a node.</summary>
    public static IEnumerable<RequestOp> Revocations(
        ClusterSnapshot snapshot, string node, string reason, TimeProvider time)
    {
        var certificates = snapshot.Issued
            .Where(pair => pair.Value.Name == node && pair.Value.Role == Role.Node.Text()).ToDictionary();
        // A founding node's first certificate was issued before there was a store to note it in.
        if (snapshot.Trust.GetValueOrDefault(node) is { Serial.Length: > 0 } trust)
        {
            certificates.TryAdd(trust.Serial, new IssuedRecord
            {
                NotAfter = (time.GetUtcNow() + ClusterBootstrap.NodeLifetime).ToTimestamp(),
            });
        }

        return CertificateIssuer.Revocations(
            certificates.Where(pair => !snapshot.Revoked.ContainsKey(pair.Key)), reason);
    }

    /// <summary>A leader cannot take itself out.</summary>
    /// <exception cref="RpcException">Always; UNAVAILABLE when another node leads now.</exception>
    public async Task HandOverAsync(string node, CancellationToken ct)
    {
        _ = await LeadershipTransfer.RunAsync(tracker.Current, node, quorum, ct)
            ?? throw CallErrors.Precondition(
                $"{node} leads, and no other node that can lead is online: start one first");
        throw CallErrors.Unavailable($"{node} led; it has handed over: ask again");
    }
}
