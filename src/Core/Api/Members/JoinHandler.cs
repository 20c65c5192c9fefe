using System.Security.Cryptography.X509Certificates;
using Etcdserverpb;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Configuration;
using Microkernel.Api.Security;
using Microkernel.Consensus;
using Microkernel.Kernel;
using Microkernel.Kernel.Configuration;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Security.Bootstrap;
using Microkernel.Security.Certificates;
using Microkernel.Security.Sealing;
using Microkernel.Store.Backups;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Members;

/// <summary>On the leader, lets new hosts join the running cluster.</summary>
internal sealed class JoinHandler(
    ClusterTracker tracker, StateWriter writer, TokenIssuer tokens, CertificateAuthorityStore authority,
    DataKeyRing keys,
    MemberDirectory members, IMemberLog log, EventRecorder events, NodeIdentity self, CoreOptions options,
    Admission admission, TimeProvider time) : IDisposable
{
    private const uint IdMax = Limits.Nodes;
    private const int AddressesMax = 8;

    private readonly SemaphoreSlim _oneByOne = new(1);

    public Task<JoinResponse> JoinAsync(JoinRequest request, CancellationToken ct) =>
        OneByOneAsync(() => AdmitAsync(request, ct), ct);

    /// <summary>Lets one host in at a time, so that no two get the same number.</summary>
    public async Task<T> OneByOneAsync<T>(Func<Task<T>> admit, CancellationToken ct)
    {
        await _oneByOne.WaitAsync(ct);
        try
        {
            return await admit();
        }
        finally
        {
            _oneByOne.Release();
        }
    }

    public void Dispose() => _oneByOne.Dispose();

    private async Task<JoinResponse> AdmitAsync(JoinRequest request, CancellationToken ct)
    {
        var token = tokens.CheckJoin(request.Token, request.Secret);
        var member = Describe(request);
        var key = CertificateIssuer.ReadRequest(request.CertificateRequest.ToByteArray());
        var hosts = member.Addresses.Select(address => PeerDialer.Split(address).Host);
        var (certificate, issued) = authority.Issue(Role.Node, member.Name, key, hosts, ClusterBootstrap.NodeLifetime);
        using var _ = certificate;
        var snapshot = tracker.Current;
        var changes = new List<RequestOp> { issued, ApiTables.Tokens.Delete(request.Token) };
        changes.AddRange(Objects(snapshot, member, request.AddressesAreDetected));
        changes.AddRange(NewNode.Joins(snapshot, member.Name, time));
        changes.Add(MemberList.Write(members.All.Append(member)));
        var revision = await admission.CommitAsync(
            snapshot,
            [
                TokenIssuer.Unused(request.Token),
                Tables.ObjectsGuard.Unchanged(snapshot),
            ],
            changes, force: true, ct)
            ?? throw CallErrors.Unavailable("objects were changed at the same time: try again");
        await tracker.WaitForAsync(revision, ct);
        try
        {
            var peer = new RaftPeer(member.Id, member.Name, member.Addresses, member.IsWitness);
            await log.ChangeAsync(new MembershipChange().AddLearner(peer), ct);
        }
        catch (Exception e) when (e is RaftUnavailableException or InvalidMembershipChangeException)
        {
            // Nothing was changed: the host may try again with the same token.
            await writer.PutAsync(ApiTables.Tokens, request.Token, token, ct);
            throw CallErrors.Unavailable(e.Message);
        }
        events.Record(EventFactory.About(
            "Node", member.Name, "NodeAdded", Severity.Info, $"{member.Name} was taken into the cluster"));
        return Answer(member, certificate);
    }

    /// <summary>What a host needs to start its core; keys only with a new certificate.</summary>
    public JoinResponse Answer(ClusterMember member, X509Certificate2? certificate)
    {
        var answer = new JoinResponse
        {
            Cluster = self.Cluster,
            ClusterToken = ClusterToken.Read(options.DataDirectory) ?? "",
            Members = { MembersWith(member).Select(other => other.ToString()) },
        };
        if (certificate is not null)
        {
            answer.Certificate = PemFiles.Text([certificate]);
            answer.Authorities = PemFiles.Text(authority.Authorities);
            answer.DataKeys.Add(
                keys.Keys.Select(held => new V1.DataKey { Id = held.Id, Key = ByteString.CopyFrom(held.Bytes) }));
        }

        return answer;
    }

    /// <summary>All members, with a new one in place of any other of its name.</summary>
    public IEnumerable<ClusterMember> MembersWith(ClusterMember member) =>
        members.All.Where(other => other.Name != member.Name).Append(member);

    /// <summary>A number that no node has.</summary>
    /// <exception cref="RpcException">All are taken.</exception>
    public uint NextNumber()
    {
        var used = tracker.Current.OfKind(Object.SpecOneofCase.Node).Select(node => node.Node.Id)
            .Concat(members.All.Select(member => member.Number)).ToHashSet();
        // Numbers of nodes that have left come last: old logs and snapshots name them, with another data directory.
        var next = Math.Max(used.Max(), tracker.Current.HighestRemovedId) + 1;
        if (next > IdMax)
        {
            next = Enumerable.Range(1, (int)IdMax).Select(id => (uint)id).FirstOrDefault(id => !used.Contains(id));
        }

        return next > 0
            ? next
            : throw CallErrors.Precondition($"the cluster has {IdMax} nodes, which is all that it can have");
    }

    private ClusterMember Describe(JoinRequest request)
    {
        if (!CertificateSubject.IsName(request.Node))
        {
            throw CallErrors.Invalid("node", request.Node, "letters, digits, dots, dashes, at most 63");
        }

        if (request.Addresses.Count is 0 or > AddressesMax)
        {
            throw CallErrors.Invalid(
                "addresses", request.Addresses.Count.ToString(
                System.Globalization.CultureInfo.InvariantCulture), $"1 to {AddressesMax}");
        }

        var next = NextNumber();
        ClusterMember member;
        try
        {
            member = ClusterMember.Parse($"{request.Node}={next}@{string.Join(',', request.Addresses)}") with
            {
                IsWitness = request.Witness,
            };
        }
        catch (FormatException e)
        {
            throw CallErrors.Invalid($"addresses: {e.Message}");
        }

        var unshared = member.Addresses.Except(members.All.SelectMany(other => other.Addresses)).ToList();
        if (request.AddressesAreDetected && unshared.Count > 0)
        {
            member = member with { Addresses = unshared };
        }

        var twin = members.All.FirstOrDefault(other =>
            other.Name == member.Name || other.Addresses.Intersect(member.Addresses).Any());
        var shared = twin?.Name == member.Name ? null : twin?.Addresses.Intersect(member.Addresses).First();
        return twin is null
            ? member
            : throw new RpcException(new Status(StatusCode.AlreadyExists,
                $"{twin.Name} belongs to the cluster with {(shared is null ? "this name" : $"the address {shared}")}. "
                + $"If its host was reinstalled, run this on a node: mkctl node replace {twin.Name}"));
    }

    /// <summary>The Node, with what manifests have said of it before it joined, and its place on the rings.</summary>
    public IEnumerable<RequestOp> Objects(ClusterSnapshot snapshot, ClusterMember member, bool areDetected = false)
    {
        var node = snapshot.Find(Object.SpecOneofCase.Node, member.Name)?.Clone() ?? new Object
        {
            Metadata = new ObjectMeta { Name = member.Name, Created = time.GetUtcNow().ToTimestamp() },
            Node = new NodeSpec(),
        };
        node.Node.Id = member.Number;
        node.Node.Role = member.IsWitness ? NodeRole.Witness : NodeRole.Member;
        node.Metadata.Generation++;
        node.Metadata.Revision = 0;
        yield return Tables.Objects.Put(ObjectCodec.Key(node), node);
        var pairing = new RingPairing([.. HostAddresses.Networks()], areDetected);
        foreach (var ring in RingAddressAllocator.WithMember(
            snapshot, members.All, member, pairing, options.RingPort, time.GetUtcNow()))
        {
            yield return Tables.Objects.Put(ObjectCodec.Key(ring), ring);
        }

        yield return Tables.ObjectsGuard.Put(new Empty());
    }
}
