using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Dlm.Membership;

/// <summary>This node's part in the group "dlm", as long as one core serves it.</summary>
internal sealed class GroupLink(
    GroupService.GroupServiceClient core, KernelReports reports, IMembershipObserver observer)
{
    private const string Group = "dlm", Stopped = "stopped";

    /// <summary>
    /// Follows the group, and has the kernel do what each view asks for, until the node has nothing to share.
    /// </summary>
    /// <exception cref="RpcException">The core is gone, or has no quorum. The node stays a member.</exception>
    public async Task ShareAsync(LockspaceController keeper, IGroupProtocol protocol, CancellationToken ct)
    {
        reports.Give(keeper);
        if (keeper.Announce() is not { } announced)
        {
            return;
        }

        var joined = await JoinAsync(announced, ct);
        keeper.Begin(joined.View);
        protocol.Begin(joined.View);
        if (keeper.Epoch == keeper.Applied)
        {
            observer.Applied(keeper);
        }

        using var events = new EventReader(core, joined.Sequence, reports, ct);
        // A view that this node has made is seen before anything older is applied.
        var atLeast = joined.View.Epoch;
        while (true)
        {
            reports.Give(keeper);
            foreach (var next in events.Take())
            {
                if (next.View is { } view)
                {
                    keeper.See(view);
                }

                protocol.See(next);
            }
            if (keeper.Announce() is not { } wanted)
            {
                await core.LeaveGroupAsync(new LeaveGroupRequest { Group = Group }, cancellationToken: ct);
                keeper.Left();
                observer.Applied(keeper);
                return;
            }
            // What the instance before this one asked for may reach the core late.
            if (!wanted.Equals(announced) || (keeper.Epoch >= atLeast && !wanted.Equals(keeper.InView)))
            {
                atLeast = (await JoinAsync(wanted, ct)).View.Epoch;
                announced = wanted;
            }
            else if (keeper.Epoch >= atLeast && keeper.Epoch != keeper.Applied)
            {
                keeper.Stop();
                observer.Waiting();
                if (await PassAsync(keeper.Epoch, ct))
                {
                    keeper.Start();
                    observer.Applied(keeper);
                    continue;
                }
            }
            var hasMore = protocol.Work();
            while (protocol.NextMessage() is { } message)
            {
                await SendAsync(message, ct);
            }

            if (hasMore)
            {
                ct.ThrowIfCancellationRequested();
            }
            else
            {
                await reports.NextAsync(ct);
            }
        }
    }

    private async Task SendAsync(ByteString message, CancellationToken ct) => await core.SendToGroupAsync(
        new SendToGroupRequest { Group = Group, Id = $"{Guid.NewGuid():N}", Payload = message }, cancellationToken: ct);

    private async Task<JoinGroupResponse> JoinAsync(IMessage data, CancellationToken ct) =>
        await core.JoinGroupAsync(
            new JoinGroupRequest { Group = Group, Data = data.ToByteString() }, cancellationToken: ct);

    /// <summary>Waits until all members have stopped; false when another view has come first.</summary>
    private async Task<bool> PassAsync(ulong epoch, CancellationToken ct)
    {
        try
        {
            await core.PassBarrierAsync(
                new PassBarrierRequest { Group = Group, Epoch = epoch, Barrier = Stopped }, cancellationToken: ct);
            return true;
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.Aborted)
        {
            return false;
        }
    }

    /// <summary>Reads the group's events while the kernel is told of earlier ones.</summary>
    private sealed class EventReader : IDisposable
    {
        private readonly AsyncServerStreamingCall<FollowGroupResponse> _stream;
        private readonly KernelReports _reports;
        private readonly ConcurrentQueue<GroupEvent> _events = new();
        private volatile RpcException? _end;

        public EventReader(
            GroupService.GroupServiceClient core, ulong after, KernelReports reports, CancellationToken ct)
        {
            _reports = reports;
            _stream = core.FollowGroup(new FollowGroupRequest { Group = Group, After = after }, cancellationToken: ct);
            _ = ReadAsync(ct);
        }

        /// <summary>The events that have come since the last call.</summary>
        /// <exception cref="RpcException">No more will come.</exception>
        public IEnumerable<GroupEvent> Take()
        {
            if (_end is { } end)
            {
                throw new RpcException(end.Status);
            }

            while (_events.TryDequeue(out var next))
            {
                yield return next;
            }
        }

        public void Dispose() => _stream.Dispose();

        private async Task ReadAsync(CancellationToken ct)
        {
            try
            {
                while (await _stream.ResponseStream.MoveNext(ct))
                {
                    _events.Enqueue(_stream.ResponseStream.Current.Event);
                    _reports.Wake();
                }
                _end = new RpcException(new Status(StatusCode.Unavailable, "the core ends"));
            }
            catch (RpcException e)
            {
                _end = e;
            }
            _reports.Wake();
        }
    }
}
