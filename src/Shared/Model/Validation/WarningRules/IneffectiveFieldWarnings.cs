using Microkernel.V1;
using SpecOneofCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Model.Validation.WarningRules;

/// <summary>
/// Warns of fields that have no effect beside what else is declared. Earlier versions accepted them, so they are not
/// refused.
/// </summary>
internal static class IneffectiveFieldWarnings
{
    public static IEnumerable<FieldWarning> Find(ObjectSet set) =>
        from o in set.All
        from idle in Of(set, o)
        where idle.Is
        select o.Warning($"spec.{idle.Field} has no effect: {idle.Why}");

    private static (bool Is, string Field, string Why)[] Of(ObjectSet set, V1.Object o) => o switch
    {
        { Cluster: { } cluster } =>
        [
            (cluster is { NodeHealthScores: not null,
                NodeHealthStrategy: not (NodeHealthStrategy.Progressive or NodeHealthStrategy.Custom) },
                "nodeHealthScores", "nodeHealthStrategy is neither Progressive nor Custom"),
            (cluster is { ShutdownLock: false } && cluster.ShutdownLockLimit.ToTimeSpanOrNull() > TimeSpan.Zero,
                "shutdownLockLimit", "shutdownLock is false"),
        ],
        { Resource: { } resource } =>
        [
            (resource.Clone_ is not null
                && set.GroupOf.ContainsKey(o.Name()), "clone", "a member of a group is cloned with its group"),
            (resource.AllowMigrate
                && CloneOf(set, o.Name()) is not null, "allowMigrate", "instances of a clone are not migrated"),
            (resource.TargetRole == TargetRole.Unpromoted
                && !IsPromotable(set, o.Name()), "targetRole", "the resource is not promotable"),
            (resource.Operations.Any(
                one => one is { OnFail: not (OnFail.Unspecified or OnFail.Ignore or OnFail.Restart) }
                    and ({ Operation: Operation.Notify } or { Role: Role.Stopped })),
                "operations.onFail",
                "a notification does not fail, and a copy that a monitor of role Stopped finds is treated by multipleActive"),
        ],
        { Colocation: { Sets.Count: > 0 } colocation } =>
        [
            (colocation.ResourceRole != Role.Unspecified
                || colocation.WithRole != Role.Unspecified, "resourceRole or withRole", "each set has its own role"),
            (colocation.Sets.Any(one => !one.EffectiveRequireAll()), "sets.requireAll", "it applies only in an order"),
        ],
        { Order: { Sets.Count: > 0 } order } =>
            [(order.FirstAction != OrderAction.Unspecified || order.ThenAction != OrderAction.Unspecified,
                "firstAction or thenAction", "each set has its own action")],
        _ => [],
    };

    private static bool IsPromotable(ObjectSet set, string resource) => CloneOf(set, resource)?.Promotable is not null;

    private static CloneSpec? CloneOf(ObjectSet set, string resource) =>
        set.GroupOf.TryGetValue(resource, out var group)
            ? group.Group.Clone_
            : set.Find(SpecOneofCase.Resource, resource)?.Resource.Clone_;
}
