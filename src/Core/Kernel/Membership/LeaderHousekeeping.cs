using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Heartbeat;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>
/// While this node leads: advances the rotation of the heartbeat key, records how the cluster formed, clears the
/// attributes that drivers reported of nodes that are off, and deletes the records that nothing needs any more.
/// </summary>
internal sealed partial class LeaderHousekeeping(
    LeaderWriter writer, SecretVault vault, EventRecorder events, TimeProvider time,
    ILogger<LeaderHousekeeping> logger) : Controller(minInterval: TimeSpan.FromMilliseconds(100))
{
    /// <summary>A key grows old without anything else happening.</summary>
    private static readonly TimeSpan TurnInterval = TimeSpan.FromSeconds(30);

    public override void Watch(Triggers on) => on.Store();

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        await UpdateRecordsAsync(snapshot, ct);
        return TurnInterval;
    }

    private async Task UpdateRecordsAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var changes = new Transaction();
        var key = HeartbeatKeyRotation.Next(snapshot, time.GetUtcNow(), vault.CreateHeartbeatKey);
        if (key is not null)
        {
            changes.Add(Tables.HeartbeatKey.Put(key));
        }

        if (ClusterFormation.Next(snapshot) is { } formation)
        {
            changes.Add(Tables.Formation.Put(formation));
        }

        changes.Add(snapshot.Attributes
            .Where(attribute => !NodeAttributes.IsCurrent(snapshot, attribute.Key.Node, attribute.Value))
            .Select(attribute => Tables.Attributes.Delete(attribute.Key)));
        foreach (var lapsed in LapsedClaims.OnWitnesses(snapshot).Take(Transaction.BatchMax))
        {
            var stored = lapsed with { Resource = snapshot.Renamed.InstanceNameOf(lapsed.Resource) };
            changes.If(Tables.Resources.NotAfter(stored, snapshot.Revision)).Delete(Tables.Resources, stored);
        }

        changes.Add(EarlierFiles.Forget(snapshot));
        changes.Add(EarlierDefinitions.Forget(snapshot));
        if (changes.Writes.Count == 0 || await writer.CommitAndWaitAsync(changes, ct) is null || key is null)
        {
            return;
        }

        LogKey(logger, StepOf(key), key.Current.Id);
        if (snapshot.HeartbeatKey?.Former is not null && key.Former is null)
        {
            events.Record(MembershipEvents.HeartbeatKeyReplaced(key.Current.Id));
        }
    }

    private static string StepOf(HeartbeatKeyRecord key) =>
        key.Next is { } next ? $"each node learns to open with key {next.Id}"
        : key.Former is { } former ? $"key {former.Id} is accepted as long as a node encrypts with it"
        : "no other key is opened";

    [LoggerMessage(1621, LogLevel.Information, "Heartbeats are encrypted with key {Key}; {Step}",
        EventName = "HeartbeatKeyStep")]
    private static partial void LogKey(ILogger logger, string step, uint key);
}
