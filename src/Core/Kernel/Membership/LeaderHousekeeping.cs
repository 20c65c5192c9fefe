using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// While this node leads: advances the rotation of the heartbeat key, records how the cluster formed, clears the
/// attributes that drivers reported of nodes that are off, and trims events.
/// </summary>
internal sealed partial class LeaderHousekeeping : RetryingService
{
    /// <summary>A key grows old without anything else happening.</summary>
    private static readonly TimeSpan TurnInterval = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly IQuorum _quorum;
    private readonly ClusterTracker _tracker;
    private readonly SecretVault _vault;
    private readonly StateWriter _writer;
    private readonly NodeIdentity _self;
    private readonly EventRecorder _events;
    private readonly EventTrimmer _trimmer;
    private readonly TimeProvider _time;
    private readonly ILogger<LeaderHousekeeping> _logger;
    private readonly Signal _signal = new(rest: TimeSpan.FromMilliseconds(100));

    public LeaderHousekeeping(
        IQuorum quorum, ClusterTracker tracker, SecretVault vault, StateWriter writer, NodeIdentity self,
        EventRecorder events, EventTrimmer trimmer, TimeProvider time, ILogger<LeaderHousekeeping> logger)
        : base(time, RetryInterval)
    {
        (_quorum, _tracker, _writer, _self, _time, _logger) = (quorum, tracker, writer, self, time, logger);
        (_vault, _events, _trimmer) = (vault, events, trimmer);
        _quorum.Changed += _signal.Set;
        _tracker.FollowWhile(_ => quorum.IsLeader, _signal.Set);
    }

    protected override async Task TurnAsync(CancellationToken ct)
    {
        await KeepAsync(ct);
        if (_quorum.IsLeader)
        {
            await _trimmer.TrimIfDueAsync(ct);
        }

        await _signal.WaitAsync(TurnInterval, _time, ct);
    }

    protected override void Report(Exception failure) => LogUnwritten(_logger, failure.Message);

    private async Task KeepAsync(CancellationToken ct)
    {
        var snapshot = _tracker.Current;
        if (!_quorum.IsLeader || snapshot.Leader is not { } office || office.Node != _self.Node ||
            office.Term != _quorum.Term)
        {
            return;
        }

        var changes = new List<Etcdserverpb.RequestOp>();
        var key = HeartbeatKeyRotation.Next(snapshot, _time.GetUtcNow(), _vault.CreateHeartbeatKey);
        if (key is not null)
        {
            changes.Add(StateWriter.Put(StateKeys.HeartbeatKey, key));
        }

        if (ClusterFormation.Next(snapshot) is { } formation)
        {
            changes.Add(StateWriter.Put(StateKeys.Formation, formation));
        }

        changes.AddRange(snapshot.Attributes
            .Where(attribute => !NodeAttributes.IsCurrent(snapshot, attribute.Key.Node, attribute.Value))
            .Select(attribute => StateWriter.Delete(StateKeys.Attribute(attribute.Key.Node, attribute.Key.Name))));
        changes.AddRange(EarlierFiles.Forget(snapshot));
        changes.AddRange(EarlierDefinitions.Forget(snapshot));
        if (changes.Count == 0)
        {
            return;
        }

        var leader = new LeaderToken(office.Term, snapshot.LeaderRevision);
        if (await _writer.TryAsync([leader.Comparison], changes, ct) is not { } revision)
        {
            return;
        }

        await _tracker.WaitForAsync(revision, ct);
        if (key is null)
        {
            return;
        }

        LogKey(_logger, StepOf(key), key.Current.Id);
        if (snapshot.HeartbeatKey?.Former is not null && key.Former is null)
        {
            _events.Record(MembershipEvents.HeartbeatKeyReplaced(key.Current.Id));
        }
    }

    private static string StepOf(HeartbeatKeyRecord key) =>
        key.Next is { } next ? $"each node learns to open with key {next.Id}"
        : key.Former is { } former ? $"key {former.Id} is accepted as long as a node encrypts with it"
        : "no other key is opened";
}
