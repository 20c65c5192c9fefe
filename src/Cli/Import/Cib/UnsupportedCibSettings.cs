using System.Collections.Frozen;
using Microkernel.Import.Shell;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>The report's texts for known elements, attributes and properties that have no counterpart.</summary>
internal static class UnsupportedCibSettings
{
    private const string Own = "Pacemaker's own bookkeeping";
    private const string Access = "who may do what is decided by certificates and their roles";
    private const string Timing = "the leader is elected by Raft; its times are settings of the daemon";

    private static readonly FrozenDictionary<string, (ImportSeverity, string)> Properties =
        new Dictionary<string, (ImportSeverity, string)>
        {
            ["dc-version"] = (Mapped, Own),
            ["cluster-infrastructure"] = (Mapped, Own),
            ["last-lrm-refresh"] = (Mapped, Own),
            ["have-watchdog"] = (Mapped, Own),
            ["expected-quorum-votes"] = (Mapped, Own),
            ["cluster-name"] = (ChangedMeaning, "the name is a setting of each node's daemon"),
            ["stonith-watchdog-timeout"] = (Mapped, "no node is fenced by its watchdog alone"),
            ["stonith-max-attempts"] = (NoCounterpart, "a failed fencing is tried again until it succeeds"),
            ["fence-reaction"] = (NoCounterpart, "a node that is fenced and still runs stops at once"),
            ["dc-deadtime"] = (NoCounterpart, Timing),
            ["election-timeout"] = (NoCounterpart, Timing),
            ["cluster-delay"] = (NoCounterpart,
                "each operation has its own timeout, with no allowance for network delays"),
            ["cluster-recheck-interval"] =
                (NoCounterpart, "the cluster plans again when a time that a rule or a timeout names is reached"),
            ["join-integration-timeout"] = (NoCounterpart, Timing),
            ["join-finalization-timeout"] = (NoCounterpart, Timing),
            ["crmd-integration-timeout"] = (NoCounterpart, Timing),
            ["crmd-finalization-timeout"] = (NoCounterpart, Timing),
            ["shutdown-escalation"] = (NoCounterpart, "stops have timeouts of their own"),
            ["transition-delay"] = (NoCounterpart, "plans begin at once"),
            ["enable-acl"] = (NoCounterpart, Access),
            ["load-threshold"] = (NoCounterpart, "load does not slow the cluster down"),
            ["remove-after-stop"] = (NoCounterpart, "a stopped resource is forgotten once it is no longer declared"),
            ["stop-orphan-actions"] = (NoCounterpart, "monitors end with what they watch"),
            ["pe-error-series-max"] = (NoCounterpart, "the journal keeps the plans, within its own bound"),
            ["pe-warn-series-max"] = (NoCounterpart, "the journal keeps the plans, within its own bound"),
            ["pe-input-series-max"] = (NoCounterpart, "the journal keeps the plans, within its own bound"),
            ["enable-startup-probes"] = (NoCounterpart, "resources are always probed before anything is started"),
            ["cluster-ipc-limit"] =
                (NoCounterpart, "a client that reads too slowly loses its stream, and opens another"),
            ["node-pending-timeout"] =
                (NoCounterpart, "coreTimeout of the Cluster bounds how long a node may live without its core"),
            ["fence-remote-without-quorum"] = (NoCounterpart, "a node without a core of its own has no counterpart"),
            ["notification-agent"] = (NoCounterpart, "the forerunner of alerts; an Alert with script.path runs it"),
            ["notification-recipient"] = (NoCounterpart, "the forerunner of alerts; an Alert with script.path runs it"),
            ["crmd-transition-delay"] = (NoCounterpart, "plans begin at once"),
            ["transition-idle-timeout"] = (NoCounterpart, "operations have timeouts of their own"),
            ["short-resource-names"] = (Mapped, Own),
            ["default-migration-threshold"] = (NoCounterpart, "set migrationThreshold on each Resource"),
            ["default-failure-timeout"] = (NoCounterpart, "set failureTimeout on each Resource"),
            ["stop-removed-actions"] = (NoCounterpart, "monitors end with what they watch"),
            ["default-resource-failure-stickiness"] = (NoCounterpart, "migrationThreshold counts failures today"),
        }.ToFrozenDictionary();

    private static readonly FrozenDictionary<string, string> Elements = new Dictionary<string, string>
    {
        ["acls"] = Access,
        ["bundle"] = "containers that the cluster makes have no counterpart; ocf:heartbeat:podman runs one",
        ["op_defaults"] = "see what is in it",
        ["lifetime"] = "the constraint holds always here; a rule of a Location may name dates",
        ["role"] = Access,
        ["user"] = Access,
        ["acl_target"] = Access,
        ["acl_group"] = Access,
        ["quorum"] = "these are settings of corosync.conf: import that file too",
        ["schema"] = Own,
        [OtherCommands.Name] = OtherCommands.NotRun,
    }.ToFrozenDictionary();

    // Properties that are imported, unless their value is none of theirs.
    private static readonly string[] Imported =
    [
        "default-resource-stickiness", "node-health-base", "node-health-green", "node-health-yellow", "node-health-red",
            "batch-limit",
        "migration-limit", "shutdown-lock-limit", "priority-fencing-delay", "node-action-limit", "is-managed-default",
        "default-action-timeout", "stonith-timeout",
    ];

    public static (ImportSeverity Severity, string Outcome) OfProperty(string property, NvPair pair) =>
        Properties.TryGetValue(property, out var known) ? known
        : Imported.Contains(property) || CibPropertyFlags.Has(property)
            ? (LeftOut, $"\"{pair.Value}\" is no value of {property}")
        : (NoCounterpart, CibAgentState.Describe(pair) ?? "it is not known");

    public static string? OfElement(string element) => Elements.GetValueOrDefault(element);

    public static string? OfAttribute(string element, string attribute) => attribute switch
    {
        "id" => "a name within the file",
        "description" => "a text for people",
        "moon" => "phases of the moon are not supported; the rest of the date counts",
        "rsc-instance" or "with-rsc-instance" or "first-instance" or "then-instance" =>
            "it counts for all instances of the clone here",
        "score-attribute" or "score-attribute-mangle" => "only a rule of a Location takes its score from an attribute",
        "kind" or "symmetrical" when element == "resource_set" => "the constraint says it for all of its sets",
        "score" or "role" when element is "rule" or "node" => "it has no effect at this place",
        _ => null,
    };
}
