using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;
using Microkernel.Node.V1;
using ExecuteResponse = Microkernel.Driver.V1.ExecuteResponse;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// The state machine of an instance on a node. Only this type sets the fields of a record that it maps to. Pure.
/// </summary>
/// <param name="Observed">What the agent last reported.</param>
/// <param name="Role">The role that it has or may have.</param>
/// <param name="Pending">The action that this core is running.</param>
/// <param name="Unfinished">The last action that no agent has answered. It outlives the core.</param>
/// <param name="MigratedTo">The destination of its migration, or empty.</param>
/// <param name="ExpectedFrom">The source of its migration, or empty.</param>
internal readonly record struct InstanceState(
    RecordedState Observed, InstanceRole Role, PendingOrder Pending, UnfinishedOrder? Unfinished, string MigratedTo,
    string ExpectedFrom)
{
    public InstancePhase Phase => this switch
    {
        { Pending: not PendingOrder.Unspecified } => InstancePhase.Changing,
        { ExpectedFrom: not "" } => InstancePhase.Arriving,
        { MigratedTo: not "" } => InstancePhase.Departed,
        { Observed: RecordedState.Stopped } => InstancePhase.Stopped,
        { Observed: RecordedState.Started } => InstancePhase.Running,
        { Observed: RecordedState.Failed } => InstancePhase.Failed,
        { Observed: RecordedState.StopFailed } => InstancePhase.StopFailed,
        _ => InstancePhase.Unknown,
    };

    public static InstanceState Of(ResourceRecord record) => new(
        record.State, RoleOf(record), record.Pending, record.Unfinished, record.MigratedTo, record.ExpectedFrom);

    /// <summary>Returns a copy of a record in this state.</summary>
    public ResourceRecord AppliedTo(ResourceRecord record) => new(record)
    {
        State = Observed,
        Promoted = Role == InstanceRole.Promoted,
        JustDemoted = Role == InstanceRole.Demoted,
        LostRole = Role == InstanceRole.Lost,
        Pending = Pending,
        Unfinished = Unfinished,
        MigratedTo = MigratedTo,
        ExpectedFrom = ExpectedFrom,
    };

    /// <summary>An action begins. From now on, all that it can lead to counts as possible.</summary>
    public InstanceState Begin(Order kind, string peer, TimeSpan timeout)
    {
        var pending = ActionKindMap.Of(kind).Recorded;
        var begun = this with
        {
            Pending = pending,
            Unfinished = new UnfinishedOrder { Order = pending, Timeout = timeout.ToDuration() },
        };
        return kind switch
        {
            Order.Expect => this with { ExpectedFrom = peer },
            Order.MigrateFrom => begun with { ExpectedFrom = peer },
            Order.MigrateTo => begun with { MigratedTo = peer },
            Order.Promote => begun with { Role = InstanceRole.Promoted },
            _ => begun,
        };
    }

    /// <summary>An action or a probe has ended, and its result means the observed state.</summary>
    public InstanceState End(Order kind, ExecuteResponse response, RecordedState observed, bool isPromotable)
    {
        var isPromoted = isPromotable && observed != RecordedState.Stopped && (kind, response.Outcome) switch
        {
            (Order.Start or Order.Demote or Order.MigrateFrom, Outcome.Ok) => false,
            (Order.Probe, Outcome.Ok) => response.State == ResourceState.Promoted,
            (Order.Promote or Order.Probe, _) => true,
            _ => Role is InstanceRole.Promoted or InstanceRole.Lost || response.State == ResourceState.Promoted,
        };
        return new InstanceState(
            observed,
            kind == Order.Demote && observed == RecordedState.Started ? InstanceRole.Demoted : RoleOf(isPromoted),
            PendingOrder.Unspecified,
            // Without an answer of the driver, what began earlier may still be running.
            response is { Started: null, Outcome: Outcome.TimedOut } ? Unfinished : null,
            kind == Order.MigrateTo && response.Outcome == Outcome.Ok ? MigratedTo : "",
            kind is Order.Promote or Order.Demote or Order.Reload ? ExpectedFrom : "");
    }

    /// <summary>A recurring monitor has ended.</summary>
    /// <remarks>
    /// Agents report "not running" when a pid file is gone or a main process has left its workers behind. So what is
    /// gone is stopped like any other failure, as in Pacemaker. It is probed instead if it is not managed, or has just
    /// been demoted. So is what should not be here at all.
    /// </remarks>
    public InstanceState Monitor(ExecuteResponse response, bool isPromotable, bool isManaged)
    {
        var observed = (Observed, response.Outcome) switch
        {
            (RecordedState.Stopped, Outcome.NotRunning) => RecordedState.Stopped,
            (RecordedState.Stopped, _) => RecordedState.Unspecified,
            (_, Outcome.Ok) => RecordedState.Started,
            (_, Outcome.NotRunning) when !isManaged || Role == InstanceRole.Demoted => RecordedState.Unspecified,
            _ => RecordedState.Failed,
        };
        var isPromoted = isPromotable && observed == RecordedState.Started
            ? response.State == ResourceState.Promoted
            : Role == InstanceRole.Promoted && response.Outcome != Outcome.NotRunning;
        var isLost = observed == RecordedState.Failed && !isPromoted
            && Role is InstanceRole.Promoted or InstanceRole.Lost;
        return this with { Observed = observed, Role = isLost ? InstanceRole.Lost : RoleOf(isPromoted) };
    }

    /// <summary>What was observed no longer counts. This is the one way in which a node asks for a probe.</summary>
    public InstanceState Invalidate() =>
        this with { Observed = RecordedState.Unspecified, Pending = PendingOrder.Unspecified, MigratedTo = "" };

    /// <summary>No migration to this node can begin any more, but one may have arrived.</summary>
    public InstanceState StopExpecting() => Invalidate() with { ExpectedFrom = "" };

    /// <summary>The host has booted, which ended every role and every action.</summary>
    public InstanceState Reboot() => this with { Role = InstanceRole.Unpromoted, Unfinished = null };

    private static InstanceRole RoleOf(ResourceRecord record) => record switch
    {
        { Promoted: true } => InstanceRole.Promoted,
        { LostRole: true } => InstanceRole.Lost,
        { JustDemoted: true } => InstanceRole.Demoted,
        _ => InstanceRole.Unpromoted,
    };

    private static InstanceRole RoleOf(bool isPromoted) => isPromoted ? InstanceRole.Promoted : InstanceRole.Unpromoted;
}

internal enum InstanceRole
{
    Unpromoted,

    /// <summary>It has the role or may have it, so it is demoted before it is stopped.</summary>
    Promoted,

    /// <summary>No monitor has run since its demotion. Some agents, such as pgsql, demote by stopping.</summary>
    Demoted,

    /// <summary>It was promoted, and is "not running". It is not demoted, but claims the role.</summary>
    Lost,
}
