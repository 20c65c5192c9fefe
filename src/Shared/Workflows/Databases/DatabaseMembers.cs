using Microkernel.Model;
using Microkernel.Model.Reports;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>The members of a database, as one status shows them.</summary>
public sealed record DatabaseMembers(GetStatusResponse Status, ResourceStatus Gateway)
{
    public string Name => Gateway.Name;

    public string? Primary => Gateway.Instances.FirstOrDefault(one => one.Promoted)?.Node;

    public IEnumerable<string> Replicas => Gateway.Instances.Where(one => !one.Promoted).Select(one => one.Node);

    /// <summary>Gets a replica that could take over now.</summary>
    public InstanceStatus? Successor =>
        Gateway.Instances.FirstOrDefault(one => one is { Promoted: false, PromotionScore: > 0 });

    /// <summary>Gets why an administrator has told the cluster to leave it alone; null if nobody has.</summary>
    public string? Hold => !Gateway.Managed ? $"{Name} is in maintenance or not managed"
        : Status.Nodes.FirstOrDefault(node => node.Maintenance && Gateway.Nodes.Contains(node.Name)) is { } held
            ? $"{held.Name} is in maintenance"
        : null;

    private string? AgainstTurns => Primary is null ? "it has no primary"
        : !Replicas.Any() ? "it has no replica"
        : Gateway.Nodes.FirstOrDefault(node => Status.LastRestartOf(Name, node) is null) is { } silent
            ? $"Patroni or its keeper does not answer on {silent}"
        : null;

    /// <summary>Gets what each member is doing, for people.</summary>
    public string Details => string.Join("; ", Gateway.Instances.Select(one => $"{one.Node}: {one.Detail}"));

    /// <summary>Returns null if no database has the name.</summary>
    public static DatabaseMembers? Find(GetStatusResponse status, string name) =>
        status.Resources.FirstOrDefault(one => one.Name == name && one.IsDatabase()) is { } gateway
            ? new(status, gateway)
            : null;

    /// <exception cref="MistakeException">It is held, or all its members would have to stop together.</exception>
    public void RequireRestartable()
    {
        if (Hold is { } hold)
        {
            throw Mistakes.Refused("", $"{Name} cannot be restarted while {hold}", "End that first.");
        }

        if (AgainstTurns is { } reason)
        {
            throw Mistakes.Refused(
                "", $"The members of {Name} cannot restart in turn, because {reason}",
                $"Repair that, or stop all members together with 'mkctl restart {Name} --force'.");
        }
    }

    public static MistakeException NotFound(string name) =>
        Mistakes.NotFound("database", $"No database is named '{name}'", "See 'mkctl status'.");
}
