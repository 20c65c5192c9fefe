using System.Threading.Channels;
using Microkernel.Notify.Delivery;
using Microkernel.Notify.V1;

namespace Microkernel.Notify.Scripts;

/// <summary>
/// Runs alert agents in the background: each for one event after the other, and without regard to other agents.
/// </summary>
internal sealed class ScriptQueues(Failures failures, TimeProvider time, CancellationToken stop)
{
    /// <summary>Beyond this an agent that hangs loses the oldest.</summary>
    private const int WaitingMax = 2000;

    private readonly Dictionary<string, Channel<(Receiver Receiver, AlertVariables Alert)>> _queues = [];

    /// <summary>Takes this node's events. Calls must not overlap.</summary>
    public void Add(ObserveRequest request)
    {
        var scripts = request.Receivers.Where(receiver => receiver.Spec.Script is not null).ToList();
        foreach (var gone in _queues.Keys.Except(scripts.Select(script => script.Name)).ToList())
        {
            if (_queues.Remove(gone, out var queue))
            {
                queue.Writer.Complete();
            }
        }

        foreach (var alert in request.OwnEvents.Select(happened => AlertVariables.Of(happened, request.NodeIds))
            .OfType<AlertVariables>())
        {
            foreach (var script in scripts.Where(script => script.Spec.Script.Kinds is var kinds
                && (kinds.Count == 0 || kinds.Contains(alert.Kind))))
            {
                QueueOf(script.Name).TryWrite((script, alert));
            }
        }
    }

    private ChannelWriter<(Receiver, AlertVariables)> QueueOf(string alert)
    {
        if (_queues.TryGetValue(alert, out var queue))
        {
            return queue;
        }

        _queues[alert] = queue = Channel.CreateBounded<(Receiver, AlertVariables)>(
            new BoundedChannelOptions(WaitingMax) { FullMode = BoundedChannelFullMode.DropOldest });
        _ = RunAsync(queue);
        return queue;
    }

    private async Task RunAsync(ChannelReader<(Receiver, AlertVariables)> queue)
    {
        await foreach (var (receiver, alert) in queue.ReadAllAsync(stop))
        {
            failures.Note(receiver.Name, await AlertScript.RunAsync(receiver, alert, time, stop));
        }
    }
}
