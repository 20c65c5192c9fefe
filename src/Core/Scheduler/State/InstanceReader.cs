using Microkernel.Model;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Reporting;
using Microkernel.Scheduling.Rules;
using Microkernel.V1;

namespace Microkernel.Scheduling.State;

/// <summary>Derives the state of an instance from what the nodes reported.</summary>
internal sealed class InstanceReader(ClusterState state)
{
    private readonly NodeSet _members = state.Where(node => !node.Seen.Witness);
    private readonly NodeSet _reserving = state.Where(node => node.Seen.Reserved.Count > 0);
    private readonly NodeSet _unmet =
        state.Where(node => node.Seen.Condition == NodeCondition.Unknown) & state.Unreachable;

    private EffectiveCluster Cluster => state.Input.Configuration.Cluster;

    public static bool IsActive(ResourceObservation seen) =>
        seen.State is not (ObservedState.Stopped or ObservedState.Unknown)
        || seen.Pending is not (null or ActionKind.Probe);

    public static bool IsChanged(Instance instance, ResourceObservation seen) =>
        seen.Digest.Length > 0 && !instance.Resource.IsOrphan && seen.Digest != instance.Declared.Digest;

    public void Read(Instance instance)
    {
        var declared = instance.Declared;
        instance.MayMigrate = declared.Spec.AllowMigrate && declared.Clone is null;
        instance.StopReason = instance.Resource.IsOrphan ? new Reason(ReasonKind.Orphan)
            : state.Cluster.StopAllResources ? new Reason(ReasonKind.AllStopped)
            : declared.Disabled ?? AgainstQuorum(declared);
        foreach (var node in instance.RecordedOn)
        {
            if (state.Reachable.Has(node))
            {
                ReadCopy(instance, state.Nodes[node]);
            }
            else if ((state.Fenced | state.Unreachable).Has(node))
            {
                ReadLostCopy(instance, state.Nodes[node]);
            }
        }

        instance.OnFencedNodes = instance.Active & state.Fenced;
        if (!instance.Resource.IsAnonymous)
        {
            ReadMigration(instance);
            if (instance.Active.Count > 1 && !instance.Resource.IsOrphan)
            {
                ReadSurplus(instance);
            }

            // A surplus copy stays sticky while it stops, so that the next plan agrees with the one that stopped it.
            if (instance.HealthyOn.Any)
            {
                instance.StickyOn = instance.HealthyOn | Stopping(instance);
            }
        }

        ReadUnknown(instance);
        ReadReservations(instance);
        Failures.KeepUnmigrated(state, instance);
        ReadFrozen(instance);
        if (state.Cluster.ShutdownLock && declared.Clone is null)
        {
            ReadLock(instance);
        }

        if (state.Capacities.Length > 0)
        {
            ReadNeeds(instance);
        }
    }

    /// <summary>Records where it cannot start. All instances must have been pinned before.</summary>
    public void ReadStartBans(Instance instance)
    {
        var declared = instance.Declared;
        if (state.Input.Forming)
        {
            BanStart(NodeSet.All, new Reason(ReasonKind.Forming));
        }

        // An anonymous clone may start although a lost node may still run it, if that cannot exceed its maximum.
        var isSpread = instance.Resource.IsAnonymous && instance.Resource.Max >= _members.Count;
        if (!isSpread || instance.MayRunUnseen?.Kind != ReasonKind.MayRunOnLost)
        {
            instance.StartWaits = instance.MayRunUnseen;
        }

        foreach (var ordering in declared.Orderings)
        {
            if (ordering is { IsNeed: true, ThenIsRole: false, Firsts: [var first] })
            {
                BanStartWithout(first, ordering.IsLocal, ordering.IsLocal, ordering.Source);
            }
        }

        foreach (var colocation in declared.Colocations)
        {
            if (colocation is { IsTogether: true, FollowerRole: Role.Started })
            {
                var isLocal = colocation.Leader.Clone is not null;
                BanStartWithout(colocation.Leader, isLocal, isBeside: true, colocation.Source);
            }
        }

        for (var i = 0; instance.Needs is { } needs && i < needs.Length; i++)
        {
            var capacity = state.Capacities[i];
            if (needs[i] > 0)
            {
                var lacking = state.Where(node => !node.Seen.Capacity.ContainsKey(capacity));
                BanStart(lacking, new Reason(ReasonKind.NoCapacity) { Text = capacity });
            }
        }

        // A changed definition causes no restart where the resource could not start again.
        if (instance.Outdated.Any && instance.StartWaits is null
            && !declared.Orderings.Any(ordering => ordering is { IsNeed: true, Firsts: [{ Disabled: not null }] }))
        {
            instance.Restarts = instance.Restarts.With(
                instance.Outdated - instance.StartBans.Nodes, new Reason(ReasonKind.DefinitionChanged));
        }

        void BanStart(NodeSet nodes, Reason reason) => instance.StartBans = instance.StartBans.With(nodes, reason);

        void BanStartWithout(DeclaredResource needed, bool isLocal, bool isBeside, string source)
        {
            foreach (var other in state.TiedTo(instance, needed))
            {
                var broken = other.Pinned - other.HealthyOn;
                var isAllBroken = !isLocal && needed.Clone is null && !other.Pinned.Meets(other.HealthyOn);
                if (broken.Any && (isBeside || isAllBroken))
                {
                    var reason = new Reason(ReasonKind.NeedsBroken, other.Name, Constraint: source);
                    BanStart(isAllBroken ? NodeSet.All : broken, reason);
                }
            }
        }
    }

