using Microkernel.Api.Problems;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.StatusReporting;

/// <summary>The hosts that are on, and have told this node why their cores cannot run.</summary>
internal sealed class StartFailures(KernelContext context, ClusterTracker tracker, TimeProvider time) : IReportSource
{
    private const int ReasonLengthMax = 1000;

    private readonly Dictionary<string, StartFailure> _failures = [];

    public event Action? Changed;

    /// <summary>The problem of such a node; null for any other.</summary>
    public static Problem? Of(NodeStatus node, GetStatusResponse status, ClusterSnapshot snapshot) =>
        snapshot.Reports.GetValueOrDefault(status.Quorate ? status.Leader : status.Node)?.StartFailures
            .GetValueOrDefault(node.Name) is { } failure && failure.CoreEpoch == node.CoreEpoch
            ? Wording.CannotJoin(node.Name, failure.Origin, failure.Reason)
            : null;

    public void AddTo(NodeReport report) => report.StartFailures.Add(_failures);

    /// <summary>Keeps a failure until the host no longer repeats it. Any thread may call it.</summary>
    public void Record(string node, string origin, string reason) => context.Spawn(context.InvokeAsync(async () =>
    {
        var failure = new StartFailure
        {
            Reason = string.Concat(reason.Take(ReasonLengthMax).Select(c => char.IsControl(c) ? ' ' : c)).TrimEnd('.'),
            Origin = origin,
            CoreEpoch = tracker.Current.Reports.GetValueOrDefault(node)?.CoreEpoch ?? 0,
        };
        _failures[node] = failure;
        Changed?.Invoke();
        await Task.Delay(WaitingHosts.Memory, time);
        if (ReferenceEquals(_failures.GetValueOrDefault(node), failure))
        {
            _failures.Remove(node);
            Changed?.Invoke();
        }
    }));
}
