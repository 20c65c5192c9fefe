using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>On the leader, evicts from their process groups the members that can no longer write.</summary>
internal sealed partial class GroupMemberEvictor : RetryingService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly GroupStore _groups;
    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly EventRecorder _events;
    private readonly ILogger<GroupMemberEvictor> _logger;
    private readonly Signal _signal = new();

    public GroupMemberEvictor(
        GroupStore groups, IQuorum quorum, ClusterTracker tracker, EventRecorder events, TimeProvider time,
        ILogger<GroupMemberEvictor> logger)
        : base(time, RetryInterval)
    {
        (_groups, _quorum, _tracker, _events, _logger) = (groups, quorum, tracker, events, logger);
        _quorum.Changed += _signal.Set;
        _tracker.FollowWhile(now => quorum.IsLeader && !now.Groups.IsEmpty, _signal.Set);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        await _signal.WaitAsync(Timeout.InfiniteTimeSpan, Time, ct);
        if (!_quorum.IsLeader)
        {
            return;
        }

        foreach (var (group, member) in GroupEvictionPolicy.Find(_tracker.Current).ToList())
        {
            var builder = await _groups.ChangeAsync(group, builder => builder.Lose(member.Node, member.Boot), ct);
            if (builder.Events.Count > 0)
            {
                _events.Record(EventFactory.About("Node", member.Node, "GroupMemberLost", Severity.Info,
                    $"{member.Node} is out of the group {group}: it is proven that it can write no more",
                    ("group", group)));
            }
        }
    }

    protected override void Report(Exception failure)
    {
        LogInterrupted(_logger, failure.Message);
        _signal.Set();
    }

    [LoggerMessage(1910, LogLevel.Warning, "A group could not be changed and is looked at again: {Reason}", EventName =
        "GroupInterrupted")]
    private static partial void LogInterrupted(ILogger logger, string reason);
}
