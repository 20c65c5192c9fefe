namespace Microkernel.Kernel.State;

/// <summary>The keys under which the core keeps its state in the store.</summary>
internal static class StateKeys
{
    public const string Root = "/microkernel/";
    public const string Objects = Microkernel.Model.ObjectCodec.Prefix;
    public const string ObjectsGuard = Root + "objects-guard";
    public const string Leader = Root + "leader";
    public const string Election = Root + "election";
    public const string Reports = Root + "reports/";
    public const string Members = Root + "members/";
    public const string Resources = Root + "resources/";
    public const string Attributes = Root + "attributes/";
    public const string Moves = Root + "moves/";
    public const string Restarts = Root + "restarts/";
    public const string Removals = Root + "removals/";
    public const string Cleanups = Root + "cleanups/";
    public const string Deletions = Root + "deletions/";

    /// <summary>Values are microkernel.v1.FileSpec, by their digests.</summary>
    public const string EarlierFiles = Root + "earlier-files/";

    /// <summary>Values are copies of ResourceRecords, by instance and node.</summary>
    public const string EarlierDefinitions = Root + "earlier-definitions/";

    /// <summary>The value is a text that names the store's history; absent until it first went back in time.</summary>
    public const string History = Root + "history";

    /// <summary>Values are microkernel.v1.AgentTraitsInfo, by the full name of the agent.</summary>
    public const string AgentTraits = Root + "agents/";

    /// <summary>Values are empty: what counts is the revision of each key.</summary>
    public const string Refreshes = Root + "refreshes/";

    /// <summary>
    /// Values are empty: the revision of each key says when that name of a resource last changed its meaning.
    /// </summary>
    public const string Renames = Root + "renames/";

    public const string FenceRequests = Root + "fencing/requests/";
    public const string FenceResults = Root + "fencing/results/";
    public const string DeviceChecks = Root + "fencing/devices/";
    public const string FenceAgents = Root + "fencing/agents/";
    public const string InFlightFencings = Root + "fencing/shots/";
    public const string Arbiter = Root + "fencing/arbiter";
    public const string Grants = Root + "fencing/grants/";

    /// <summary>Values are microkernel.v1.FencingRecord; keys rise with time.</summary>
    public const string FencingHistory = Root + "fencing/history/";

    public const string Groups = Root + "groups/heads/";

    /// <summary>Values are microkernel.driver.v1.GroupEvent, under the group's name and their number.</summary>
    public const string GroupEvents = Root + "groups/events/";

    public const string HeartbeatKey = Root + "heartbeat/keys";
    public const string Notify = Root + "notify";
    public const string Formation = Root + "formation";
    public const string Drill = Root + "drill";
    public const string MemberList = Root + "member-list";
    public const string HighestRemovedId = Root + "highest-removed-id";
    public const string Authority = Root + "security/authority";
    public const string Tokens = Root + "security/tokens/";
    public const string Issued = Root + "security/issued/";
    public const string Revoked = Root + "security/revoked/";
    public const string Trust = Root + "security/trust/";
    public const string Audit = Root + "audit/";
    public const string Events = Root + "events/";

    public static string Token(string id) => Tokens + id;

    public static string IssuedCertificate(string serial) => Issued + serial;

    public static string Revocation(string serial) => Revoked + serial;

    public static string TrustOf(string node) => Trust + node;

    public static string Report(string node) => Reports + node;

    public static string Member(string node) => Members + node;

    public static string Resource(string node, string resource) => $"{Resources}{node}/{resource}";

    public static string Attribute(string node, string name) => $"{Attributes}{node}/{name}";

    public static string Rename(string resource) => Renames + resource;

    public static string Move(string resource) => Moves + resource;

    /// <summary>The end of one restart must not delete the next.</summary>
    public static string Restart(string resource, long revision) => $"{Restarts}{resource}/{revision}";

    public static string Removal(string node) => Removals + node;

    public static string Cleanup(string node, string resource) => $"{Cleanups}{node}/{resource}";

    /// <summary>Sorts as the revision does.</summary>
    public static string Deletion(long revision) => $"{Deletions}{revision:D20}";

    /// <summary>An empty name stands for all.</summary>
    public static string Refresh(ResourceOnNode scope) => $"{Refreshes}{scope.Node}/{scope.Resource}";

    public static string FenceRequest(string node) => FenceRequests + node;

    public static string FenceResult(string node) => FenceResults + node;

    public static string DeviceCheck(string device) => DeviceChecks + device;

    public static string FenceAgent(string agent) => FenceAgents + agent;

    public static string InFlightFencing(string node) => InFlightFencings + node;

    public static string Grant(string node) => Grants + node;

    public static string Group(string group) => Groups + group;

    public static string EventsOfGroup(string group) => $"{GroupEvents}{group}/";

    /// <summary>Sorts as the number does.</summary>
    public static string GroupEvent(string group, ulong sequence) => $"{EventsOfGroup(group)}{sequence:D20}";
}
