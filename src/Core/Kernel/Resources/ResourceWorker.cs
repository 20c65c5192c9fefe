using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Scheduling;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// The only writer of one instance's record on this node. Each public method is a message. The worker handles one at a
/// time, in the order of arrival, so the record cannot change while an agent runs (ADR 0047).
/// </summary>
/// <param name="instance">The name that its agent and the store know. A rename does not change it.</param>
/// <param name="stopping">Ends its monitors. An action that has begun is always carried to its end.</param>
internal sealed partial class ResourceWorker(
    string instance, ResourceRunner runner, LocalResources local, LocalFiles files, HostClaims claims,
    ClusterTracker tracker, EventRecorder events, NodeIdentity self, KernelContext context, TimeProvider time,
    ILogger<ResourceWorker> logger, CancellationToken stopping)
{
    private readonly FifoLock _mailbox = new();
    private bool _isHandling;

    /// <summary>The name that the instance is declared with now.</summary>
    public string Name => tracker.Current.Renamed.NameOf(instance);

    /// <summary>The record if this core has written it. What an earlier core wrote is probed first.</summary>
    private ResourceRecord? Own => local.OwnRecordOf(instance);

    /// <summary>The record, without what has ended with an earlier boot.</summary>
    private ResourceRecord Record =>
        ResourceOutcome.Inherited(local.RecordOf(instance), self, tracker.Current.DeclarationOf(Name) is not null)
        ?? new ResourceRecord();

    private List<string> AddedFiles =>
        Own is { State: RecordedState.Started } running ? [.. files.AddedSince(instance, running)] : [];

    /// <summary>
    /// Clears the failures so far, and waits until the store has the record. If an operation that is under way fails,
    /// that failure stays.
    /// </summary>
    /// <param name="isStopped">An operator has confirmed that what has failed is stopped.</param>
    public async Task CleanUpAsync(bool isStopped = false)
    {
        var asked = local.RecordOf(instance);
        await HandleAsync(() =>
        {
            if (local.RecordOf(instance) is not { } record || !ResourceOutcome.NeedsCleanup(record))
            {
                return;
            }

            if (record.LastFailure is not null && !record.LastFailure.Equals(asked?.LastFailure))
            {
                Write(FailureCounts.OnlyLast(record));
            }
            else if (isStopped
                && (record.NeedsStop || record.State is RecordedState.Failed or RecordedState.StopFailed))
            {
                var now = ActionContext.Of(tracker.Current, tracker.Current, instance, self, time);
                Write(ResourceOutcome.ConfirmedStopped(record, now), ClaimEvent.Confirmed);
            }
            else
            {
                Write(ResourceOutcome.WithFailuresCleared(record));
            }
        });
        await local.FlushAsync(instance, stopping);
    }

    /// <summary>
    /// Claims a stopped instance for a test of its agent, or releases it with null, and waits until the store has that.
    /// </summary>
    public async Task MarkTestedAsync(ResourceDefinition? definition)
    {
        await HandleAsync(() =>
        {
            var next = Unanswered();
            if (definition is not null && next is { Kept: KeptClaim.Unspecified, State: RecordedState.Stopped })
            {
                definition.WriteTo(next);
                Write(new(next) { Kept = KeptClaim.Tested, BootId = self.BootId });
            }
            else if (definition is null && next.Kept == KeptClaim.Tested)
            {
                Write(new(ResourceOutcome.NotKnown(next)) { Kept = KeptClaim.Unspecified });
            }
        });
        await local.FlushAsync(instance, stopping);
    }

    /// <summary>The same for the promoted role of an instance that runs outside of management.</summary>
    public async Task MarkRoleTestedAsync(bool isClaimed)
    {
        await HandleAsync(() =>
        {
            var next = Unanswered();
            if (isClaimed && next.Kept != KeptClaim.Tested && !Claims.IncludesRole(next))
            {
                Write(new(next) { Kept = KeptClaim.Promoted });
            }
            else if (!isClaimed && Claims.IncludesRole(next))
            {
                var demoted = InstanceState.Of(next).Invalidate() with { Role = InstanceRole.Unpromoted };
                Write(new(demoted.AppliedTo(next)) { Kept = KeptClaim.Unspecified });
            }
        });
        await local.FlushAsync(instance, stopping);
    }

    /// <summary>The drivers or Files have changed. If the resource could not run here, it is probed again.</summary>
    /// <param name="evenIfFit">The last probe may have missed a running copy, or its driver is gone.</param>
    public void Reprobe(bool evenIfFit = false) => context.Spawn(HandleAsync(() =>
    {
        if (Own is { } unfit && ResourceOutcome.WhyUnfit(unfit) is not null)
        {
            Write(ResourceOutcome.WithFailuresCleared(unfit));
        }
        else if (evenIfFit && Own is { } record && InstanceState.Of(record).Phase == InstancePhase.Stopped)
        {
            Write(ResourceOutcome.NotKnown(record));
        }
    }));

    /// <summary>Records a claim of this host that the store may have lost, and waits until the store has it.</summary>
    public async Task ReclaimAsync(ResourceRecord claim)
    {
        await HandleAsync(() =>
        {
            if (Record.Agent.Length == 0 || !Claims.IsSameDefinition(Record, claim) || claim.NeedsStop)
            {
                var isDeclared = tracker.Current.DeclarationOf(Name) is not null;
                Write(ResourceOutcome.Reclaimed(claim, isDeclared), ClaimEvent.Reclaimed);
            }
        });
        await local.FlushAsync(instance, stopping);
    }

    /// <summary>The configuration has changed, and with it perhaps the monitors, the Files or the data key.</summary>
    public void Reconfigure()
    {
        ScheduleMonitors();
        ScheduleRetries();
        if (claims.HasOldKey(instance) || AddedFiles.Count > 0)
        {
            context.Spawn(HandleAsync(() => { }));
        }
    }

    private Task<bool> HandleAsync(Action message) => HandleAsync(() =>
    {
        message();
        return Task.FromResult(true);
    });

    private async Task<T> HandleAsync<T>(Func<Task<T>> message, CancellationToken ct = default)
    {
        Invariant.Holds(context.IsCurrent, "a worker gets its messages on the kernel's context");
        using var turn = await _mailbox.EnterAsync(ct);
        _isHandling = true;
        try
        {
            var answer = await message();
            // The first contents of a File stand for the file that the copy was started with.
            if (AddedFiles is { Count: > 0 } added)
            {
                Write(new ResourceRecord(Own) { Files = { added } });
            }

            NoteFileVersions();

            return answer;
        }
        catch (Exception) when (Own is { Pending: not PendingOrder.Unspecified })
        {
            // Nobody saw the end of the action, and the leader would wait for it for ever.
            Write(ResourceOutcome.NotKnown(Record));
            throw;
        }
        finally
        {
            _isHandling = false;
            await SaveClaimAsync(tracker.Current);
        }
    }

    private void Write(ResourceRecord record, ClaimEvent cause = ClaimEvent.Other, bool flush = true)
    {
        Invariant.Holds(_isHandling, "a record changes only while its worker handles a message");
        ClaimRules.AssertChange(Record, cause, record, self.BootId);
        record.NeedsStop = cause != ClaimEvent.Stopped
            && ClaimRules.StillNeedsStop(cause == ClaimEvent.Reclaimed ? record : Record, record, self.BootId);
        local.Set(instance, record, flush);
        ScheduleMonitors();
        ScheduleRetries();
    }

    /// <summary>Until this core has reported, the host's claim may be newer than a restored record.</summary>
    private Task SaveClaimAsync(ClusterSnapshot snapshot) => Own is { } record && snapshot.HasReportOf(self)
        ? claims.SaveAsync(snapshot, instance, record)
        : Task.CompletedTask;
}
