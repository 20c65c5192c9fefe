using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Commands;

/// <summary>The pool fast has 100 MiB free, the volume data, the guest web, and the data of a deleted volume.</summary>
public class VolumeCommandTests
{
    [Theory]
    [InlineData("create pool slow a=/dev/sdc", "2 disks")]
    [InlineData("create volume new fast:100M", "4M too little")]
    [InlineData("create volume new fast", "such as fast:20G")]
    [InlineData("create volume new slow:20M", "no pool named 'slow'")]
    [InlineData("create volume old fast:20M", "still holds the data of old")]
    [InlineData("create vm mail --memory 1G --disk fast:48M --disk fast:48M", "4M too little")]
    [InlineData("create vm mail --memory 1G --disk fast:8M --image /image", "at least 24M")]
    [InlineData("create vm mail --memory 1G --disk fast:8M --user-data /bin/sh", "unpack a compressed file")]
    [InlineData("create volume new fast:8M --nfs c --address 10.0.0.9", "--directory")]
    [InlineData("create volume new fast:8M --nfs c --directory /srv", "--address: expected an address")]
    [InlineData("create volume new fast:8M --nfs c --directory /srv --address 10.1.4/24", "expected an address")]
    [InlineData("create volume new fast:8M --nfs c --directory /srv --address 10.1.4.9/99", "a prefix length")]
    [InlineData("create volume new fast:8M --iscsi c --directory /srv", "neither a directory")]
    [InlineData("create volume new fast:8M --iscsi c --address 10.0.0.9", "no iscsi driver")]
    [InlineData("create volume snapshots fast:8M", "LVM's 'snapshot'")]
    [InlineData("create volume new fast:8M --directory /mnt/", "that of other-files")]
    [InlineData("volume grow data 8M", "cannot shrink")]
    [InlineData("volume grow data 120M", "4M too little")]
    [InlineData("volume destroy data", "--yes")]
    [InlineData("volume destroy web-disk0 --yes", "web uses web-disk0")]
    [InlineData("pool resolve fast --keep a", "b has its disk")]
    [InlineData("pool resolve fast --keep c", "a host on which fast runs")]
    [InlineData("pool delete fast", "has the volume data")]
    public async Task Command_ThatCannotSucceedOrIsNotConfirmed_ChangesNothing(string line, string words)
    {
        await using var cluster = await StartAsync(StorageObjects.Mount("other", "/mnt"));

        var run = await cluster.RunAsync(line.Split(' '));

        Assert.Contains(words, run.Error, StringComparison.Ordinal);
        Assert.DoesNotContain(
            cluster.Requests, one => one is ApplyRequest or DeleteRequest
                or InstructResourceRequest { Command: "admin-destroy" });
    }

