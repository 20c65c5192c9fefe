using Etcdserverpb;
using Google.Protobuf;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.Node.V1;
using Cluster = Microkernel.EndToEnd.Clusters.Cluster;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>
/// Works around a bug of 0.1.0. After two quick elections, the first leader can overwrite the record of the second,
/// whose orders are then refused until there is another election.
/// </summary>
internal static class StaleLeaderRecord
{
    private static readonly ByteString Key = ByteString.CopyFromUtf8("/microkernel/leader");

    /// <summary>Waits. If that times out because of the bug, restarts the leader's core and waits again.</summary>
    public static async Task<T> WaitAsync<T>(Cluster cluster, Func<Task<T>> wait)
    {
        try
        {
            return await wait();
        }
        catch (TimeoutException)
        {
            if (await StuckLeaderAsync(cluster) is not { } leader)
            {
                throw;
            }

            await leader.Core.KillAsync();
            await leader.Core.StartAsync();
            return await wait();
        }
    }

    private static async Task<ClusterNode?> StuckLeaderAsync(Cluster cluster)
    {
        var status = await cluster.StatusAsync(Scenario.Observer);
        if (status.Nodes.SingleOrDefault(node => node.Leader) is not { Version: "0.1.0" } leader)
        {
            return null;
        }

        using var channel = await CoreSocket.OpenAsync(cluster[leader.Name].Host);
        var stored = await new KV.KVClient(channel).RangeAsync(new RangeRequest { Key = Key });
        var record = LeaderRecord.Parser.ParseFrom(stored.Kvs.Single().Value);
        return record.Term < status.Term ? cluster[leader.Name] : null;
    }
}
