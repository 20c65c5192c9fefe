using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Decides whether systemd may start a unit on this node. It refuses only if the core confirms that the cluster is in
/// charge of the unit. <see cref="FailureWatch"/> reports all other starts.
/// </summary>
internal sealed class StartPolicy(IDriverSession session, SystemdBus bus, UnitFiles files)
{
    /// <summary>Returns why a unit must not start here; null if it may.</summary>
    public async Task<string?> FindRefusalAsync(string unit, CancellationToken ct)
    {
        var facts = await AskCoreAsync(ct);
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
        var remedy = facts.Quorate ? $"mkctl unmanage {resources[0].Name}" : "systemctl stop microkernel-driver-ocf";
        return $"{unit} is not started here, because {reason}. To start it by hand, first run: {remedy}\n";
    }

    /// <summary>Whether the cluster runs a unit on another node, and not on this one.</summary>
    public async Task<bool> RunsElsewhereAsync(string unit, CancellationToken ct) =>
        InCharge(await AskCoreAsync(ct), unit)
            .Exists(one => !RunsHere(one) && one.States.Values.Contains(ResourceState.Started));

    private bool RunsHere(ResourceFacts resource) =>
        resource.States.GetValueOrDefault(session.Node) == ResourceState.Started;

    private bool IsLeftStopped(GetFactsResponse facts, ResourceFacts resource) =>
        resource.Meta.GetValueOrDefault("target-role") == "Stopped"
        || resource.Meta.GetValueOrDefault("stop-all-resources") == "true"
        || !facts.Hosts.Any(host => host.Name == session.Node && host.Online);

    /// <summary>Returns the resources of a unit; none if a person may start it, or if all nodes may run it.</summary>
    private List<ResourceFacts> InCharge(GetFactsResponse facts, string unit)
    {
        var resources = facts.Resources.Where(resource => unit == resource.Agent.Split(':', 2) switch
        {
            ["systemd", var name] => files.FullName(name),
            ["lsb" or "service", var script] => files.OfScript(script),
            _ => null,
        }).ToList();
        var isMember = facts.Hosts.Any(host => host.Name == session.Node && !host.Maintenance);
        return isMember && !facts.Maintenance && !resources.Exists(IsFree) ? resources : [];

        bool IsFree(ResourceFacts resource) => resource.Meta.GetValueOrDefault("is-managed") != "true"
            || (int.TryParse(resource.Meta.GetValueOrDefault("clone-max"), out var max) && max >= facts.Hosts.Count)
            // An operator may move a service by hand from a node that is in maintenance.
            || facts.Hosts.Any(host => host.Maintenance && resource.States.ContainsKey(host.Name));
    }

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

    private async Task<GetFactsResponse> AskCoreAsync(CancellationToken ct)
    {
        if (session.CoreSocket.Length == 0)
        {
            return new();
        }

        try
        {
            using var core = DriverSocketChannel.Open(session.CoreSocket);
            return await new FactsService.FactsServiceClient(core).GetFactsAsync(
                new() { WithResources = true }, cancellationToken: ct);
        }
        catch (RpcException)
        {
            return new();
        }
    }
}
