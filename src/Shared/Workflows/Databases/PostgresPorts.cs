using Microkernel.Model;

namespace Microkernel.Workflows;

/// <summary>The ports of databases. Each further database takes the next port for its gateway and Patroni.</summary>
public static class PostgresPorts
{
    internal const int GatewayFirst = 2379, ApiFirst = 8008;

    /// <summary>Returns the ports of PostgreSQL and Patroni if the object is a database's gateway.</summary>
    public static IEnumerable<int> Of(V1.Object declared) =>
        int.TryParse(declared.Metadata.Labels.GetValueOrDefault(Databases.PortLabel), out var database)
        && int.TryParse(declared.Resource?.Parameters.GetValueOrDefault("port"), out var gateway)
            ? [database, ApiFirst + gateway - GatewayFirst]
            : [];
}
