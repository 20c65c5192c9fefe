using Microkernel.V1;

namespace Microkernel.Model.Reports;

/// <summary>Reads what the gateway of a database reports of each member.</summary>
public static class DatabaseReports
{
    /// <summary>Returns the id of a member's last restart; null if its keeper cannot be asked for one.</summary>
    public static string? LastRestartOf(this GetStatusResponse status, string database, string node) =>
        AttributeOf(status, node, $"restarted:{database}");

    /// <summary>Tells whether a setting waits for a member's restart. A gateway of 0.4.0 only says so.</summary>
    public static bool AwaitsRestart(this GetStatusResponse status, string database, InstanceStatus member) =>
        AttributeOf(status, member.Node, $"restart-pending:{database}") is not null
        || member.Detail.Contains("restart pending", StringComparison.Ordinal);

    private static string? AttributeOf(GetStatusResponse status, string node, string name) =>
        status.Nodes.FirstOrDefault(one => one.Name == node)?.Attributes.GetValueOrDefault(name);
}
