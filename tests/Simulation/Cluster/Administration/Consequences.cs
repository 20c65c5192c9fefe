using Google.Protobuf;
using Grpc.Core;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;
using Simulation.Cluster.Checks;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;

namespace Simulation.Cluster.Administration;

/// <summary>
/// Checks what one command does to a steady cluster. It excuses only the stops that its preview announced, and unless
/// it is forced it costs neither the quorum nor a service.
/// </summary>
internal sealed class Consequences
{
    public const string Rule = "an accepted change is safe";

    private readonly Site _site;
    private readonly IMessage _request;
    private readonly ClusterSnapshot _before;
    private readonly ServedServices _served;
    private readonly GetPlanResponse _idle;
    private readonly GetPlanResponse? _preview;
    private readonly bool _isForeseeable;
    private readonly string? _refusal;

    public Consequences(Site site, IMessage request)
    {
        _site = site;
        _request = request;
        _before = site.Leader!.Snapshot;
        _served = new ServedServices(site);
        _idle = site.Plan(new GetPlanRequest());
        _isForeseeable = site.World.Agents!.Failures.Count == 0 && site.Services.Copies.All(IsKnown)
            && _before.Resources.Values.All(record => record is { LastFailure: null, UnmanagedFinding: "" });
        site.Services.Stopped.Clear();
        site.World.Agents.HasFailed = false;
        try
        {
            _preview = Supposing(request) is { } supposed ? site.Plan(supposed) : null;
        }
        catch (RpcException e)
        {
            _refusal = e.Status.Detail;
        }
    }

    private bool IsForced => _request.Descriptor.FindFieldByName("force")?.Accessor.GetValue(_request) is true;

    public void Check()
    {
        var world = _site.World;
        world.Check(_refusal is null, Rule, $"its preview refuses what was accepted: {_refusal}");
        _site.Settle();
        if (_isForeseeable && _site.Leader is { } leader)
        {
            CheckStops(leader.Snapshot);
        }
        if (!IsForced && _isForeseeable)
        {
            _served.CheckAfter(_request);
        }
        if (!IsForced && _isForeseeable && _before.Removals.IsEmpty && !_before.Objects.Values.Any(IsLeaving)
            && _request is SetLeaveRequest { AllNodes: false } or RemoveNodeRequest or LeaveRequest or ApplyRequest)
        {
            CheckQuorum();
        }
    }

    private static bool IsLeaving(Microkernel.V1.Object found) => found.Node is { Leave: true };

    /// <summary>A copy that was found stopped in maintenance, and started by hand since, is not monitored.</summary>
    private bool IsKnown(Copy copy) => !copy.IsUnseen && _before.StoredResources
        .GetValueOrDefault(new(copy.Host.Name, copy.Instance)) is not { Kept: KeptClaim.Active };

    private void CheckStops(ClusterSnapshot after)
    {
        var plan = _site.Plan(new GetPlanRequest());
        var isStuck = _site.World.Moods.Power == PowerMood.Refuses
            && _before.Members.Values.Any(member => member.State == MemberState.Unclean);
        // No preview knows the score that an agent reports once it has started, how it takes a new file, or
        // what the leader makes of a node that it has not met.
        var isComplete = _preview is not null && after.Resources.Values.All(record => record.LastFailure is null)
            // The restart after a failed reload clears that failure.
            && !_site.World.Agents!.HasFailed
            && !_preview.Actions.Any(action => action.Operation is "start" or "fence"
                && (action.Operation == "fence" || after.CloneOf(Outlook.ResourceOf(action.Resource)) is not null))
            && after.Attributes == _before.Attributes && after.Members == _before.Members;
        if (isComplete)
        {
            _site.World.Judgments.Count(Judgments.StopAnnounced);
        }

        foreach (var copy in _site.Services.Stopped)
        {
            var name = _before.Renamed.NameOf(copy.Instance);
            _site.World.Check(
                !isComplete || Has(_preview!, "stop", name), Judgments.StopAnnounced, $"{copy} stopped");
            _site.World.Check(
                IsForced || !isStuck || Has(_idle, "stop", name) || !Has(plan, "fence", "") || !Has(plan, "start", name)
                    || after.Resources.Values.Any(record => record.LastFailure is not null) || !_site.IsSteady,
                Rule, $"{copy} was stopped, and its start waits for a fencing that fails");
        }
    }

    private static bool Has(GetPlanResponse plan, string operation, string instance) =>
        plan.Actions.Any(action => action.Operation == operation && action.Resource == instance);

    private void CheckQuorum()
    {
        _site.Retire();
        var nodes = _site.Leader is null ? [] : Script.Status(_site.Script.Leader).Nodes;
        var off = _site.Hosts.Where(host => nodes.Any(node => node.Name == host.Name && node.MayPowerOff)).ToList();
        foreach (var host in off)
        {
            Script.Break(host);
            _site.Wait(5000);
        }
        _site.Wait(20_000, () => _site.Leader is not null);
        _site.World.Check(
            _site.Leader is not null || !_site.Hosts.Any(host => host.HasPower && !host.IsWitness
                && host.Core?.Snapshot.Find(Microkernel.V1.Object.SpecOneofCase.Node, host.Name)?.Node
                    is { Role: not NodeRole.Witness, Leave: false }),
            Rule, $"the hosts that are left have no quorum");
    }

    /// <summary>The question that <c>--dry-run</c> asks; null for a command that has none.</summary>
    private static GetPlanRequest? Supposing(IMessage request) => request switch
    {
        ApplyRequest { DryRun: true } or DeleteRequest { DryRun: true } or RenameRequest { DryRun: true }
            or RefreshRequest or CleanupRequest => new(),
        ApplyRequest apply => new() { Objects = { apply.Objects }, Deleted = { apply.Prune.Distinct() } },
        DeleteRequest delete => new() { Deleted = { delete.Objects } },
        MoveRequest move => new() { Moves = { move } },
        SetStandbyRequest { Standby: true } standby => new() { StandbyNodes = { standby.Node } },
        SetStandbyRequest standby => new() { ActiveNodes = { standby.Node } },
        RemoveNodeRequest { WithReferences: false } remove => new() { StandbyNodes = { remove.Node } },
        _ => null,
    };
}
