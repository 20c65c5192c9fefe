using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Scheduling.Plans;
using Microkernel.Scheduling.Rules;
using Microkernel.V1;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Api.Impacts;

/// <summary>The only two ways in which a request takes a service down without force. Pure.</summary>
internal sealed class Consent(ClusterSnapshot before, ClusterSnapshot after)
{
    /// <summary>Whether this very service, or its promoted role, is switched off.</summary>
    public bool AsksToStop(Interruption end, Shortfall shortfall) => shortfall.Cause == ShortfallCause.Disabled
        && shortfall.Resource == end.Resource && !JoinsStoppedGroup(end.Resource);

    /// <summary>Whether the request drains the only host that the service's own declaration allows.</summary>
    public bool DrainsOnlyHost(Interruption end) => after.OfKind(Kind.Node).Select(node => node.Name())
        .Where(node => before.IsInService(node) && after.IsDrained(node))
        .Any(node => IsOnlyHost(node, end, before) && IsOnlyHost(node, end, after));

    private static bool IsOnlyHost(string node, Interruption end, ClusterSnapshot snapshot) =>
        new DeclaredHosts(SchedulerInputs.ConfigurationOf(snapshot), [.. snapshot.OfKind(Kind.Node)])
            .Of(end.Resource, end.IsOfRole).SequenceEqual([node]);

    private bool JoinsStoppedGroup(string resource) =>
        after.Find(Kind.Resource, resource) is { Resource.TargetRole: not TargetRole.Stopped }
        && after.OfKind(Kind.Group).FirstOrDefault(one => one.Group.Members.Contains(resource)) is { } group
        && before.Find(Kind.Group, group.Name())?.Group is { } old
        && old.TargetRole is TargetRole.Stopped or TargetRole.Unpromoted
        && old.TargetRole == group.Group.TargetRole && !old.Members.Contains(resource);
}
