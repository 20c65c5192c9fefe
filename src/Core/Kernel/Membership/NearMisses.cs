using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>Records the silences that ended within the grace period.</summary>
internal sealed class NearMisses(PeerTable peers, EventRecorder events, FencingMetrics metrics, TimeProvider time)
    : IReportSource
{
    /// <summary>How long the status shows a near miss, unless a longer one follows.</summary>
    public static readonly TimeSpan ShownFor = TimeSpan.FromHours(1);

    private readonly Dictionary<string, (TimeSpan Silence, ulong CoreEpoch)> _answered = [];
    private readonly Dictionary<string, NearMiss> _longest = [];

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.NearMisses.Add(_longest);

    public void Answered(string node, TimeSpan silence, ulong coreEpoch) => _answered[node] = (silence, coreEpoch);

    /// <summary>Only a heartbeat shows whether the same core is back, or the host has rebooted.</summary>
    public void RecordThoseHeard()
    {
        foreach (var (node, (silence, coreEpoch)) in _answered)
        {
            if (peers.Find(node)?.Change is not { State: PeerState.Heard } peer)
            {
                continue;
            }

            _answered.Remove(node);
            if (peer.CoreEpoch == coreEpoch)
            {
                Record(node, silence);
            }
            else
            {
                events.Record(MembershipEvents.Restarted(node, silence));
            }
        }
    }

    private void Record(string node, TimeSpan silence)
    {
        var now = time.GetUtcNow();
        if (_longest.GetValueOrDefault(node) is not { } before || before.Silence.ToTimeSpan() < silence
            || (now - before.Time.ToDateTimeOffset()).Duration() >= ShownFor)
        {
            _longest[node] = new NearMiss { Time = now.ToTimestamp(), Silence = silence.ToDuration() };
        }

        events.Record(MembershipEvents.NearMiss(node, silence));
        metrics.NearMiss();
        Changed?.Invoke();
    }
}