    private Reason? AgainstQuorum(DeclaredResource declared) =>
        state.MayAct || declared.Spec.Requires == Requires.Nothing || Cluster.NoQuorumPolicy == NoQuorumPolicy.Freeze
            || (Cluster.NoQuorumPolicy == NoQuorumPolicy.Demote && declared.IsPromotable)
            ? null : new Reason(ReasonKind.NoQuorumPolicy) { Text = "stop" };

    private void ReadCopy(Instance instance, Node node)
    {
        var seen = instance.On(node.Index);
        var here = NodeSet.Of(node.Index);
        Failures.RecordBans(state, instance, node);
        if (seen.MustRestart)
        {
            instance.StickyOn |= here;
        }

        var response = Failures.Response(state, instance, seen);
        if (response is not (OnFail.Unspecified or OnFail.Ignore)
            || seen is { State: ObservedState.Stopped, FailureCount: > 0 })
        {
            instance.FailedOn |= here;
        }

        if (!IsActive(seen))
        {
            return;
        }

        instance.Active |= here;
        if (MayBePromoted(seen))
        {
            instance.Promoted |= here;
        }

        if (!seen.Doubtful)
        {
            instance.StickyOn |= here;
        }

        if (seen.Pending == ActionKind.Demote)
        {
            instance.Demotions = instance.Demotions.With(here, new Reason(ReasonKind.AlreadyUnderWay));
        }

        if (seen.Pending == ActionKind.Stop)
        {
            instance.Restarts = instance.Restarts.With(here, new Reason(ReasonKind.AlreadyUnderWay));
            return;
        }

        if (response is OnFail.Unspecified or OnFail.Ignore or OnFail.Demote)
        {
            instance.HealthyOn |= here;
            if (seen is { MustRestart: true, State: ObservedState.Started or ObservedState.Promoted })
            {
                instance.Restarts = instance.Restarts.With(here, new Reason(ReasonKind.RestartedByOperator));
            }

            if (response == OnFail.Demote)
            {
                instance.Demotions = instance.Demotions.With(here, Failed(ReasonKind.Failed));
            }

            if (!IsChanged(instance, seen) || seen.Pending == ActionKind.Reload)
            {
                return;
            }

            if (seen.Reloadable)
            {
                instance.Reloads |= here;
            }
            else
            {
                instance.Outdated |= here;
            }
        }
        else if (response is OnFail.Block or OnFail.Fence && node.Seen.Condition == NodeCondition.Online)
        {
            var blocked = Failed(ReasonKind.FailureBlocks) with
            {
                Cause = response == OnFail.Fence ? Failures.WhyBlocked(state, instance, node) : null,
            };
            instance.Frozen = instance.Frozen.With(here, blocked);
            state.Notices.Add(Notices.ResourceBlocked("failed-and-blocked", instance, node, blocked));
        }
        else
        {
            instance.Restarts = instance.Restarts.With(
                here, seen.Doubtful ? new Reason(ReasonKind.Doubtful) : Failed(ReasonKind.Failed));
        }

        Reason Failed(ReasonKind reasonKind) =>
            new(reasonKind, Node: node.Name) { Text = ReasonText.Of(Failures.OperationOf(seen)) };
    }

