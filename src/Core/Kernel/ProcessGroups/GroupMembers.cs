using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>Joins, leaves and sends to process groups on behalf of this node's drivers.</summary>
internal sealed class GroupMembers(GroupStore groups, ClusterTracker tracker, NodeIdentity self, TimeProvider time)
{
    private const int GroupsMax = 1000, BarriersMax = 16;

    private readonly string _boot = ClusterFormation.BootOf(
        new NodeReport { BootId = self.BootId, Incarnation = self.Incarnation });
    private readonly ConcurrentDictionary<string, long> _joinsAndLeaves = new();

    public async Task<JoinGroupResponse> JoinAsync(string group, ByteString data, CancellationToken ct)
    {
        if (!tracker.Current.Groups.ContainsKey(group) && tracker.Current.Groups.Count >= GroupsMax)
        {
            throw new RpcException(
                new Status(StatusCode.ResourceExhausted, $"there are {GroupsMax} groups: use fewer names"));
        }

        // Who is being judged lost does not slip in meanwhile.
        var builder = await groups.ChangeAsync(
            group, Latest(group, builder => builder.Join(self.Node, _boot, data)), () =>
            {
                var snapshot = tracker.Current;
                if (snapshot.Members.GetValueOrDefault(self.Node) is not { State: MemberState.Online } member ||
                    member.Incarnation != self.Incarnation)
                {
                    throw new RpcException(
                        new Status(StatusCode.FailedPrecondition, $"{self.Node} is not online: try again when it is"));
                }

                return [StateWriter.AtRevision(StateKeys.Member(self.Node), snapshot.MemberRevisions[self.Node])];
            }, ct);
        return new JoinGroupResponse { View = builder.View, Sequence = builder.Record.Sequence };
    }

    public Task LeaveAsync(string group, CancellationToken ct) =>
        groups.ChangeAsync(group, Latest(group, builder => builder.Leave(self.Node)), ct);

    public async Task<ulong> SendAsync(string group, string id, ByteString payload, CancellationToken ct)
    {
        var sequence = 0UL;
        await groups.ChangeAsync(group, builder =>
        {
            Require(builder, group);
            sequence = builder.Send(self.Node, id, payload);
        }, ct);
        return sequence;
    }

    /// <summary>Reaches a barrier and waits for the others; ends with ABORTED where another view comes first.</summary>
    public async Task PassAsync(string group, ulong epoch, string barrier, CancellationToken ct)
    {
        await groups.ChangeAsync(group, builder =>
        {
            Require(builder, group);
            if (builder.Record.Epoch != epoch)
            {
                throw Over(epoch, builder.Record.Epoch);
            }

            builder.Reach(self.Node, barrier);
            if (builder.Record.Barriers.Count > BarriersMax)
            {
                throw new RpcException(
                    new Status(StatusCode.ResourceExhausted, $"a view has at most {BarriersMax} barriers"));
            }
        }, ct);
        var signal = new Signal();
        tracker.Changed += signal.Set;
        try
        {
            while (true)
            {
                // It may be behind, never ahead of what this node has reached.
                if (tracker.Current.Groups.GetValueOrDefault(group) is { } record && record.Epoch >= epoch)
                {
                    if (record.Epoch > epoch)
                    {
                        throw Over(epoch, record.Epoch);
                    }

                    if (GroupViewBuilder.IsPassed(record, barrier))
                    {
                        return;
                    }
                }
                await signal.WaitAsync(Timeout.InfiniteTimeSpan, time, ct);
            }
        }
        finally
        {
            tracker.Changed -= signal.Set;
        }
    }

    /// <summary>
    /// Of a node's joins and leaves the last counts: an earlier one may be of a driver that has died, or has given it
    /// up.
    /// </summary>
    private Action<GroupViewBuilder> Latest(string group, Action<GroupViewBuilder> change)
    {
        var number = _joinsAndLeaves.AddOrUpdate(group, 1, (_, before) => before + 1);
        return builder =>
        {
            if (_joinsAndLeaves[group] != number)
            {
                throw new RpcException(
                    new Status(StatusCode.Unavailable, $"{self.Node} has joined or left {group} since this was asked"));
            }

            change(builder);
            builder.Supersedes = true;
        };
    }

    private void Require(GroupViewBuilder builder, string group)
    {
        if (builder.Find(self.Node)?.Boot != _boot)
        {
            throw new RpcException(
                new Status(StatusCode.FailedPrecondition, $"{self.Node} is no member of {group}: join first"));
        }
    }

    private static RpcException Over(ulong epoch, ulong now) =>
        new(new Status(StatusCode.Aborted, $"view {now} has replaced view {epoch}: follow the events"));
}
