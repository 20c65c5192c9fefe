using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Calls;
using Microkernel.Api.Planning;
using Microkernel.Api.Problems;
using Microkernel.Api.Verdicts;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Attributes;
using Microkernel.Kernel.Fencing;
using Microkernel.Kernel.HostHealth;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Kernel.Transitions;
using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.Model.Verdicts;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Plans;
using Microkernel.Security.Tls;
using Microkernel.Store;
using Microkernel.V1;
using NodeState = Microkernel.V1.NodeState;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.StatusReporting;

/// <summary>Builds the cluster's status from what this node knows.</summary>
internal sealed class StatusBuilder(
    KernelContext kernel, LocalStatus local, IQuorum quorum, PeerTable peers, TransitionPublisher publisher,
    PlanQuery plans, CoreHealthMonitor cores, MemberDirectory members, NodeIdentity self, TimeProvider time,
    IKeyValueStore store, TlsOptionsFactory? tls = null, UnfinishedRestore? restore = null)
{
    private volatile Dictionary<string, Verdict> _lastVerdicts = [];

    /// <summary>How long the last status took, without the wait for its turn.</summary>
    public TimeSpan Took { get; private set; }

    /// <summary>Builds it outside the kernel's context, wherever it is called.</summary>
    public async Task<GetStatusResponse> BuildAsync()
    {
        var view = await kernel.InvokeAsync(local.Read);
        return await kernel.OffloadAsync(() => Build(view));
    }

    public GetStatusResponse Build(LocalView view)
    {
        var began = time.GetTimestamp();
        var lost = view.QuorumLost;
        var snapshot = view.Snapshot;
        var response = new GetStatusResponse
        {
            Cluster = self.Cluster,
            Node = self.Node,
            Quorate = lost is null,
            QuorumLost = lost?.ToTimestamp(),
            QuorumLossOutlook = view.Outlook,
            Leader = quorum.Leader,
            Term = quorum.Term,
            Revision = snapshot.Revision,
            Voters = (uint)quorum.Voters,
            Quorum = (uint)(quorum.Voters / 2 + 1),
            Maintenance = snapshot.Cluster.Maintenance,
            Time = time.GetUtcNow().ToTimestamp(),
            Transition = quorum.IsLeader || lost is not null ? publisher.Current : RecordedTransition.Of(snapshot),
        };
        response.Nodes.Add(snapshot.OfKind(Object.SpecOneofCase.Node).OrderBy(node => node.Name(), NameOrder.Instance)
            .Select(node => NodeOf(view, node)));
        foreach (var node in response.Nodes)
        {
            StorageReports.AddTo(node);
        }

        foreach (var (name, why) in NeededNodes.Of(snapshot))
        {
            response.Nodes.First(node => node.Name == name).Needed = why;
        }

        response.Rings.Add(snapshot.OfKind(Object.SpecOneofCase.Ring).Select(ring => RingOf(snapshot, ring)));
        var plan = plans.ReadCurrent();
        var heldUp = plan is null ? BlockedResources.None : BlockedResources.By(plan);
        var gaps = new MonitoringGaps(snapshot, self.Node, lost, node => CoreGone(snapshot, node));
        response.Resources.Add(ResourceStatuses.Of(gaps, publisher, heldUp, time.GetUtcNow()));
        response.Pending.Add(new PendingRequests(snapshot, response, heldUp).All());
        response.FenceDevices.Add(snapshot.OfKind(Object.SpecOneofCase.FenceDevice)
            .OrderBy(device => device.Name(), NameOrder.Instance).Select(device => DeviceOf(snapshot, device)));
        if (quorum.Problem is { } problem)
        {
            response.Problems.Add(problem);
        }

        if (store.Space is { IsFilling: true } space)
        {
            response.Problems.Add(Wording.StoreFilling(response.Cluster, space));
        }

        response.Problems.Add(
            new AttributeRoom(snapshot).Filling.Select(full => Wording.AttributesFilling(full.Node, full.Driver)));
        if (view.Takeover is ({ } other, { } reason, { } continuesByItself, { } hasAll))
        {
            var isHeard = peers.Find(other)?.Change.State == PeerState.Heard;
            response.Problems.Add(hasAll && !continuesByItself && !isHeard
                ? Wording.TwoNodesUnfenced(self.Node, other, reason)
                : Wording.TwoNodes(self.Node, other, reason, continuesByItself, isHeard));
        }

        response.Problems.Add(ProblemFinder.Find(response, snapshot, MissingCore)
            .Concat(gaps.Problems(response))
            .Concat(SilenceProblems.Of(snapshot, time.GetUtcNow()))
            .Concat(BlackHoleMonitor.Problems(snapshot))
            .Concat(ArbiterProblems.Of(self.Node, snapshot, quorum.Pair))
            .Concat(HeartbeatProblems.FailingCores(snapshot, cores.Failing, MissingCore))
            .Concat(CertificateProblems.Of(self.Node, tls?.Identity.Certificate, snapshot, time.GetUtcNow())));
        DrillSummary.AddTo(response, snapshot, quorum);
        Judge(response, snapshot, plan);
        Took = time.GetElapsedTime(began);
        return response;
    }

    /// <summary>Adds the verdicts, the problems that explain them, and what all of it amounts to.</summary>
    private void Judge(GetStatusResponse status, ClusterSnapshot snapshot, Plan? plan)
    {
        var nodes = new NodeJudge(status, snapshot, plan, node => CoreGone(snapshot, node) is not null);
        foreach (var node in status.Nodes)
        {
            node.Verdict = nodes.Of(node);
        }

        var resources = new ResourceJudge(status, snapshot, plan);
        var verdicts = new Dictionary<string, Verdict>();
        foreach (var resource in status.Resources)
        {
            resource.Verdict = resources.Of(resource, _lastVerdicts.GetValueOrDefault(resource.Name));
            verdicts[resource.Name] = resource.Verdict;
        }

        _lastVerdicts = verdicts;
        var problems = status.Problems.Concat(VerdictProblems.Of(status))
            .OrderByDescending(problem => problem.Severity).ToList();
        restore?.Explain(status, snapshot, problems);
        problems.ForEach(problem => problem.Headline = Headlines.Of(problem));
        status.Problems.Clear();
        status.Problems.Add(problems);
        new ProblemCauses(status, plan).Link();
        ProblemSummaries.AddTo(status);
        Silences.AddTo(status, snapshot.Notifications?.Silences ?? []);
        status.Health = HealthSummary.Of(status);
    }

    private DateTimeOffset? CoreGone(ClusterSnapshot snapshot, string node) =>
        MissingCore(node) is { } missing && missing > HeartbeatProblems.CoreReturnTime ? time.GetUtcNow() - missing
        : cores.Failing.TryGetValue(node, out var failing) ? failing.Since.ToDateTimeOffset()
        : SilenceProblems.SuspectSince(snapshot, node);

    private TimeSpan? MissingCore(string node) =>
        peers.Find(node)?.CoreDetachedSince is { } since ? time.GetElapsedTime(since) : null;

    private NodeStatus NodeOf(LocalView view, Object node)
    {
        var snapshot = view.Snapshot;
        var name = node.Metadata.Name;
        var member = snapshot.Members.GetValueOrDefault(name);
        var report = snapshot.Reports.GetValueOrDefault(name);
        IReadOnlyList<string> unprobed = member?.State == MemberState.Online
            ? [.. Discovery.Unprobed(snapshot, name)]
            : [];
        var isNeeded = quorum.HasQuorum && PowerOffReadiness.IsNeededForQuorum(snapshot, name, quorum);
        var status = new NodeStatus
        {
            Name = name,
            Id = node.Node.Id,
            State = StateOf(member, report, unprobed),
            Since = member?.Since,
            Leader = quorum.Leader == name,
            Voter = quorum.Votes(name),
            Witness = node.Node.EffectiveRole() == NodeRole.Witness,
            Standby = node.Node.Standby,
            Maintenance = node.Node.Maintenance,
            Reason = ReasonOf(snapshot, name, member, report, unprobed),
            Fencing = view.BeingFenced.Contains(name) || quorum.HasQuorum && member?.State == MemberState.Unclean &&
                snapshot.InFlightFencings.GetValueOrDefault(name)?.LeaderRevision == snapshot.LeaderRevision,
            Version = report?.Version ?? "",
            CoreEpoch = report?.CoreEpoch ?? 0,
            MayPowerOff = view.QuorumLost is not null
                ? name == self.Node && view.MayPowerOff
                : !isNeeded && PowerOffReadiness.IsHarmless(snapshot, name, quorum),
            NeededForQuorum = isNeeded,
            PowerVerifiedOff = PowerProof.Exists(snapshot, name),
            FencingWorked = FenceTrust.LastWorked(snapshot, name)?.Time,
        };
        foreach (var (attribute, value) in NodeAttributes.Of(snapshot, node))
        {
            status.Attributes[attribute] = value;
        }

        status.Addresses.Add(RingAddresses.AddTo(name, members.Find(name)?.Addresses ?? [], snapshot));
        status.Groups.Add(GracefulLeave.GroupsOf(snapshot, name));
        if (report is not null && status.IsPresent())
        {
            status.Drivers.Add(report!.Drivers.Select(DriverOf));
        }

        return status;
    }

    private static NodeState StateOf(MemberRecord? member, NodeReport? report, IReadOnlyList<string> unprobed) =>
        member?.State switch
        {
            MemberState.Online => report?.Incarnation == member.Incarnation && unprobed.Count == 0
                ? NodeState.Online
                : NodeState.Joining,
            MemberState.Unclean => NodeState.Unclean,
            MemberState.Offline => NodeState.Offline,
            _ => NodeState.Unknown,
        };

    private string ReasonOf(
        ClusterSnapshot snapshot, string name, MemberRecord? member, NodeReport? report, IReadOnlyList<string> unprobed)
    {
        if (UnfencingPolicy.MustReboot(snapshot, name))
        {
            return "it was cut from its storage and still runs: reboot it, then it is unfenced and joins again";
        }

        if (report is { Left: false }
            && string.Join(", ", UnfencingPolicy.Missing(snapshot, name)) is { Length: > 0 } missing)
        {
            return $"it waits to be unfenced by {missing}";
        }

        if (member is not { State: MemberState.Online })
        {
            var reason = member?.Reason ?? "it has not been seen yet";
            // What comes from it and cannot be heard says more than silence does, as the versions of both.
            return peers.Find(name)?.Change.Obstacle is { Length: > 0 } obstacle ? $"{reason}; {obstacle}" : reason;
        }
        if (report?.Incarnation != member.Incarnation)
        {
            return "its core has restarted and joins again";
        }

        return unprobed.Count == 0 ? "" : $"not yet known whether active there: {Some(unprobed)}";
    }

    private static string Some(IReadOnlyList<string> names)
    {
        const int NamedMax = 10;
        return string.Join(", ", names.Take(NamedMax))
            + (names.Count > NamedMax ? $" and {names.Count - NamedMax} more" : "");
    }

    private static DriverStatus DriverOf(DriverReport driver)
    {
        var status = new DriverStatus
        {
            Name = driver.Name,
            Version = driver.Version,
            InstanceId = driver.InstanceId,
            State = (Microkernel.V1.DriverState)driver.State,
            Reason = driver.Reason,
            Since = driver.Since,
            Pid = driver.Pid,
            Generation = driver.Generation,
            Idle = driver.Idle,
        };
        status.Capabilities.Add(driver.Capabilities.Select(
            capability => ((Capability)capability).ToString().ToLowerInvariant()));
        return status;
    }

    private RingStatus RingOf(ClusterSnapshot snapshot, Object ring)
    {
        var status = new RingStatus { Name = ring.Metadata.Name };
        // A node that is not on a ring does not miss anybody there.
        if (ring.Ring.Addresses.All(address => address.Node != self.Node))
        {
            return status;
        }

        foreach (var address in ring.Ring.Addresses.OrderBy(address => address.Node, NameOrder.Instance))
        {
            if (address.Node == self.Node || !peers.Expects(address.Node, 2 * snapshot.Cluster.HeartbeatTimeout))
            {
                continue;
            }

            var heard = peers.Find(address.Node)?.Change.Rings.FirstOrDefault(peer => peer.Ring == ring.Metadata.Name);
            status.Peers.Add(new RingPeerStatus
            {
                Node = address.Node,
                Address = address.Address,
                Heard = heard?.Heard ?? false,
                LossRatio = heard?.LossRatio ?? 0,
                RoundTrip = heard?.RoundTrip,
                Jitter = heard?.Jitter,
                Silence = heard?.Silence,
                Deaf = heard?.Deaf ?? false,
            });
        }
        return status;
    }

    private static FenceDeviceStatus DeviceOf(ClusterSnapshot snapshot, Object device)
    {
        var check = snapshot.DeviceChecks.GetValueOrDefault(device.Metadata.Name);
        var isOutdated = check is { Reason.Length: > 0 }
            && snapshot.DeviceChecks.RevisionOf(device.Metadata.Name) < device.Metadata.Revision;
        return new FenceDeviceStatus
        {
            Name = device.Metadata.Name,
            Agent = device.FenceDevice.Agent,
            LastAnswer = check?.LastAnswer,
            Reason = isOutdated
                ? $"not checked since it was changed; before that: {check!.Reason}"
                : check?.Reason ?? "not checked yet",
            Took = check?.Took,
        };
    }
}