    private void ReadLostCopy(Instance instance, Node node)
    {
        var seen = instance.On(node.Index);
        var here = NodeSet.Of(node.Index);
        if (!IsActive(seen) || !instance.Declared.NeedsFencing)
        {
            return;
        }

        instance.Active |= here;
        if (MayBePromoted(seen))
        {
            instance.Promoted |= here;
        }

        if (node.Fencing is not null)
        {
            return;
        }

        instance.Frozen = instance.Frozen.With(here, MayRunOn(node.Index));
        state.Notices.Add(Notices.ResourceBlocked("may-run-on-lost-node", instance, node, MayRunOn(node.Index)));
    }

    private static bool MayBePromoted(ResourceObservation seen) =>
        seen.State == ObservedState.Promoted || seen.MayBePromoted
        || seen.Pending is ActionKind.Promote or ActionKind.Demote;

    /// <summary>Returns where a copy that has neither failed nor migrated is being stopped.</summary>
    private static NodeSet Stopping(Instance instance)
    {
        var nodes = NodeSet.None;
        foreach (var node in instance.Pending(ActionKind.Stop) & instance.StickyOn)
        {
            if (instance.On(node)
                is { State: ObservedState.Started or ObservedState.Promoted, MigratedTo: null, MigratingTo: null })
            {
                nodes |= NodeSet.Of(node);
            }
        }

        return nodes;
    }

    private Reason MayRunOn(int node) =>
        state.Nodes[node].Because(_unmet.Has(node) ? ReasonKind.MayRunOnUnmet : ReasonKind.MayRunOnLost);

    /// <summary>
    /// After migrate_to, a migration continues if both ends are healthy. Otherwise all copies are stopped.
    /// </summary>
    private void ReadMigration(Instance instance)
    {
        foreach (var source in instance.Active & instance.RecordedOn & state.Reachable)
        {
            var seen = instance.On(source);
            if (seen.Pending == ActionKind.MigrateTo)
            {
                instance.Destination = state.NodeNamed(seen.MigratingTo)?.Index ?? -1;
            }

            if (seen.MigratedTo is null || seen.Pending == ActionKind.MigrateTo)
            {
                continue;
            }

            var target = NodeSet.Of(state.NodeNamed(seen.MigratedTo)?.Index ?? -1) - NodeSet.Of(source);
            var continues = instance.MayMigrate && instance.HealthyOn.Has(source)
                && target.Meets((state.Reachable & instance.Known) - instance.Active);
            if (!continues && !instance.HealthyOn.Meets(target))
            {
                instance.Restarts = instance.Restarts.With(
                    instance.Active & state.Reachable, new Reason(ReasonKind.MigrationInterrupted));
                return;
            }

            if (continues || instance.Pending(ActionKind.MigrateFrom).Meets(target))
            {
                instance.Destination = target.First;
            }

            instance.MigratedFrom = source;
            instance.Active |= target;
            instance.HealthyOn = (instance.HealthyOn | target) - NodeSet.Of(source);
            instance.Outdated -= NodeSet.Of(source);
            instance.Restarts = instance.Restarts.With(source, new Reason(ReasonKind.Migrated, Node: seen.MigratedTo));
            return;
        }
    }

    private void ReadSurplus(Instance instance)
    {
        var copies = instance.HealthyOn | state.Where(node => (instance.StickyOn - instance.HealthyOn).Has(node.Index)
            && node.Index != instance.MigratedFrom
            && instance.On(node.Index) is { State: ObservedState.Failed, Pending: null });
        // Stops are dispatched one by one, and the first stop must not make the remaining copy look legitimate.
        copies |= Stopping(instance);
        if (copies.Count < 2)
        {
            return;
        }

        var twice = new Reason(ReasonKind.ActiveTwice) { Text = state.NamesOf(copies) };
        switch (instance.Declared.Spec.MultipleActive)
        {
            case MultipleActive.Block:
                instance.Frozen = instance.Frozen.With(copies, twice);
                state.Notices.Add(Notices.ResourceBlocked("active-twice", instance, null, twice));
                break;
            case MultipleActive.StopOnly:
                instance.StopReason ??= twice;
                break;
            case not MultipleActive.StopUnexpected:
                instance.Restarts = instance.Restarts.With(copies, twice);
                break;
        }
    }

