using Microkernel.Rpc;
using Microkernel.Store;
using Microkernel.Store.Etcd;
using Microkernel.Store.Replication;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.StoreServer;

/// <summary>Serves the etcd v3 API.</summary>
public static class StoreEndpointExtensions
{
    /// <summary>Maps etcd's KV, Watch, Lease, Cluster, Maintenance and Auth services.</summary>
    /// <remarks>What etcd has beyond that (users and roles, Lock, Election) answers UNIMPLEMENTED.</remarks>
    /// <param name="endpoints">Where to map them.</param>
    /// <returns>The same, for further calls.</returns>
    public static IEndpointRouteBuilder MapEtcdApi(this IEndpointRouteBuilder endpoints)
    {
        ArgumentNullException.ThrowIfNull(endpoints);
        var requireLeader = endpoints.ServiceProvider.GetRequiredService<LeaderRequirement>();
        var store = endpoints.ServiceProvider.GetRequiredService<ReplicatedKeyValueStore>();
        var requireRoom = new ClientQuota(store, requireLeader);
        endpoints.MapUntyped<KvService>(requireRoom);
        endpoints.MapUntyped<WatchService>();
        endpoints.MapUntyped<LeaseService>(requireRoom);
        endpoints.MapUntyped<ClusterService>(requireLeader);
        endpoints.MapUntyped<MaintenanceService>(requireLeader);
        endpoints.MapUntyped<AuthService>();
        return endpoints;
    }
}
