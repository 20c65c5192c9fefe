using Microkernel.Cli.Tests.Cluster;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

public sealed class RollingRestartTests
{
    [Theory]
    [InlineData(2, "replica primary replica")]
    [InlineData(3, "replica primary replica replica")]
    public async Task Restart_ForALowerLimit_GoesOnUntilTheReplicaHasIt(int replicaRestartsNeeded, string expected)
    {
        await using var cluster = await ScriptedCluster.StartAsync();
        var declared = new V1.Object
        {
            Metadata = new() { Name = "pg" },
            Resource = new() { Agent = Databases.GatewayAgent },
        };
        cluster.Answer<ListRequest>(_ => new ListResponse { Objects = { declared } })
            .Answer<InstructResourceRequest>(_ => new InstructResourceResponse { Succeeded = true })
            .Answer<GetStatusRequest>(_ => Status());

        var run = await cluster.RunAsync("restart", "pg");

        Assert.Equal((ExitCodes.Ok, expected), (run.ExitCode, string.Join(' ', Restarts().Select(one => one.Node))));

        IEnumerable<InstructResourceRequest> Restarts() => cluster.Requests.OfType<InstructResourceRequest>();

        NodeStatus Node(string name)
        {
            var last = Restarts().LastOrDefault(one => one.Node == name)?.Arguments["id"] ?? "none";
            return new() { Name = name, Attributes = { ["restarted:pg"] = last } };
        }

        GetStatusResponse Status()
        {
            var isPending = Restarts().Count(one => one.Node == "replica") < replicaRestartsNeeded;
            var database = new ResourceStatus
            {
                Name = "pg",
                Agent = Databases.GatewayAgent,
                Managed = true,
                Database = new() { Name = "pg" },
                Nodes = { "primary", "replica" },
            };
            database.Instances.Add(new InstanceStatus { Node = "primary", Promoted = true });
            database.Instances.Add(new InstanceStatus
            {
                Node = "replica",
                PromotionScore = 1,
                Detail = isPending ? "restart pending for max_connections" : "",
            });
            return new() { Quorate = true, Nodes = { Node("primary"), Node("replica") }, Resources = { database } };
        }
    }
}
