using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>Recognizes the objects of a PostgreSQL database by the labels that its recipe gives them.</summary>
public static class Databases
{
    /// <summary>The agent of the resource that has the database's name.</summary>
    public const string GatewayAgent = "etcd:gateway";

    /// <summary>The label with the database's name.</summary>
    public const string Label = "postgres";

    /// <summary>The gateway's label with PostgreSQL's port.</summary>
    public const string PortLabel = "postgres-port";

    /// <summary>Returns the database that a resource is a part of, or null.</summary>
    /// <param name="resource">The resource.</param>
    /// <param name="find">Returns the resource of a name, or null.</param>
    public static DatabaseReference? Of(V1.Object resource, Func<string, V1.Object?> find)
    {
        if (!resource.Metadata.Labels.TryGetValue(Label, out var name)
            || find(name) is not { Resource.Agent: GatewayAgent } gateway
            || !gateway.Metadata.Labels.TryGetValue(PortLabel, out var port))
        {
            return null;
        }

        var ip = find($"{name}-ip")?.Resource.Parameters.GetValueOrDefault("ip");
        var host = ip?.Contains(':', StringComparison.Ordinal) == true ? $"[{ip}]" : ip;
        return new() { Name = name, Address = host is null ? "" : $"{host}:{port}" };
    }

    /// <summary>Tells whether a resource stands for a whole database.</summary>
    public static bool IsDatabase(this ResourceStatus resource) => resource.Database?.Name == resource.Name;
}
