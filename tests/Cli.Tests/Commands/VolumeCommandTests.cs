using Microkernel.Cli.Commands.Guests;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>The pool fast has 100 MiB free, the volume data, the guest web, and the data of a deleted volume.</summary>
public class VolumeCommandTests
{
    [Theory]
    [InlineData("create pool slow a=/dev/sdc", "2 disks")]
    [InlineData("create volume new fast:100M", "4M too little")]
    [InlineData("create volume new fast:20", "such as fast:20G")]
    [InlineData("create volume new slow:20M", "no pool named 'slow'")]
    [InlineData("create volume old fast:20M", "still holds the data of old")]
    [InlineData("create vm mail --memory 1G --disk fast:48M --disk fast:48M", "4M too little")]
    [InlineData("create vm mail --memory 1G --disk fast:8M --image /image", "at least 24M")]
    [InlineData("create volume new fast:8M --nfs c --address 10.0.0.9", "--directory")]
    [InlineData("create volume new fast:8M --nfs c --directory /srv", "the address for clients")]
    [InlineData("create volume new fast:8M --iscsi c --directory /srv", "neither --directory")]
    [InlineData("create volume new fast:8M --iscsi c --address 10.0.0.9", "no iscsi driver")]
    [InlineData("volume grow data 8M", "cannot shrink")]
    [InlineData("volume grow data 120M", "4M too little")]
    [InlineData("volume destroy data", "--yes")]
    [InlineData("volume destroy web-disk0 --yes", "web uses web-disk0")]
    [InlineData("pool delete fast", "has the volume data")]
    public async Task Command_ThatCannotSucceedOrIsNotConfirmed_ChangesNothing(string line, string words)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync(line.Split(' '));

        Assert.Contains(words, run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(
            cluster.Requests, one => one is ApplyRequest or DeleteRequest
                or InstructResourceRequest { Command: "admin-destroy" });
    }

    [Fact]
    public async Task List_ShowsTheDataOfADeletedVolume()
    {
        await using var cluster = await StartAsync();

        Assert.Matches(@"old +fast +1\.5G +- +deleted, data kept", (await cluster.RunAsync("volume", "list")).Output);
    }

    private static NodeStatus Node(string name) => new()
    {
        Name = name,
        State = NodeState.Online,
        Drivers = { new DriverStatus { Name = "libvirt" } },
        Attributes = { ["pool:fast"] = "1680 100 data=16 old=1536 web-disk0=16" },
    };

    private static async Task<ScriptedCluster> StartAsync()
    {
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Nodes = { Node("a"), Node("b") } });
        cluster.Answer<InstructResourceRequest>(_ => new InstructResourceResponse { Succeeded = true, Reason = "24" });
        cluster.Answer<ListRequest>(_ => new ListResponse
        {
            Objects =
            {
                new V1.Object { Metadata = new() { Name = "a" }, Node = new() },
                StorageObjects.Pool("fast", [("a", "/dev/sdb", "10.0.0.1"), ("b", "/dev/sdb", "10.0.0.2")]),
                StorageObjects.Volume("data", Storage.ParseSpace("", "fast:16M")),
                StorageObjects.Volume("web-disk0", Storage.ParseSpace("", "fast:16M")),
                GuestObjects.Guest("web", new() { ["volumes"] = "web-disk0" }),
            },
        });
        return cluster;
    }
}
