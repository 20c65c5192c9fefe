using System.Collections.Concurrent;
using Microkernel.Notify.V1;
using Microsoft.Extensions.Logging;

namespace Microkernel.Notify.Delivery;

/// <summary>Remembers the Alerts whose last delivery from this node failed, for the status.</summary>
internal sealed partial class Failures(ILogger logger)
{
    private readonly ConcurrentDictionary<string, string> _reasons = new();

    public void Note(string alert, DeliveryResult result)
    {
        if (result.IsDelivered)
        {
            _reasons.TryRemove(alert, out _);
            LogDelivered(logger, alert, result.Text);
        }
        // The first reason stays: one that has a time in it would have the store written at each attempt.
        else if (_reasons.TryAdd(alert, result.Text))
        {
            LogFailed(logger, alert, $"{result.Text} {result.Output}".TrimEnd());
        }
    }

    /// <summary>Puts this node's failures into a state, in the place of those that it had there.</summary>
    /// <param name="state">The state.</param>
    /// <param name="node">This node.</param>
    /// <param name="receivers">All Alerts.</param>
    /// <param name="sends">Whether this node sends the cluster's messages. What it failed at before is then no longer
    /// tried.</param>
    public void Show(NotifyState state, string node, IEnumerable<Receiver> receivers, bool sends)
    {
        var tried = receivers.Where(receiver => receiver.Spec.Script is not null ||
            (sends && state.Outbox.Any(letter => letter.Alerts.Contains(receiver.Name))))
                .Select(receiver => receiver.Name);
        foreach (var alert in _reasons.Keys.Except(tried))
        {
            _reasons.TryRemove(alert, out _);
        }

        var all = state.Failures.Where(failure => failure.Node != node)
            .Concat(_reasons.Select(pair => new DeliveryFailure { Alert = pair.Key, Node = node, Reason = pair.Value }))
            .OrderBy(failure => failure.Alert, StringComparer.Ordinal)
            .ThenBy(failure => failure.Node, StringComparer.Ordinal).ToList();
        state.Failures.Clear();
        state.Failures.Add(all);
    }

    [LoggerMessage(2, LogLevel.Information, "Alert {Alert}: {Answer}", EventName = "Delivered")]
    private static partial void LogDelivered(ILogger logger, string alert, string answer);

    [LoggerMessage(3, LogLevel.Warning, "Alert {Alert} is not delivered: {Reason}", EventName = "NotDelivered")]
    private static partial void LogFailed(ILogger logger, string alert, string reason);
}
