namespace Microkernel.Scheduling.Internal;

/// <summary>How to get there: the steps between a status and a layout, each after those that clear its guard.</summary>
internal sealed class Transition
{
    private readonly Layout _layout;
    private readonly Change[] _changes;
    private readonly Sequencer _sequencer = new();

    public Transition(Layout layout)
    {
        var (status, maker) = (layout.Status, new StepMaker(layout));
        (_layout, _changes) = (layout, [.. status.Instances.Select(instance => new Change(instance, layout))]);
        Cascade.Follow(status, _changes);
        var steps = maker.Make(_changes);
        steps.ForEach(new Guards(layout, _changes, maker.Fencings).Guard);
        new Queues(status, _changes).Form(maker.Fencings);
        var holds = status.Input.Holds.OrderBy(hold => hold.Reason, StringComparer.Ordinal).ToLookup(hold => (hold.Kind, hold.Node, hold.Resource));
        foreach (var step in holds.Count == 0 ? [] : steps.Where(step => !step.IsUnderWay))
            if (holds[(step.Kind, status.Nodes[step.Node].Name, step.Instance?.Name ?? "")].FirstOrDefault() is { } hold)
                step.HeldBy ??= new Reason(Why.Held) { Text = hold.Reason };
        Steps = _sequencer.Order(steps);
    }

    public List<Step> Steps { get; }

    /// <summary>
    /// Notes in the status what the layout took for granted and the way there does not keep: that a resource is not
    /// restarted where it could not begin, or that it migrates live. Returns whether there was any.
    /// </summary>
    public bool Corrects()
    {
        var corrects = _sequencer.CannotMigrate.Count > 0;
        foreach (var instance in _sequencer.CannotMigrate) instance.MayMigrate = false;
        foreach (var change in _changes.Where(change => change.Copies.Count > 0 && !change.IsLive))
        {
            var instance = change.Instance;
            if (instance is { CanMigrate: true, StartWaits: not null } && change.Starts.Any) (instance.MayMigrate, corrects) = (false, true);
            var precarious = instance.Declared.Orders.Exists(order => order is { IsNeed: true, IsSymmetrical: false })
                ? NodeSet.All : _layout.Model.OptionsOf(instance, false).Precarious;
            var (restarted, demoted) = (change.Stops & change.Starts & instance.Steady, change.Demotes & change.Promotes & instance.SteadyPromoted);
            if (instance.Hidden is not null) precarious = NodeSet.All;
            if (!precarious.Meets(restarted | demoted)) continue;
            instance.Restarts = instance.Restarts.With(change.Restarts, restarted);
            instance.Demotions = instance.Demotions.With(change.Demotions, demoted);
            corrects = true;
        }

        return corrects;
    }
}