    /// <summary>Records where its state is unknown: on nodes that can be probed, and on unreachable ones.</summary>
    private void ReadUnknown(Instance instance)
    {
        var discovered = instance.Resource.IsOrphan
            ? instance.Claimed
            : instance.Claimed | (_members & Locations.Discovered(state, instance.Declared));
        instance.Unknown = discovered - instance.Known - instance.Active;
        instance.Unprobed = instance.Unknown & state.Reachable;
        if (state.Unreachable.IsEmpty || instance.Resource.IsOrphan || !instance.Declared.NeedsFencing)
        {
            return;
        }

        var unmet = Cluster.FencingEnabled && (!state.Cluster.HasStartupFencing || state.Cluster.StartupFencing)
            ? _unmet & discovered : NodeSet.None;
        var hidden = state.Unreachable & (instance.Active | instance.Claimed | (discovered - _unmet - instance.Known));
        if ((unmet.Any ? unmet : hidden) is { Any: true } nodes)
        {
            instance.MayRunUnseen = MayRunOn(nodes.First);
        }
    }

    private void ReadReservations(Instance instance)
    {
        foreach (var index in _reserving)
        {
            var node = state.Nodes[index];
            if (!node.Seen.Reserved.TryGetValue(instance.Name, out var isPromoted))
            {
                continue;
            }

            var reason = node.Because(ReasonKind.Reserved);
            if (isPromoted)
            {
                instance.RoleBans = instance.RoleBans.With(NodeSet.All - instance.Promoted, reason);
            }

            if (!instance.Resource.IsAnonymous || instance.Resource.Max == 1)
            {
                instance.StartBans = instance.StartBans.With(NodeSet.All, reason);
            }
        }
    }

    private void ReadFrozen(Instance instance)
    {
        if (!instance.Declared.Managed)
        {
            instance.Frozen = instance.Frozen.With(NodeSet.All, new Reason(
                state.Cluster.Maintenance ? ReasonKind.ClusterInMaintenance : ReasonKind.Unmanaged));
        }

        foreach (var node in (instance.Active & state.Reachable) - state.Controllable)
        {
            instance.Frozen = instance.Frozen.With(
                node,
                state.Nodes[node].Because(
                    state.Nodes[node].Seen.Maintenance ? ReasonKind.NodeInMaintenance : ReasonKind.NodeJoining));
        }

        var lasting = instance.Active - PinnedDependencies.Ending(state, instance, ActionKind.Stop);
        var stuck = instance.Frozen.Nodes & lasting;
        // A healthy copy is not stopped to make up for a surplus copy that cannot be stopped.
        if (stuck.Any && (!instance.Resource.IsAnonymous || lasting.Count > instance.Resource.Max))
        {
            instance.Frozen = instance.Frozen.With(NodeSet.All, instance.Frozen.At(state.Nodes[stuck.First])!);
        }
    }

    private void ReadLock(Instance instance)
    {
        var limit = state.Cluster.ShutdownLockLimit.ToTimeSpanOrNull() ?? TimeSpan.Zero;
        foreach (var node in instance.RecordedOn.Each().Select(index => state.Nodes[index]))
        {
            // The lock ends when the node is back and cannot run the resource.
            var isAway = node.Seen.Leaving || node.Seen.Condition != NodeCondition.Online;
            var waits = instance.Active.Any ? node.Seen.Leaving && instance.HealthyOn == NodeSet.Of(node.Index)
                : instance.On(node.Index).LeftAt is { } left
                    && (isAway || (state.Usable - instance.Bans.Nodes).Has(node.Index))
                    && (limit == TimeSpan.Zero || state.IsAhead(left + limit));
            if (!waits)
            {
                continue;
            }

            instance.Bans = instance.Bans.With(NodeSet.All - NodeSet.Of(node.Index), node.Because(ReasonKind.Locked));
            return;
        }
    }

    /// <summary>Declared utilization overrides reported utilization. Reports of active copies are preferred.</summary>
    private void ReadNeeds(Instance instance)
    {
        var reported = (instance.RecordedOn & instance.Active).Each().Concat(instance.RecordedOn.Each())
            .Select(node => instance.On(node).Utilization)
            .FirstOrDefault(one => one?.Digest == instance.Declared.Digest);
        var declared = instance.Declared.Spec.Utilization;
        var needs = Array.ConvertAll(state.Capacities, name =>
            declared.TryGetValue(name, out var amount) ? amount : reported?.Amounts.GetValueOrDefault(name) ?? 0);
        if (Array.Exists(needs, amount => amount > 0))
        {
            instance.Needs = needs;
        }
    }
}
