using Google.Protobuf.WellKnownTypes;
using Microkernel.Kernel.Events;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.Membership;

/// <summary>Records the silences that ended within the grace period.</summary>
internal sealed class NearMisses(EventRecorder events, FencingMetrics metrics, TimeProvider time) : IReportSource
{
    private readonly Dictionary<string, NearMiss> _last = [];

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.NearMisses.Add(_last);

    public void Add(string node, TimeSpan silence)
    {
        _last[node] = new NearMiss { Time = time.GetUtcNow().ToTimestamp(), Silence = silence.ToDuration() };
        events.Record(MembershipEvents.NearMiss(node, silence));
        metrics.NearMiss();
        Changed?.Invoke();
    }
}
