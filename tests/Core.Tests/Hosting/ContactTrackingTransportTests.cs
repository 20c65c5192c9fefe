using System.Reflection;
using Microkernel.Consensus;
using Microkernel.Consensus.Transport;
using Microkernel.Core.Hosting;
using Microkernel.Kernel.Configuration;
using Microkernel.Raft.V1;

namespace Microkernel.Core.Tests.Hosting;

public sealed class ContactTrackingTransportTests
{
    private readonly Dictionary<string, object?> _told = [];

    private IReadOnlyCollection<RaftPeer> Peers => (IReadOnlyCollection<RaftPeer>)_told["SetPeers"]!;

    [Fact]
    public async Task SetPeers_OfALogThatIsBehind_CallsOnlyTheLatestMembersOfOtherNodes()
    {
        await using var transport = Start();

        transport.SetPeers([new(1, "a", ["a:1"]), new(2, "b", ["ring:1"]), new(202, "b", ["b:1"]), new(102, "", [])]);

        Assert.Equal([202ul, 102ul], Peers.Select(peer => peer.Id));
        Assert.Equal(["b:1", "ring:1"], Peers.First().Addresses);
    }

    [Fact]
    public async Task Receive_FromANodeThatRejoinedWhileThisOneWasOff_CanBeAnswered()
    {
        await using var transport = Start();
        transport.SetPeers([new(2, "b", ["b:1"])]);

        ((IRaftReceiver)_told["Start"]!).Receive(new Message { From = 302 });

        var peer = Assert.Single(Peers);
        Assert.Equal((302ul, "b:1"), (peer.Id, peer.Addresses.Single()));
    }

    private ContactTrackingTransport Start()
    {
        var transport = new ContactTrackingTransport(
            Recording<IRaftTransport>(), new LastContactTracker(new ManualTime(), TimeSpan.Zero), new RefusedMembers(),
            ClusterMember.Parse("a=101@a:1"));
        transport.Start(Recording<IRaftReceiver>());
        return transport;
    }

    private T Recording<T>()
    {
        var proxy = DispatchProxy.Create<T, Recorder>();
        ((Recorder)(object)proxy!).Told = _told;
        return proxy;
    }

    /// <summary>Keeps the first argument of each method's last call.</summary>
    public class Recorder : DispatchProxy
    {
        internal Dictionary<string, object?> Told { get; set; } = [];

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            Told[targetMethod!.Name] = args?.FirstOrDefault();
            return targetMethod.ReturnType == typeof(ValueTask) ? (object)ValueTask.CompletedTask : null;
        }
    }
}