    [Theory]
    [InlineData("create volume new fast:8M", "new")]
    [InlineData("create vm mail --memory 1G --disk fast:24M --image /image", "mail-disk0")]
    public async Task Creation_WhileTheOtherHostIsOff_MakesAndAwaitsOneCopy(string line, string volume)
    {
        await using var cluster = await StartAsync();
        var off = new NodeStatus(Node("a")) { State = NodeState.Offline };
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Quorate = true, Nodes = { off, Node("b") } });
        cluster.Answer<ApplyRequest>(_ => new ApplyResponse());
        cluster.Answer<WaitRequest>(_ => new WaitResponse { Reached = true });

        var run = await cluster.RunAsync(line.Split(' '));

        Assert.Contains($"Only b has {volume}", run.Error, StringComparison.Ordinal);
        Assert.Equal("b", cluster.Requests.OfType<WaitRequest>().First().Storage.SingleCopies[volume]);
    }

    [Fact]
    public async Task Resolve_WithTheOtherDiskLost_InstructsOnlyTheVolumesThatWait()
    {
        await using var cluster = await StartAsync();
        var (kept, lost) = (Node("a"), Node("b"));
        lost.Attributes.Clear();
        kept.Attributes["volume:data"] = "16 Secondary partial";
        kept.Attributes["volume:web-disk0"] = "16 Primary complete";
        kept.Attributes["promotion:web-disk0"] = "10000";
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Quorate = true, Nodes = { kept, lost } });

        await cluster.RunAsync("pool", "resolve", "fast", "--keep", "a", "--yes");

        var asked = cluster.Requests.OfType<InstructResourceRequest>().Single();
        Assert.Equal(("a", "data", "resolve"), (asked.Node, asked.Resource, asked.Command));
    }

    [Fact]
    public async Task List_ShowsTheDataOfADeletedVolume()
    {
        await using var cluster = await StartAsync();

        var list = await cluster.RunAsync("volume", "list");

        Assert.Matches(@"old +fast +1\.5G +- +- +deleted, data kept", list.Output);
    }

    [Theory]
    [InlineData("files", "data data-files")]
    [InlineData("nfs", "data data-files data-nfs data-ip")]
    [InlineData("iscsi", "data data-ip data-target")]
    public async Task Destroy_DeletesWhatWasCreatedWithTheVolume(string use, string deleted)
    {
        await using var cluster = await StartAsync(UsersOfData(use));

        await cluster.RunAsync("volume", "destroy", "data", "--yes");

        Assert.Equal(deleted.Split(' '), Deleted(cluster).Where(name => !IsConstraint(name)));

        static bool IsConstraint(string name) => name.Split('-').Any(word => word is "with" or "after");
    }

    [Theory]
    [InlineData("files", "data-files", "device", "/dev/sdc1", "data-files uses data")]
    [InlineData("nfs", "data-nfs", "directory", "/srv/other", "data-nfs uses data")]
    [InlineData("nfs", "data-ip", "ip", "10.0.0.80", "data-ip uses data")]
    [InlineData("iscsi", "data-ip", "ip", "10.0.0.80", "data-ip uses data")]
    [InlineData("iscsi", "data-target", "lun.2.device", "/dev/sdc1", "data-ip uses data")]
    public async Task Destroy_AResourceOfAFittingNameServesSomethingElse_IsRefused(
        string use, string resource, string parameter, string value, string words)
    {
        var users = UsersOfData(use);
        users.First(o => o.Metadata.Name == resource).Resource.Parameters[parameter] = value;

        await AssertDestroyIsRefusedAsync(users, words);
    }

    [Theory]
    [InlineData("data-ip", "ocf:heartbeat:IPaddr2")]
    [InlineData("data-files", "systemd:smbd")]
    [InlineData("data-nfs", "systemd:nfs-server")]
    [InlineData("data-target", "systemd:backup")]
    public Task Destroy_AUsersOwnResourceHasAFittingName_IsRefused(string name, string agent) =>
        AssertDestroyIsRefusedAsync(
            [
                StorageObjects.Resource(name, agent, new() { ["ip"] = "10.0.0.9" }),
                .. StorageObjects.Needs(name, "data"),
            ],
            $"{name} uses data");

    [Fact]
    public Task Destroy_AGuestNamesItWithoutATie_IsRefused() => AssertDestroyIsRefusedAsync(
        [StorageObjects.Resource("mail", GuestObjects.Agent, new() { ["volumes"] = "data" })], "mail uses data");

    [Theory]
    [InlineData("Secondary", true)]
    [InlineData("Primary", false)]
    public async Task Destroy_OfAGuestsEarlierDisk_TakesItsTiesAlongOnceItIsClosed(string role, bool isDeleted)
    {
        await using var cluster = await StartAsync(GuestObjects.Uses("web", "data"));
        var host = new NodeStatus(Node("a")) { Attributes = { ["volume:data"] = $"16 {role} complete" } };
        cluster.Answer<GetStatusRequest>(_ => new GetStatusResponse { Quorate = true, Nodes = { host, Node("b") } });

        await cluster.RunAsync("volume", "destroy", "data", "--yes");

        string[] all = ["data", "web-with-data", "web-after-data", "web-needs-good-copy-of-data"];
        Assert.Equal(isDeleted ? all : [], Deleted(cluster).Intersect(all));
    }

    [Fact]
    public async Task Set_OfAGuestsVolumes_TiesItToTheNewOne()
    {
        await using var cluster = await StartAsync();
        var guest = GuestObjects.Guest("web", new() { ["volumes"] = "web-disk0" })[0];
        cluster.Answer<GetRequest>(_ => new GetResponse { Object = guest });
        cluster.Answer<ApplyRequest>(_ => new ApplyResponse());

        await cluster.RunAsync("set", "resource/web", "volumes=data", "--force");

        Assert.Equal(
            ["web", "web-with-data", "web-after-data", "web-needs-good-copy-of-data"],
            cluster.Requests.OfType<ApplyRequest>().First().Objects.Select(one => one.Metadata.Name));
    }

    [Fact]
    public async Task DeleteGuest_KeepsASecretOfAFittingNameThatItDoesNotUse()
    {
        await using var cluster = await StartAsync(
            new V1.Object { Metadata = new() { Name = GuestObjects.SecretOf("web") }, Secret = new() });

        await cluster.RunAsync("vm", "delete", "web");

        Assert.Contains("web", Deleted(cluster));
        Assert.DoesNotContain(GuestObjects.SecretOf("web"), Deleted(cluster));
    }

    private static async Task AssertDestroyIsRefusedAsync(V1.Object[] users, string words)
    {
        await using var cluster = await StartAsync(users);

        var run = await cluster.RunAsync("volume", "destroy", "data", "--yes");

        Assert.Contains($"{words};", run.Error, StringComparison.Ordinal);
        Assert.Empty(Deleted(cluster));
    }

    private static IEnumerable<string> Deleted(ScriptedCluster cluster) =>
        cluster.Requests.OfType<DeleteRequest>().SelectMany(request => request.Objects).Select(one => one.Name);

    private static V1.Object[] UsersOfData(string use) => use switch
    {
        "nfs" => VolumeExport.At("data", "10.0.0.9/24").Nfs("/srv", "client"),
        "iscsi" => VolumeExport.At("data", "10.0.0.9/24").Iscsi("client"),
        _ => StorageObjects.Mount("data", "/srv"),
    };

    private static NodeStatus Node(string name) => new()
    {
        Name = name,
        State = name == "a" ? NodeState.Online : NodeState.Joining,
        Drivers = { new DriverStatus { Name = "libvirt" } },
        Attributes = { ["pool:fast"] = "1680 100 data=16 old=1536 web-disk0=16" },
    };

    private static async Task<ScriptedCluster> StartAsync(params V1.Object[] more)
    {
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ =>
            new GetStatusResponse { Quorate = true, Nodes = { Node("a"), Node("b") } });
        cluster.Answer<InstructResourceRequest>(_ => new InstructResourceResponse { Succeeded = true, Reason = "24" });
        cluster.Answer<DeleteRequest>(_ => new DeleteResponse());
        cluster.Answer<ListRequest>(_ => new ListResponse
        {
            Objects =
            {
                new V1.Object { Metadata = new() { Name = "a" }, Node = new() },
                StorageObjects.Pool("fast", [("a", "/dev/sdb", "10.0.0.1"), ("b", "/dev/sdb", "10.0.0.2")]),
                StorageObjects.Volume("data", new() { ["pool"] = "fast", ["size"] = "16M" }),
                StorageObjects.Volume("web-disk0", new() { ["pool"] = "fast", ["size"] = "16M" }),
                GuestObjects.Guest("web", new() { ["volumes"] = "web-disk0" }),
                more,
            },
        });
        return cluster;
    }
}
