using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands.Contract;

/// <summary>
/// The cluster of these tests: the group site, mail, and a database with its address; all on n1 but the replica.
/// </summary>
internal static class Office
{
    private const string Objects =
        """
        Resource ip; Resource web; Group site = members: [ip, web]; Resource mail;
        Resource db = clone: { promotable: { max: 1 } }; Resource db-ip;
        Colocation address-with-primary = resource: db-ip, with: db, withRole: promoted, score: INFINITY
        """;

    /// <summary>Starts it, and runs commands that must succeed.</summary>
    public static async Task<SimulatedCluster> AfterAsync(string commands = "")
    {
        var cluster = await SimulatedCluster.StartAsync(Objects);
        await cluster.PrepareAsync(commands);
        return cluster;
    }
}
