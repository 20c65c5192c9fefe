using System.Net;
using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Consensus;
using Microkernel.Consensus.Transport.Links;
using Microkernel.Raft.V1;

namespace Consensus.Tests.Cluster;

public sealed class LinkTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Voters_ThatHaveDialledEachOther_AgreeOnOneLinkForEachPair()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        await ClusterHost.ProposeAsync(await cluster.LeaderAsync(), "x");

        await Eventually.TrueAsync(
            () => new (ulong One, ulong Other)[] { (1, 2), (1, 3), (2, 3) }.All(pair =>
                LinkOf(cluster, pair.One, pair.Other) is { } link
                && link.Rank == LinkOf(cluster, pair.Other, pair.One)?.Rank),
            "both ends send on the same link");
    }

    [Fact]
    public async Task Member_ConnectedBeforeItWasKnown_HasItsDataDirectoryRecorded()
    {
        await using var host = await ClusterHost.StartAsync(1);
        await using var stream = await OpenAsync(host);
        var hello = new Hello { ClusterId = "microkernel", From = 2, To = 1, StorageId = 7 };
        Write(stream, new LinkFrame { Hello = hello });
        Assert.NotNull(LinkFrames.Read(stream, LinkFrames.HelloBytesMax).Hello);

        await host.ChangeAsync(_ => new MembershipChange()
            .AddLearner(new RaftPeer(2, "node2", [$"127.0.0.1:{TestPorts.Reserve()}"])));

        await Eventually.TrueAsync(
            () =>
            {
                Write(stream, new LinkFrame());
                return host.Member(1).Status.Members.Any(member => member is { Id: 2, StorageId: 7 });
            },
            "its data directory is recorded");
    }

    [Fact]
    public void Handshakes_OfOneHostTakeAllRoom_AnotherHostIsStillAccepted()
    {
        var handshakes = new Handshakes();
        using var socket = new LinkSocket(new Socket(SocketType.Stream, ProtocolType.Tcp));
        Assert.All(Enumerable.Range(0, Handshakes.Max), _ => Assert.True(handshakes.TryBegin(socket, "busy")));

        Assert.False(handshakes.TryBegin(socket, "busy"));
        Assert.True(handshakes.TryBegin(socket, "other"));
    }

    [Fact]
    public async Task Link_ThatIsNotAcceptedAtFirst_IsDialledAgain()
    {
        await using var cluster = await ClusterHost.StartAsync(2);
        await cluster.KillAsync(2);
        using (var busy = new TcpListener(IPEndPoint.Parse(cluster.Peers[1].Addresses[0])))
        {
            busy.Start();
            for (var attempt = 0; attempt < 3; attempt++)
            {
                using var refused = await busy.AcceptSocketAsync(Cancellation);
            }
        }

        await cluster.StartMemberAsync(2);

        await ClusterHost.ProposeAsync(await cluster.LeaderAsync(), "x");
    }

    [Fact]
    public async Task Link_FallsSilent_IsReplacedOnTheNextAddress()
    {
        var relays = new Dictionary<ulong, Relay>();
        await using var cluster = await ClusterHost.StartAsync(2, options =>
        {
            for (var i = 0; i < options.Peers.Count; i++)
            {
                var peer = options.Peers[i];
                var relay = relays[peer.Id] = relays.GetValueOrDefault(peer.Id) ?? new Relay(peer.Addresses[0]);
                options.Peers[i] = peer with { Addresses = [relay.Address, .. peer.Addresses] };
            }
        });
        using Relay first = relays[1], second = relays[2];
        await ClusterHost.ProposeAsync(await cluster.LeaderAsync(), "before");

        first.Cut();
        second.Cut();
        await cluster.Member(1).ReadIndexAsync(Cancellation);
        await cluster.Member(2).ReadIndexAsync(Cancellation);

        Assert.Equal(["before"], cluster.Machine(2).Values);
    }

    [Fact]
    public async Task Commands_LargerThanTheKernelsBuffers_ArriveInOrder()
    {
        await using var cluster = await ClusterHost.StartAsync(2, options =>
            (options.SegmentBytes, options.RequestTimeout) = (16 << 20, TimeSpan.FromMinutes(1)));
        var leader = await cluster.LeaderAsync();
        string[] values = [new('a', 8 << 20), "b", new('c', 60_000), new('d', 1 << 20), "e"];

        await Task.WhenAll(values.Select(value => ClusterHost.ProposeAsync(leader, value)));

        foreach (var peer in cluster.Peers)
        {
            await cluster.Member(peer.Id).ReadIndexAsync(Cancellation);
            Assert.True(values.SequenceEqual(cluster.Machine(peer.Id).Values), $"member {peer.Id} has other values");
        }
    }

    [Fact]
    public async Task Learners_HaveLinksWithVotersOnly()
    {
        await using var cluster = await ClusterHost.StartAsync(3);
        foreach (var id in new ulong[] { 4, 5 })
        {
            var learner = new RaftPeer(id, $"node{id}", [$"127.0.0.1:{TestPorts.Reserve()}"]);
            await cluster.StartMemberAsync(id, joining: learner);
            await cluster.ChangeAsync(_ => new MembershipChange().AddLearner(learner));
        }

        await ClusterHost.ProposeAsync(cluster.Member(5), "x");
        await cluster.Member(4).ReadIndexAsync(Cancellation);

        Assert.Equal(["x"], cluster.Machine(4).Values);
        await Eventually.TrueAsync(
            () => cluster.Peers.All(voter => LinkOf(cluster, 4, voter.Id) is not null), "each voter has a link");
        Assert.Null(LinkOf(cluster, 4, 5));
    }

    [Theory]
    [InlineData("other", 2UL, 1UL, StatusCode.PermissionDenied, "hello.cluster_id")]
    [InlineData("microkernel", 2UL, 3UL, StatusCode.PermissionDenied, "hello.to")]
    [InlineData("microkernel", 1UL, 1UL, StatusCode.InvalidArgument, "hello.from")]
    public async Task Stranger_IsRefused(string cluster, ulong from, ulong to, StatusCode code, string field)
    {
        await using var host = await ClusterHost.StartAsync(1);
        await using var stream = await OpenAsync(host);

        Write(stream, new LinkFrame { Hello = new Hello { ClusterId = cluster, From = from, To = to } });

        var refusal = LinkFrames.Read(stream, LinkFrames.HelloBytesMax).Refusal;
        Assert.Equal(code, (StatusCode)refusal.Code);
        Assert.Contains(field, refusal.Detail);
    }

    [Fact]
    public async Task Message_InTheNameOfAnotherMember_EndsTheLink()
    {
        await using var host = await ClusterHost.StartAsync(1);
        await using var stream = await OpenAsync(host);
        Write(stream, new LinkFrame { Hello = new Hello { ClusterId = "microkernel", From = 2, To = 1 } });
        Assert.Equal(1UL, LinkFrames.Read(stream, LinkFrames.HelloBytesMax).Hello.From);

        Write(stream, new LinkFrame { Message = new Message { From = 3, To = 1, Term = 99 } });

        var refusal = LinkFrames.Read(stream, LinkFrames.HelloBytesMax).Refusal;
        Assert.Equal(StatusCode.PermissionDenied, (StatusCode)refusal.Code);
        Assert.NotEqual(99UL, host.Member(1).Status.Term);
    }

    [Fact]
    public async Task FirstFrame_TooLong_EndsTheLinkAndNotTheMember()
    {
        await using var host = await ClusterHost.StartAsync(1);
        await using var stream = await OpenAsync(host);

        await stream.WriteAsync(new byte[] { 0x7f, 0xff, 0xff, 0xff }, Cancellation);

        Assert.Equal(0, await stream.ReadAsync(new byte[1], Cancellation));
        await ClusterHost.ProposeAsync(await host.LeaderAsync(), "x");
    }

    private static Link? LinkOf(ClusterHost cluster, ulong member, ulong with) =>
        cluster.Transport(member).Links.Of(with).Current;

    private static void Write(Stream stream, LinkFrame frame) => LinkFrames.Write(stream, frame, frame.CalculateSize());

    private static async Task<NetworkStream> OpenAsync(ClusterHost host)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(IPEndPoint.Parse(host.Peers[0].Addresses[0]), Cancellation);
        var stream = new NetworkStream(socket, ownsSocket: true);
        var preface = LinkFrames.Preface.ToArray();
        await stream.WriteAsync(preface, Cancellation);
        await stream.ReadExactlyAsync(preface, Cancellation);
        return stream;
    }
}
