using Microkernel.Api.Impacts;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Claiming;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Agents;
using Microkernel.Node.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Admitting;

/// <summary>What runs is not made to depend on a check that may fail on every host. Pure.</summary>
internal static class NewCheckRule
{
    public static IEnumerable<Objection> Check(ClusterSnapshot before, ClusterSnapshot after) =>
        from need in NeedsIn(after).Except(NeedsIn(before))
        where Runs(before, need.Resource) && !PassesSomewhere(before, need)
        select new Objection(
            $"{need.Resource} would stop if {need.Check} fails on every node, and this check has not passed on any. "
            + "First declare a new check alone, and wait until 'mkctl status' shows it without a problem");

    private static IEnumerable<Need> NeedsIn(ClusterSnapshot snapshot) =>
        from location in snapshot.OfKind(Kind.Location)
        from rule in location.Location.Rules
        where rule.Score <= Scores.MinusInfinity
        from term in rule.When?.Terms ?? []
        where term.Attribute is { } test && !BansOnSuccess(test)
        let check = snapshot.Find(Kind.Resource, term.Attribute.Attribute)
        where HostCheck.Is(check?.Resource)
        select new Need(location.Location.Resource, check.Name(), check.Resource.Agent);

    private static bool BansOnSuccess(V1.AttributeTest test) =>
        test is { Comparison: V1.AttributeComparison.Equal, Value: "1" };

    private static bool Runs(ClusterSnapshot snapshot, string name)
    {
        // One that was deleted may still be active, but is on its way down.
        var resources = (snapshot.Find(Kind.Group, name)?.Group.Members ?? [name])
            .Where(resource => snapshot.Find(Kind.Resource, resource) is not null).ToHashSet();
        return ActiveState.Anywhere(snapshot).Any(copy => copy.Value.State == RecordedState.Started
            && resources.Contains(InstanceNames.ResourceOf(copy.Key.Resource)));
    }

    private static bool PassesSomewhere(ClusterSnapshot snapshot, Need need) =>
        snapshot.Find(Kind.Resource, need.Check)?.Resource.Agent == need.Agent
        && snapshot.OfKind(Kind.Node).Any(node => !snapshot.IsDrained(node.Name())
            && NodeAttributes.Of(snapshot, node).GetValueOrDefault(need.Check) == "1");

    private sealed record Need(string Resource, string Check, string Agent);
}
