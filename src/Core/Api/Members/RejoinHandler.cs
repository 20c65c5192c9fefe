using System.Net;
using System.Security.Cryptography.X509Certificates;
using Etcdserverpb;
using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Api.StatusReporting;
using Microkernel.Consensus;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Security.Bootstrap;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Members;

/// <summary>
/// Answers hosts that have no state. The leader gives each a fresh member in place of its node's former one; to all
/// else in the cluster the node has only booted. docs/adr/0038 has the argument.
/// </summary>
internal sealed class RejoinHandler(
    JoinHandler joins, TokenIssuer tokens, CertificateAuthorityStore authority, ClusterTracker tracker,
    StateWriter writer, MemberDirectory members, IMemberLog log, IQuorum quorum, FencingCoordinator fencing,
    WaitingHosts waiting, EventRecorder events, CoreOptions options, KernelContext kernel, StartFailures failures,
    TimeProvider time)
{
    public async Task<RejoinResponse> AnswerAsync(RejoinRequest request, Caller caller, CancellationToken ct)
    {
        if (request.Failure.Length > 0)
        {
            failures.Record(Identify(request, caller).Name(), caller.Origin, request.Failure);
            return new RejoinResponse
            {
                FromLeader = quorum is { IsLeader: true, HasQuorum: true },
                LeaderAddresses = { members.Find(quorum.Leader)?.Addresses ?? [] },
            };
        }

        if (options.ExternalStore is not null)
        {
            throw CallErrors.Precondition("the state is in an external etcd: no node has any to lose");
        }

        var node = Identify(request, caller);
        var answer = new RejoinResponse { Node = node.Name() };
        if (!quorum.HasQuorum)
        {
            answer.Obstacle = "there is no quorum that could let it in";
        }
        else if (!quorum.IsLeader)
        {
            answer.LeaderAddresses.Add(members.Find(quorum.Leader)?.Addresses ?? []);
            answer.Obstacle = answer.LeaderAddresses.Count == 0 ? "there is no leader" : "";
        }
        else if (request.MemberId != 0)
        {
            answer.FromLeader = true;
            answer.Replaced = members.Find(answer.Node) is { } member && member.Id > request.MemberId
                && member.Number == ClusterMember.NumberOf(request.MemberId);
        }
        else
        {
            answer = await joins.OneByOneAsync(() => AdmitAsync(request, node, ct), ct);
            answer.FromLeader = true;
        }

        if (request.MemberId == 0)
        {
            waiting.Record(answer.Node, answer.Obstacle.Length > 0 ? answer.Obstacle : null);
        }

        return answer;
    }

    private Object Identify(RejoinRequest request, Caller caller)
    {
        Object node;
        if (request.Token.Length > 0)
        {
            tokens.CheckBoot(request.Token, request.Secret);
            _ = IPAddress.TryParse(caller.Origin, out var origin);
            node = tracker.Current.OfKind(Object.SpecOneofCase.Node)
                .FirstOrDefault(declared => declared.Node.Addresses.Select(IPAddress.Parse).Contains(origin))
                ?? throw CallErrors.NotFound(
                    $"no Node has {caller.Origin} in spec.addresses: declare one with 'mkctl apply'");
        }
        else if (caller.Role.HasFlag(Role.Node))
        {
            var name = options.Insecure ? request.Node : caller.Name;
            node = (members.Find(name) is null ? null : tracker.Current.Find(Object.SpecOneofCase.Node, name))
                ?? throw CallErrors.NotFound($"{name} is no member: let it join with 'mkctl node add {name}'");
        }
        else
        {
            throw CallErrors.Denied("this needs a valid certificate of a node, or a boot token");
        }

        return request.Node.Length == 0 || request.Node == node.Name()
            ? node
            : throw CallErrors.Invalid("node", request.Node, $"{node.Name()}, whose address or certificate it has");
    }

    private async Task<RejoinResponse> AdmitAsync(RejoinRequest request, Object node, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var name = node.Name();
        var former = log.Members.FirstOrDefault(peer => peer.Name == name);
        var sinceAnswer = name == options.Node ? TimeSpan.Zero : quorum.SinceAnswer(name);
        var isBeingFenced = await kernel.InvokeAsync(() => fencing.IsUnderWay(name));
        if (RejoinPolicy.Obstacle(snapshot, name, former, sinceAnswer, isBeingFenced) is { } obstacle)
        {
            return new RejoinResponse { Node = name, Obstacle = obstacle };
        }

        var member = Describe(request, node);
        List<RequestOp> changes = [MemberList.Write(joins.MembersWith(member))];
        using var certificate = request.Token.Length > 0 ? Issue(request, member, changes) : null;

        // Raft comes first: until the former member is gone, its certificate must stay good.
        await ReplaceAsync(former, member);
        snapshot = tracker.Current;
        var isFirst = snapshot.Members.GetValueOrDefault(name) is null or { Incarnation: "" };
        if (isFirst || former is null)
        {
            changes.AddRange(joins.Objects(snapshot, member));
            changes.AddRange(isFirst ? NewNode.Joins(snapshot, name, time) : []);
        }

        _ = await writer.CommitAndWaitAsync(new Transaction(changes).IfUnchanged(Tables.ObjectsGuard, snapshot), ct)
            ?? throw CallErrors.Unavailable("objects were changed at the same time: try again");
        var votes = member.NeverVotes ? "; its data directory is in memory, so it never votes" : "";
        events.Record(isFirst
            ? EventFactory.About("Node", name, "NodeAdded", Severity.Info, $"{name} was taken into the cluster{votes}")
            : EventFactory.About(
                "Node", name, "NodeRejoined", Severity.Info,
                $"{name} came back without its state, and rejoined as member {member.Id}{votes}"));
        return new RejoinResponse
        {
            Node = name,
            Joined = joins.Answer(member, certificate),
            CoreEpoch = snapshot.Reports.GetValueOrDefault(name)?.CoreEpoch ?? 0,
        };
    }

    private ClusterMember Describe(RejoinRequest request, Object node)
    {
        // A restored cluster has the Nodes of its hosts without state, and no members for them.
        var member = members.Find(node.Name())?.Successor() ?? new ClusterMember(
            node.Name(), node.Node.Id > tracker.Current.HighestRemovedId ? node.Node.Id : joins.NextNumber(), [],
            node.Node.EffectiveRole() == NodeRole.Witness);
        if (request.Token.Length > 0)
        {
            var port = request.Port is > 0 and <= IPEndPoint.MaxPort
                ? (int)request.Port
                : throw CallErrors.Invalid("port", $"{request.Port}", $"1 to {IPEndPoint.MaxPort}");
            member = member with
            {
                Addresses = [.. node.Node.Addresses.Select(text => $"{new IPEndPoint(IPAddress.Parse(text), port)}")],
            };
        }

        var twin = members.All.FirstOrDefault(
            other => other.Name != member.Name && other.Addresses.Intersect(member.Addresses).Any());
        return twin is null
            ? member with { NeverVotes = request.InMemory }
            : throw new RpcException(new Status(
                StatusCode.AlreadyExists, $"{twin.Name} belongs to the cluster with an address of {member.Name}"));
    }

    /// <summary>Issues a certificate, and adds the writes that record it and revoke the earlier ones.</summary>
    private X509Certificate2 Issue(RejoinRequest request, ClusterMember member, List<RequestOp> changes)
    {
        var (certificate, issued) = authority.Issue(
            Role.Node, member.Name, CertificateIssuer.ReadRequest(request.CertificateRequest.ToByteArray()),
            member.Addresses.Select(address => PeerDialer.Split(address).Host), ClusterBootstrap.NodeLifetime);
        changes.Add(issued);
        changes.AddRange(NodeRemoval.Revocations(tracker.Current, member.Name, $"{member.Name} has new keys", time));
        return certificate;
    }

    private async Task ReplaceAsync(RaftPeer? former, ClusterMember member)
    {
        var peer = new RaftPeer(member.Id, member.Name, member.Addresses, member.IsWitness);
        var change = new MembershipChange().AddLearner(peer with { NeverVotes = member.NeverVotes });
        try
        {
            await log.ChangeAsync(former is null ? change : change.Remove(former.Id), CancellationToken.None);
        }
        catch (Exception e) when (e is ProposalException or InvalidMembershipChangeException)
        {
            throw CallErrors.Unavailable(e.Message);
        }
    }
}
