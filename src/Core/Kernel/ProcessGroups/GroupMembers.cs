using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>Joins, leaves and sends to process groups on behalf of this node's drivers, from any thread.</summary>
internal sealed class GroupMembers(GroupStore groups, ClusterTracker tracker, NodeIdentity self, KernelContext context)
{
    private const int GroupsMax = 1000, BarriersMax = 16;

    private readonly string _boot = ClusterFormation.BootOf(
        new NodeReport { BootId = self.BootId, Incarnation = self.Incarnation });
    private readonly Dictionary<string, long> _joinsAndLeaves = [];

    public async Task<JoinGroupResponse> JoinAsync(string group, ByteString data, CancellationToken ct)
    {
        if (!tracker.Current.Groups.ContainsKey(group) && tracker.Current.Groups.Count >= GroupsMax)
        {
            throw new RpcException(
                new Status(StatusCode.ResourceExhausted, $"there are {GroupsMax} groups: use fewer names"));
        }

        var builder = await JoinOrLeaveAsync(group, builder => builder.Join(self.Node, _boot, data), StillOnline, ct);
        return new JoinGroupResponse { View = builder.View, Sequence = builder.Record.Sequence };
    }

    public Task LeaveAsync(string group, CancellationToken ct) =>
        JoinOrLeaveAsync(group, builder => builder.Leave(self.Node), () => [], ct);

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
        var snapshot = await tracker.WaitUntilAsync(now => IsDecided(now.Groups.GetValueOrDefault(group)), ct);
        if (snapshot.Groups[group].Epoch > epoch)
        {
            throw Over(epoch, snapshot.Groups[group].Epoch);
        }

        // The snapshot may be behind the view that this node has reached.
        bool IsDecided(GroupRecord? record) =>
            record?.Epoch > epoch || (record?.Epoch == epoch && GroupViewBuilder.IsPassed(record, barrier));
    }

    /// <summary>Keeps a node from joining while it is being declared lost.</summary>
    private Compare[] StillOnline()
    {
        var snapshot = tracker.Current;
        var member = snapshot.Members.GetValueOrDefault(self.Node);
        return member?.State == MemberState.Online && member.Incarnation == self.Incarnation
            ? [Tables.Members.Unchanged(self.Node, snapshot)]
            : throw new RpcException(
                new Status(StatusCode.FailedPrecondition, $"{self.Node} is not online: try again when it is"));
    }

    /// <summary>
    /// Of a node's joins and leaves the last counts: an earlier one may be of a driver that has died, or has given it
    /// up.
    /// </summary>
    private Task<GroupViewBuilder> JoinOrLeaveAsync(
        string group, Action<GroupViewBuilder> change, Func<Compare[]> conditions, CancellationToken ct)
    {
        var number = 0L;
        return context.InvokeAsync(() =>
        {
            number = _joinsAndLeaves.GetValueOrDefault(group) + 1;
            _joinsAndLeaves[group] = number;
            return groups.ChangeAsync(group, ChangeIfLatest, conditions, ct);
        });

        void ChangeIfLatest(GroupViewBuilder builder)
        {
            if (_joinsAndLeaves[group] != number)
            {
                throw new RpcException(
                    new Status(StatusCode.Unavailable, $"{self.Node} has joined or left {group} since this was asked"));
            }

            change(builder);
            builder.Supersedes = true;
        }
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
