using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Core.Histories;

/// <summary>Keeps asking the members that are missing whether they were restored, and ends the core if so.</summary>
internal sealed class SupersessionMonitor(
    SupersessionCheck check, MemberDirectory members, IQuorum quorum, UnfinishedRestore restore,
    KernelContext context) : Controller(minInterval: Interval)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _wasMissing;

    /// <summary>Fails with a <see cref="HistoryEndedException"/>.</summary>
    public Task Completion => _ended.Task;

    public override void Watch(Triggers on) => on.Quorum().Change(now => now.Members);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var missing = members.All.Where(member => IsMissing(snapshot, member.Name)).ToList();
        // An election is over before the second pass, and is not slowed down by handshakes.
        var asked = _wasMissing ? missing : [];
        _wasMissing = missing.Count > 0;
        try
        {
            restore.RestoredPeer = await context.OffloadAsync(() => check(asked, quorum.Term, isActing: true, ct));
        }
        catch (HistoryEndedException e)
        {
            _ended.TrySetException(e);
        }

        return _wasMissing ? Interval : null;
    }

    private bool IsMissing(ClusterSnapshot snapshot, string node) => quorum.HasQuorum
        ? snapshot.Members.GetValueOrDefault(node)?.State != MemberState.Online
        : quorum.Votes(node);
}
