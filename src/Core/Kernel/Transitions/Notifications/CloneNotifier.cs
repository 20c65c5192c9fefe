using Grpc.Core;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Model;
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
    /// <summary>For each clone, the first revision of the store that shows the effects of its last step.</summary>
    private readonly Dictionary<string, long> _busyUntil = [];

    private readonly Dictionary<string, CloneChange> _changes = [];
    private ClusterSnapshot _previous = tracker.Current;

    /// <summary>Whether the instances of a resource want to be notified of an action.</summary>
    public static bool Concerns(ClusterSnapshot snapshot, PlannedAction action) =>
        CloneChange.Phases.Contains(action.Kind)
        && snapshot.CloneOf(InstanceNames.ResourceOf(action.Resource)) is { Notify: true };

    /// <summary>Takes in a plan, and returns the changes of the clones that are ready for their next step.</summary>
    public List<CloneChange> Follow(Plan plan, ClusterSnapshot snapshot)
    {
        var planned = plan.Actions.Where(action => Concerns(snapshot, action))
            .ToLookup(action => InstanceNames.ResourceOf(action.Resource), ActionKey.Of);
        var clones = snapshot.Planned.Where(found => found.Resource is not null).Select(found => found.Name())
            .Where(name => snapshot.CloneOf(name) is { Notify: true }).ToList();
        foreach (var gone in _changes.Keys.Except(clones).Where(IsReady).ToList())
        {
            _changes.Remove(gone);
            _busyUntil.Remove(gone);
        }

        var ready = clones.FindAll(IsReady);
        foreach (var clone in ready)
        {
            var change = _changes.GetValueOrDefault(clone) ?? new CloneChange(clone, _previous, [], []);
            _changes[clone] = change.Replanned(snapshot, [.. planned[clone]]);
        }

        _previous = snapshot;
        return ready.ConvertAll(clone => _changes[clone]);

        bool IsReady(string clone) => snapshot.Revision >= _busyUntil.GetValueOrDefault(clone);
    }

    /// <summary>For each kind of step: notifies, acts, and notifies again. The clone is busy meanwhile.</summary>
    /// <param name="change">The change, as <see cref="Follow"/> has just returned it.</param>
    /// <param name="steps">Those of its steps that are taken now.</param>
    /// <param name="act">Takes the steps to their end, with the lists that it gets, and never fails.</param>
    /// <param name="ct">Ends with the leadership.</param>
    public async Task AccompanyAsync(
        CloneChange change, IReadOnlyList<ActionKey> steps, Func<IReadOnlyDictionary<string, string>, Task> act,
        CancellationToken ct)
    {
        var resource = change.Resource;
        var lists = change.Lists();
        _busyUntil[resource] = long.MaxValue;
        try
        {
            foreach (var kind in CloneChange.Phases.Intersect(steps.Select(step => step.Kind)))
            {
                await NotifyAsync(resource, "pre", kind, lists, ct);
                await act(lists);
                _changes[resource] = change.After(steps, tracker.Current);
                // The others hear of a stop that has failed when its node is fenced.
                if (kind != ActionKind.Stop || steps.Intersect(_changes[resource].Done).Any())
                {
                    await NotifyAsync(resource, "post", kind, lists, ct);
                }
            }
        }
        finally
        {
            _busyUntil[resource] = tracker.Current.Revision;
        }
    }

    private async Task NotifyAsync(
        string resource, string time, ActionKind kind, Dictionary<string, string> lists, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        // Like a monitor, a notification may change a service that an operator or Pacemaker is in charge of.
        if (snapshot.DeclarationOf(resource) is { } declared && snapshot.IsInMaintenance(declared))
        {
            return;
        }

        var operation = ActionKey.NameOf(kind);
        var variables =
            new Dictionary<string, string>(lists) { ["notify_type"] = time, ["notify_operation"] = operation };
        var audience = CloneInstanceLists.Roles(snapshot, resource)
            .Where(pair => pair.Value != CloneRole.Inactive).Select(pair => pair.Key)
            .Where(at => snapshot.Members[at.Node].State == MemberState.Online);
        await Task.WhenAll(audience.Select(async at =>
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
