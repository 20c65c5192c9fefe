using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;

namespace Microkernel.Kernel.Transitions.Notifications;

/// <summary>
/// Sends notifications to the instances of clones that ask for them, before and after each action on the others. Until
/// all have answered nothing else happens to that clone, so that the next plan sees their effects, such as promotion
/// scores.
/// </summary>
internal sealed partial class CloneNotifier(
    ActionDispatcher dispatcher, ClusterTracker tracker, ILogger<CloneNotifier> logger)
{
    private readonly HashSet<string> _busy = [];

    /// <summary>Whether the instances of a resource want to be notified of an action.</summary>
    public static bool Concerns(ClusterSnapshot snapshot, PlannedAction action) =>
        action.Kind is ActionKind.Start or ActionKind.Stop or ActionKind.Promote or ActionKind.Demote &&
        snapshot.CloneOf(InstanceNames.ResourceOf(action.Resource)) is { Notify: true };

    /// <summary>Whether a clone's instances are being notified of something, or act on it.</summary>
    public bool IsBusy(string resource) => _busy.Contains(resource);

    /// <summary>Notifies the others of the instances that went with a node, once it is surely off. A clone that is
    /// being notified of something else learns of it by that.</summary>
    /// <param name="node">The node.</param>
    /// <param name="before">The store before it was fenced.</param>
    /// <param name="ct">Ends with the leadership.</param>
    public Task NotifyOfLossAsync(string node, ClusterSnapshot before, CancellationToken ct) =>
        tracker.Current.Members.GetValueOrDefault(node)?.State == MemberState.Offline
            ? Task.WhenAll(CloneNotification.Losses(before, node).Where(clone => !IsBusy(clone.Key)).Select(clone =>
                AccompanyAsync(clone.Key, ActionKind.Stop, clone.ToList(), act: null, ct)))
            : Task.CompletedTask;

    /// <summary>Notifies, acts, and notifies again. The clone is busy from the call on.</summary>
    /// <param name="resource">The cloned resource, not busy.</param>
    /// <param name="kind">What is done.</param>
    /// <param name="planned">All that is planned.</param>
    /// <param name="act">Does it, on all instances concerned, to the end, and never fails; null when it has happened.
    /// The actions carry the lists that it gets.</param>
    /// <param name="ct">Ends with the leadership.</param>
    public async Task AccompanyAsync(
        string resource, ActionKind kind, IReadOnlyList<PlannedAction> planned,
        Func<IReadOnlyDictionary<string, string>, Task>? act, CancellationToken ct)
    {
        _busy.Add(resource);

        try
        {
            var lists = CloneNotification.Of(tracker.Current, resource, planned);
            if (act is not null)
            {
                await NotifyAsync(resource, "pre", kind, lists, ct);
                await act(lists);
            }
            await NotifyAsync(resource, "post", kind, lists, ct);
        }
        finally
        {
            _busy.Remove(resource);
        }
    }

    private async Task NotifyAsync(
        string resource, string time, ActionKind kind, Dictionary<string, string> lists, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var operation = ActionKey.NameOf(kind);
        var variables =
            new Dictionary<string, string>(lists) { ["notify_type"] = time, ["notify_operation"] = operation };
        await Task.WhenAll(CloneNotification.Audience(snapshot, resource).Select(async at =>
        {
            try
            {
                var request = new ExecuteRequest
                {
                    Resource = at.Resource,
                    Order = Order.Notify,
                    Reason = $"{time} {operation}",
                    Notification = { variables },
                };
                var response = await dispatcher.SendAsync(at.Node, request, snapshot, ct);
                if (!response.Succeeded)
                {
                    LogNotNotified(logger, at.Resource, at.Node, request.Reason, response.Reason);
                }
            }
            catch (Exception e) when (e is RpcException or KeyNotFoundException && !ct.IsCancellationRequested)
            {
                // What it missed shows in its next monitor; the others must not wait for it.
                LogNotNotified(logger, at.Resource, at.Node, time, e.Message);
            }
        }));
    }

    [LoggerMessage(1720, LogLevel.Warning, "{Resource} on {Node} was not notified of a {Operation}: {Reason}",
        EventName = "NotNotified")]
    private static partial void LogNotNotified(
        ILogger logger, string resource, string node, string operation, string reason);
}
