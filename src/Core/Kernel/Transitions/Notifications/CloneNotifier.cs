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
    private readonly Lock _lock = new();
    private readonly HashSet<string> _busy = [];

    /// <summary>Whether the instances of a resource want to be told of an action.</summary>
    public static bool Concerns(ClusterSnapshot snapshot, PlannedAction action) =>
        action.Kind is ActionKind.Start or ActionKind.Stop or ActionKind.Promote or ActionKind.Demote &&
        snapshot.CloneOf(InstanceNames.ResourceOf(action.Resource)) is { Notify: true };

    /// <summary>Whether a clone's instances are being told something, or act on it.</summary>
    public bool IsBusy(string resource)
    {
        lock (_lock)
        {
            return _busy.Contains(resource);
        }
    }

    /// <summary>Tells the others of the instances that went with a node, once it is surely off. A clone that is being
    /// told of something else learns of it by that.</summary>
    /// <param name="node">The node.</param>
    /// <param name="before">The store before it was fenced.</param>
    /// <param name="leader">This leader's authority.</param>
    /// <param name="ct">Ends with the leadership.</param>
    public Task TellOfLossAsync(string node, ClusterSnapshot before, LeaderToken leader, CancellationToken ct) =>
        tracker.Current.Members.GetValueOrDefault(node)?.State == MemberState.Offline
            ? Task.WhenAll(CloneNotification.Losses(before, node).Where(clone => !IsBusy(clone.Key)).Select(clone =>
                AccompanyAsync(clone.Key, ActionKind.Stop, clone.ToList(), leader, act: null, ct)))
            : Task.CompletedTask;

    /// <summary>Tells, acts, and tells again. The clone is busy from the call on.</summary>
    /// <param name="resource">The cloned resource, not busy.</param>
    /// <param name="kind">What is done.</param>
    /// <param name="planned">All that is planned.</param>
    /// <param name="leader">This leader's authority.</param>
    /// <param name="act">Does it, on all instances concerned, to the end, and never fails; null when it has happened.
    /// The actions carry the lists that it gets.</param>
    /// <param name="ct">Ends with the leadership.</param>
    public async Task AccompanyAsync(
        string resource, ActionKind kind, IReadOnlyList<PlannedAction> planned, LeaderToken leader,
        Func<IReadOnlyDictionary<string, string>, Task>? act, CancellationToken ct)
    {
        lock (_lock)
        {
            _busy.Add(resource);
        }

        try
        {
            var lists = CloneNotification.Of(tracker.Current, resource, planned);
            if (act is not null)
            {
                await TellAsync(resource, "pre", kind, lists, leader, ct);
                await act(lists);
            }
            await TellAsync(resource, "post", kind, lists, leader, ct);
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // This node leads no more.
        }
        finally
        {
            lock (_lock)
            {
                _busy.Remove(resource);
            }
        }
    }

    private async Task TellAsync(
        string resource, string time, ActionKind kind, Dictionary<string, string> lists, LeaderToken leader,
        CancellationToken ct)
    {
        var (snapshot, operation) = (tracker.Current, ActionKey.NameOf(kind));
        var news = new Dictionary<string, string>(lists) { ["notify_type"] = time, ["notify_operation"] = operation };
        await Task.WhenAll(CloneNotification.Audience(snapshot, resource).Select(async at =>
        {
            try
            {
                var request = new ExecuteRequest
                {
                    Resource = at.Resource,
                    Order = Order.Notify,
                    Reason = $"{time} {operation}",
                    Notification = { news },
                };
                var response = await dispatcher.SendAsync(at.Node, request, snapshot, leader, ct);
                if (!response.Succeeded)
                {
                    LogNotTold(logger, at.Resource, at.Node, request.Reason, response.Reason);
                }
            }
            catch (Exception e) when (e is RpcException or KeyNotFoundException && !ct.IsCancellationRequested)
            {
                // What it missed shows in its next monitor; the others must not wait for it.
                LogNotTold(logger, at.Resource, at.Node, time, e.Message);
            }
        }));
    }
}
