using System.Diagnostics;
using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Decides whether systemd may start a unit on this node. It refuses if the cluster is in charge of the unit, or if
/// a core that should know does not answer. <see cref="FailureWatch"/> reports all other starts.
/// </summary>
internal sealed class StartPolicy(IDriverSession session, SystemdBus bus, UnitFiles files, GuardedUnits listed)
{
    public const string WithoutCluster = "/usr/lib/microkernel/unguard-units";

    /// <summary>How long one call may take, and for how long calls are repeated.</summary>
    private static readonly TimeSpan CoreTimeout = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>Returns why a unit must not start here; null if it may.</summary>
    public async Task<string?> FindRefusalAsync(string unit, CancellationToken ct)
    {
        var mayRestart = !(await bus.ReadAsync("microkerneld.service", ct)).IsAtRest;
        var facts = await AskCoreAsync(ct);
        for (var waited = Stopwatch.StartNew(); mayRestart && facts.Hosts.Count == 0; facts = await AskCoreAsync(ct))
        {
            if (waited.Elapsed > CoreTimeout)
            {
                return Refusal(unit, "this node's core does not answer", WithoutCluster);
            }

            await Task.Delay(RetryInterval, ct);
        }

        if (facts.Hosts.Count == 0 && listed.Holds(unit))
        {
            return Refusal(unit, "this node's core does not run", WithoutCluster);
        }

        var resources = InCharge(facts, unit);
        // A node without a quorum cannot record that it has stopped its resources.
        if (resources.Count == 0 || (facts.Quorate && resources.Exists(RunsHere)))
        {
            return null;
        }

        var others = resources.SelectMany(one => one.States.Keys).Except([session.Node]).ToList();
        if (others.Count == 0
            && (resources.Exists(one => IsLeftStopped(facts, one)) || await IsAskedForByClusterAsync(unit, ct)))
        {
            return null;
        }

        var reason = !facts.Quorate ? "this node has no quorum"
            : others.Count > 0 ? $"the cluster runs it on {string.Join(", ", others)}"
            : "the cluster decides where it starts";
        return Refusal(unit, reason, facts.Quorate ? $"mkctl unmanage {resources[0].Name}" : WithoutCluster);
    }

    /// <summary>Returns the resources that the cluster manages on this node.</summary>
    public IEnumerable<ResourceFacts> Managed(GetFactsResponse facts) =>
        facts.Resources.Where(one => one.ProbedHere && !IsLeftToPeople(facts, one));

    /// <summary>Returns the units among them that must ask before they start.</summary>
    public IEnumerable<string> AskingUnits(GetFactsResponse facts) =>
        Managed(facts).Where(one => !IsFree(facts, one)).Select(UnitOf).OfType<string>();

    /// <summary>Returns the resources that would be a second copy here, whether or not they are managed now.</summary>
    public IEnumerable<ResourceFacts> Absent(GetFactsResponse facts) =>
        facts.Resources.Where(one => one.ProbedHere && !one.States.ContainsKey(session.Node));

    /// <summary>Whether the cluster runs a unit on another node, and not on this one.</summary>
    public async Task<bool> RunsElsewhereAsync(string unit, CancellationToken ct) =>
        InCharge(await AskCoreAsync(ct), unit)
            .Exists(one => !RunsHere(one) && one.States.Values.Contains(ResourceState.Started));

    public static string Refusal(string unit, string reason, string remedy) =>
        $"{unit} is not started here, because {reason}. To start it by hand, first run: {remedy}\n";

    private bool RunsHere(ResourceFacts resource) =>
        resource.States.GetValueOrDefault(session.Node) == ResourceState.Started;

    private bool IsLeftStopped(GetFactsResponse facts, ResourceFacts resource) =>
        resource.Meta.GetValueOrDefault("target-role") == "Stopped"
        || resource.Meta.GetValueOrDefault("stop-all-resources") == "true"
        || !facts.Hosts.Any(host => host.Name == session.Node && host.Online);

    /// <summary>Returns the resources of a unit; none if a person may start it, or if all nodes may run it.</summary>
    private List<ResourceFacts> InCharge(GetFactsResponse facts, string unit)
    {
        var resources = facts.Resources.Where(resource => unit == UnitOf(resource)).ToList();
        return resources.Exists(resource => IsFree(facts, resource)) ? [] : resources;
    }

    public string? UnitOf(ResourceFacts resource) => resource.Agent.Split(':', 2) switch
    {
        ["systemd", var name] => files.FullName(name),
        ["lsb" or "service", var script] => files.OfScript(script),
        _ => null,
    };

    private bool IsFree(GetFactsResponse facts, ResourceFacts resource) => IsLeftToPeople(facts, resource)
        || (int.TryParse(resource.Meta.GetValueOrDefault("clone-max"), out var max) && max >= facts.Hosts.Count);

    private bool IsLeftToPeople(GetFactsResponse facts, ResourceFacts resource) =>
        facts.Maintenance || !facts.Hosts.Any(host => host.Name == session.Node && !host.Maintenance)
        || resource.Meta.GetValueOrDefault("is-managed") != "true"
        // An operator may move a service by hand from a node that is in maintenance.
        || facts.Hosts.Any(host => host.Maintenance && resource.States.ContainsKey(host.Name));

    /// <summary>Whether the start comes from a unit that the cluster has here, or from an agent's systemctl.</summary>
    private async Task<bool> IsAskedForByClusterAsync(string unit, CancellationToken ct)
    {
        var causes = await bus.ReadWithAsync(unit, one => [.. one.WantedBy, .. one.Triggers, .. one.Parts], ct);
        return causes.Exists(UnitOverride.Applies)
            || HostProcess.All().Where(process => process.Name == "systemctl" && IsOfAgent(process))
                .SelectMany(process => process.ReadArguments()).Select(files.FullName)
                .Any(named => causes.Exists(cause => named == cause.Name || named == cause.Id));
    }

    private static bool IsOfAgent(HostProcess process) => process.Parent == Environment.ProcessId
        || (HostProcess.Find(process.Parent) is { } parent && IsOfAgent(parent));

    private Task<GetFactsResponse> AskCoreAsync(CancellationToken ct) => AskCoreAsync(withResources: true, ct);

    /// <summary>Returns no hosts if the core does not answer.</summary>
    public async Task<GetFactsResponse> AskCoreAsync(bool withResources, CancellationToken ct)
    {
        if (session.CoreSocket.Length == 0)
        {
            return new();
        }

        try
        {
            using var core = DriverSocketChannel.Open(session.CoreSocket);
            return await new FactsService.FactsServiceClient(core).GetFactsAsync(
                new() { WithResources = withResources }, deadline: DateTime.UtcNow + CoreTimeout,
                cancellationToken: ct);
        }
        catch (RpcException)
        {
            return new();
        }
    }
}
