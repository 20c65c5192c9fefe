using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>Facts of the cluster with the defaults filled in.</summary>
public sealed record EffectiveCluster
{
    /// <summary>Gets what a partition without quorum does.</summary>
    public required NoQuorumPolicy NoQuorumPolicy { get; init; }

    /// <summary>Gets whether lost nodes are fenced.</summary>
    public required bool FencingEnabled { get; init; }

    /// <summary>Gets whether nodes that were never seen are fenced.</summary>
    public bool StartupFencing { get; init; } = true;

    /// <summary>Gets whether everything is watched and nothing touched.</summary>
    public required bool Maintenance { get; init; }

    /// <summary>Gets how much a resource likes to stay where it does not say itself.</summary>
    public required int Stickiness { get; init; }

    /// <summary>Gets the time between two heartbeats.</summary>
    public required TimeSpan HeartbeatInterval { get; init; }

    /// <summary>Gets the silence after which a node is suspect.</summary>
    public required TimeSpan HeartbeatTimeout { get; init; }

    /// <summary>Gets the wait for a suspect node whose host may be on.</summary>
    public required TimeSpan GracePeriod { get; init; }

    /// <summary>Gets the longest silence that a node survives. The defaults of other timeouts follow from it.</summary>
    public TimeSpan Tolerance => HeartbeatTimeout + GracePeriod;

    /// <summary>Gets the wait of a fresh cluster before it fences nodes that it has not met.</summary>
    public required TimeSpan PostJoinDelay { get; init; }

    /// <summary>Gets the wait for a core that does not answer while its heartbeats do.</summary>
    public required TimeSpan CoreTimeout { get; init; }

    /// <summary>
    /// Gets the time without quorum after which a node stops what it runs; null: by how the node is fenced.
    /// </summary>
    public required TimeSpan? QuorumLossTimeout { get; init; }

    /// <summary>Gets the timeout of operations that do not say their own.</summary>
    public required TimeSpan OperationTimeout { get; init; }

    /// <summary>Gets the time between monitors of resources that do not say their own.</summary>
    public required TimeSpan MonitorInterval { get; init; }

    /// <summary>Gets how long the one of two nodes that runs less waits before it fences the other.</summary>
    public required TimeSpan PriorityFencingDelay { get; init; }

    /// <summary>Gets the most operations under way at one time; 0 is no bound.</summary>
    public required int BatchLimit { get; init; }

    /// <summary>Gets the most agent actions at one time on a node; 0: as its processors and its load allow.</summary>
    public required int NodeActionLimit { get; init; }

    /// <summary>Gets whether rings take turns, instead of each carrying every heartbeat.</summary>
    public required bool IsPassive { get; init; }

    /// <summary>Gets whether a fresh cluster acts only when all its members were there at one time.</summary>
    public required bool WaitForAll { get; init; }

    /// <summary>Gets the number that is raised to have a new key for heartbeats.</summary>
    public required uint HeartbeatKeySerial { get; init; }

    /// <summary>Gets the age at which heartbeats get a new key; zero: never for its age.</summary>
    public required TimeSpan HeartbeatKeyLifetime { get; init; }

    /// <summary>Fills the defaults into a spec; null is a cluster without a Cluster object.</summary>
    public static EffectiveCluster Of(ClusterSpec? spec)
    {
        spec ??= new ClusterSpec();
        var timeout = spec.HeartbeatTimeout.ToTimeSpanOrNull() ?? Defaults.HeartbeatTimeout;
        var grace = spec.GracePeriod.ToTimeSpanOrNull() ?? DefaultGracePeriod(timeout);
        return new EffectiveCluster
        {
            NoQuorumPolicy = spec.NoQuorumPolicy == NoQuorumPolicy.Unspecified
                ? NoQuorumPolicy.Stop : spec.NoQuorumPolicy,
            FencingEnabled = !spec.HasFencingEnabled || spec.FencingEnabled,
            StartupFencing = !spec.HasStartupFencing || spec.StartupFencing,
            Maintenance = spec.Maintenance,
            Stickiness = spec.HasStickiness ? spec.Stickiness : Defaults.Stickiness,
            HeartbeatInterval = spec.HeartbeatInterval.ToTimeSpanOrNull() ?? Defaults.HeartbeatInterval,
            HeartbeatTimeout = timeout,
            GracePeriod = grace,
            PostJoinDelay = spec.PostJoinDelay.ToTimeSpanOrNull() ?? Defaults.PostJoinDelay,
            CoreTimeout = spec.CoreTimeout.ToTimeSpanOrNull()
                ?? new[] { Defaults.CoreTimeout, timeout + grace + Defaults.ResumeTime }.Max(),
            QuorumLossTimeout = spec.QuorumLossTimeout.ToTimeSpanOrNull(),
            OperationTimeout = spec.OperationTimeout.ToTimeSpanOrNull() ?? Defaults.OperationTimeout,
            MonitorInterval = spec.MonitorInterval.ToTimeSpanOrNull() ?? Defaults.MonitorInterval,
            PriorityFencingDelay = spec.PriorityFencingDelay.ToTimeSpanOrNull() ?? TimeSpan.Zero,
            IsPassive = spec.RingMode == RingMode.Passive,
            WaitForAll = spec.WaitForAll,
            HeartbeatKeySerial = spec.HeartbeatKeySerial,
            HeartbeatKeyLifetime = spec.HeartbeatKeyLifetime.ToTimeSpanOrNull() ?? TimeSpan.Zero,
            BatchLimit = (int)Math.Min(spec.BatchLimit, int.MaxValue),
            NodeActionLimit = (int)Math.Min(spec.NodeActionLimit, int.MaxValue),
        };
    }

    /// <summary>A longer heartbeat timeout never tolerates less than the default. A shorter one is exact.</summary>
    private static TimeSpan DefaultGracePeriod(TimeSpan heartbeatTimeout)
    {
        var excess = heartbeatTimeout - Defaults.HeartbeatTimeout;
        return excess >= TimeSpan.Zero && excess < Defaults.GracePeriod ? Defaults.GracePeriod - excess : TimeSpan.Zero;
    }
}
