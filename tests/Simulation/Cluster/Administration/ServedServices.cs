using Google.Protobuf;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.V1;
using Simulation.Cluster.Checks;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Checks that what is really active now is active again after an unforced request. It reads only the hosts, the
/// request and the declarations, never a plan or an assessment, so it cannot inherit a mistake of the admission.
/// </summary>
internal sealed class ServedServices(Site site)
{
    private const int ReactionMs = 1000, ReturnMs = 60_000;

    private readonly ClusterSnapshot _before = site.Leader!.Snapshot;
    private readonly List<Service> _served = [.. Active(site, site.Leader!.Snapshot)];

    public void CheckAfter(IMessage request)
    {
        var owed = _served.Where(one => !AsksToStop(request, one) && !DrainsOnlyHost(request, one)).ToList();
        site.Wait(ReactionMs);
        site.Wait(ReturnMs, () => site.IsAtRest && !Missing().Any());

        // Nobody can foresee that an agent fails.
        if (owed.Count > 0 && !site.World.Agents!.HasFailed && site.Leader is not null)
        {
            site.World.Judgments.Count(Judgments.ServiceStays);
            site.World.Check(
                !Missing().Any(), Judgments.ServiceStays,
                $"{string.Join(", ", Missing())} is gone after {request.Descriptor.Name} {request}");
        }

        IEnumerable<Service> Missing() => owed.Except(Active(site, _before))
            .Except(Active(site, site.Leader?.Snapshot ?? _before));
    }

    private static IEnumerable<Service> Active(Site site, ClusterSnapshot names) =>
        from copy in site.Services.Copies
        from isPrimary in new[] { false, copy.IsPromoted }.Distinct()
        select new Service(InstanceNames.ResourceOf(names.Renamed.NameOf(copy.Instance)), isPrimary);

    private bool AsksToStop(IMessage request, Service service) => request switch
    {
        _ when _before.Find(Kind.Resource, service.Name) is not { } declared || _before.IsDisabled(declared) => true,
        ApplyRequest apply => apply.Prune.Any(one => Names(one, service))
            || apply.Objects.Any(one => SwitchesOff(one, service)),
        DeleteRequest delete => delete.Objects.Any(one => Names(one, service)),
        SetLeaveRequest leave => leave is { AllNodes: true, Leave: true },
        _ => false,
    };

    private static bool Names(ObjectReference reference, Service service) =>
        reference.Kind == "Resource" && reference.Name == service.Name;

    /// <summary>Who takes a service out of the cluster's hands asks that it is not started.</summary>
    private static bool SwitchesOff(Object found, Service service) => found switch
    {
        { Cluster: { } all } => all.StopAllResources || all.Maintenance,
        { Resource: { } one } when found.Name() == service.Name =>
            one is { HasManaged: true, Managed: false } || SwitchesOff(one.TargetRole, one.Clone_, service),
        { Group: { } group } when group.Members.Contains(service.Name) =>
            SwitchesOff(group.TargetRole, group.Clone_, service),
        _ => false,
    };

    private static bool SwitchesOff(TargetRole role, CloneSpec? clone, Service service) =>
        role == TargetRole.Stopped
        || (service.IsPrimary && (role == TargetRole.Unpromoted || clone?.Promotable is null));

    private bool DrainsOnlyHost(IMessage request, Service service)
    {
        var allowed = site.Hosts.Where(host => !host.IsWitness && !IsRuledOut(service, host.Name)).ToList();
        return allowed is [var only] && Drained(request).Contains(only.Name);
    }

    private static IEnumerable<string> Drained(IMessage request) => request switch
    {
        SetStandbyRequest { Standby: true } standby => [standby.Node],
        SetLeaveRequest { Leave: true } leave => [leave.Node],
        RemoveNodeRequest removal => [removal.Node],
        ApplyRequest apply =>
            apply.Objects.Where(one => one.Node is { Standby: true } or { Leave: true }).Select(one => one.Name()),
        _ => [],
    };

    private bool IsRuledOut(Service service, string host)
    {
        var group = _before.OfKind(Kind.Group).FirstOrDefault(one => one.Group.Members.Contains(service.Name));
        string[] own = group is null ? [service.Name] : [group.Name(), .. group.Group.Members];
        return _before.OfKind(Kind.Location).Where(one => !one.Name().StartsWith("cli-ban-", StringComparison.Ordinal))
            .Select(one => one.Location).Any(location => own.Contains(location.Resource)
                && location.Node == host && location.Score < 0
                && (service.IsPrimary || location.Role != Role.Promoted));
    }

    private sealed record Service(string Name, bool IsPrimary)
    {
        public override string ToString() => IsPrimary ? $"the primary of {Name}" : Name;
    }
}
