using Microkernel.Cli.Tests.Cluster;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Changes;

/// <summary>What else is written as a manifest is declared by one command.</summary>
public class CreateTests
{
    private const string Nodes =
        """
        kind: Node
        metadata: { name: vapp1 }
        ---
        kind: Resource
        metadata: { name: db }
        spec: { agent: "lsb:postgresql" }
        """;

    private const string ThreeHosts =
        """
        kind: Node
        metadata: { name: a }
        ---
        kind: Node
        metadata: { name: b }
        ---
        kind: Node
        metadata: { name: c }
        ---
        kind: Ring
        metadata: { name: hb0 }
        spec:
          addresses: [{ node: a, address: 10.20.1.1 }, { node: b, address: 10.20.1.2 }, { node: c, address: 10.20.1.3 }]
        """;

    [Fact]
    public async Task Resource_IntoANewGroup_DeclaresBoth()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Nodes);

        var run = await cluster.RunAsync(
            "create", "resource", "web", "ocf:heartbeat:apache", "configfile=/a.conf", "--group", "shop", "--monitor",
            "10s");

        var web = cluster["Resource/web"].Resource;
        Assert.Equal("Resource/web created\nGroup/shop created\n", run.Output);
        Assert.Equal(("ocf:heartbeat:apache", "/a.conf", 10L), (web.Agent, web.Parameters["configfile"],
            web.Operations[0].Interval.Seconds));
        Assert.Equal("web", Assert.Single(cluster["Group/shop"].Group.Members));
    }

    [Fact]
    public async Task Resource_IntoAGroupThatThereIs_IsItsLastMember()
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            Nodes + "\n---\nkind: Group\nmetadata: { name: shop }\nspec: { members: [db], priority: 3 }");

        await cluster.RunAsync("create", "resource", "web", "lsb:httpd", "--group", "shop");

        var shop = cluster["Group/shop"].Group;
        Assert.Equal(["db", "web"], shop.Members);
        Assert.Equal(3, shop.Priority);
    }

    [Theory]
    [InlineData("resource", "db", "lsb:other")]
    [InlineData("group", "db", "vapp1")]
    public async Task Create_NameThatIsTaken_ChangesNothing(params string[] arguments)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Nodes);

        var run = await cluster.RunAsync(["create", .. arguments]);

        Assert.Equal(ExitCodes.Refused, run.ExitCode);
        Assert.StartsWith("error: There is already a Resource named 'db'", run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Fact]
    public async Task FenceDevice_WithSecretAndNode_MakesTheNodeFenceable()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Nodes);

        var run = await CommandRun.StartAsync(
            new Surroundings { Input = "hunter2\n" },
            "create", "fence-device", "bmc1", "fence_ipmilan", "ip=10.0.9.1", "--secret", "password", "--node", "vapp1",
            "--server", cluster.Server.Address);

        Assert.Equal("Secret/bmc1 created\nFenceDevice/bmc1 created\nFencingLevel/vapp1-1 created\n", run.Output);
        Assert.DoesNotContain("hunter2", run.Output + run.Error, StringComparison.Ordinal);
        Assert.Equal("hunter2", cluster["Secret/bmc1"].Secret.Values["password"]);
        Assert.Equal(
            new SecretReference { Secret = "bmc1", Key = "password" },
            cluster["FenceDevice/bmc1"].FenceDevice.SecretParameters["password"]);
        Assert.Equal("bmc1", Assert.Single(cluster["FencingLevel/vapp1-1"].FencingLevel.Devices).Device);
    }

    [Theory]
    [InlineData("a=/dev/x b=/dev/y", "1", "files-array files-files files-export files-ip")]
    [InlineData("a=/dev/x b=/dev/y c=/dev/z", "5", "files-array files-files files-export files-ip")]
    [InlineData("a=/dev/x b=/dev/y --iscsi", "1", "files-array files-ip files-target")]
    public async Task Storage_OfTheHostsDisks_IsAGroupOnAnArrayOfTheirSessions(string disks, string level, string group)
    {
        await using var cluster = await DeclaredCluster.StartAsync(ThreeHosts);

        var run = await cluster.RunAsync(
            ["create", "storage", "files", .. disks.Split(' '), "--address", "10.1.4.150/24", "--clients", "*"]);

        var (array, target) = (cluster["Resource/files-array"].Resource, cluster["Resource/files-disk-b"].Resource);
        Assert.Equal((ExitCodes.Ok, level), (run.ExitCode, array.Parameters["level"]));
        Assert.Equal(group.Split(' '), cluster["Group/files"].Group.Members);
        Assert.Equal(("/dev/y", "10.20.1.2:3260"), (target.Parameters["lun.1.device"], target.Parameters["portals"]));
        var notes = cluster["Resource/files-disk-b"].Metadata.Annotations;
        Assert.Equal(("all", "true"), (notes["drill/ignore"], notes["status/optional"]));
        Assert.Equal(target.Parameters["iqn"], array.Parameters["on.b.leg"]);
        Assert.DoesNotContain(cluster["Secret/files-legs"].Secret.Values["password"], run.Output + run.Error);
    }

    [Theory]
    [InlineData("a=/dev/x", "2 to 16 disks")]
    [InlineData("a=/dev/x d=/dev/y", "each node once, out of a, b, c")]
    [InlineData("a=/dev/x b=sdb", "NODE=DISK: 'sdb': expected the path of a disk")]
    [InlineData("a=/dev/x b=/dev/y --portal b=nowhere", "--portal: 'nowhere': expected an IP address")]
    public async Task Storage_WithWrongDisks_CreatesNothing(string disks, string expected)
    {
        await using var cluster = await DeclaredCluster.StartAsync(ThreeHosts);

        var run = await cluster.RunAsync(
            ["create", "storage", "files", .. disks.Split(' '), "--address", "10.1.4.150/24", "--clients", "*"]);

        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Fact]
    public async Task Address_WithChecks_WaitsForThemAndIsBannedOnlyWhereTheCommandFails()
    {
        await using var cluster = await DeclaredCluster.StartAsync(ThreeHosts);

        await cluster.RunAsync("create", "address", "front", "fd00::9/64", "--check", "true", "--interface", "eth0");

        var address = cluster["Resource/front"].Resource.Parameters;
        Assert.Equal(("fd00::9", "64", "eth0"), (address["ip"], address["cidr_netmask"], address["nic"]));
        foreach (var (check, score) in new[] { ("front-check", Scores.MinusInfinity), ("front-link", 30_000) })
        {
            Assert.NotNull(cluster[$"Resource/{check}"].Resource.Clone_);
            Assert.Equal("front", cluster[$"Order/{check}-first"].Order.Then);
            var rule = cluster[$"Location/{check}-passes"].Location.Rules[0];
            Assert.Equal((score, check), (rule.Score, rule.When.Terms[0].Attribute.Attribute));
        }
    }

    [Theory]
    [InlineData("10.1.4/24", "an address")]
    [InlineData("10.1.4.0/24", "not that of its network")]
    [InlineData("10.1.4.150/33", "from 1 to 32")]
    [InlineData("10.1.4.150 --prefer d", "one of a, b, c")]
    [InlineData("10.1.4.150 --interface eth0:1", "the name of an interface")]
    [InlineData("10.1.4.150 --check ", "a shell command")]
    public async Task Address_WithWrongArguments_CreatesNothing(string arguments, string expected)
    {
        await using var cluster = await DeclaredCluster.StartAsync(ThreeHosts);

        var run = await cluster.RunAsync(["create", "address", "front", .. arguments.Split(' ')]);

        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Fact]
    public async Task FenceDevice_SecretThatNobodyGives_CreatesNothing()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Nodes);

        var run = await cluster.RunAsync("create", "fence-device", "bmc1", "fence_ipmilan", "--secret", "password");

        Assert.Equal(ExitCodes.Usage, run.ExitCode);
        Assert.Contains("password: there is no value", run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Fact]
    public async Task Constraints_ByNames_AreDeclared()
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            Nodes + "\n---\nkind: Resource\nmetadata: { name: web }\nspec: { agent: \"lsb:httpd\" }");

        await cluster.RunAsync("create", "location", "web", "vapp1", "--score", "100");
        await cluster.RunAsync("create", "colocation", "web", "db", "--score=-INFINITY");
        await cluster.RunAsync("create", "order", "db", "web");
        await cluster.RunAsync("create", "clone", "web", "--max", "2", "--promotable");

        Assert.Equal(100, cluster["Location/web-on-vapp1"].Location.Score);
        Assert.Equal(Scores.MinusInfinity, cluster["Colocation/web-with-db"].Colocation.Score);
        Assert.Equal(
            ("db", "web"), (cluster["Order/db-before-web"].Order.First, cluster["Order/db-before-web"].Order.Then));
        Assert.Equal(2u, cluster["Resource/web"].Resource.Clone_.Max);
        Assert.NotNull(cluster["Resource/web"].Resource.Clone_.Promotable);
    }

    [Fact]
    public async Task Database_WithAnAddressOnItsPrimary_NeedsNoManifest()
    {
        await using var cluster = await DeclaredCluster.StartAsync(
            Nodes + "\n---\nkind: Resource\nmetadata: { name: ip }\nspec: { agent: \"lsb:httpd\" }");

        await cluster.RunAsync("create", "clone", "db", "--promoted-max", "2", "--notify", "--ordered");
        await cluster.RunAsync("create", "colocation", "ip", "db", "--with-role", "Promoted");
        await cluster.RunAsync("create", "order", "db", "ip", "--first-action", "promote", "--asymmetrical");
        await cluster.RunAsync(
            "create", "order", "db", "ip", "--first-action", "demote", "--then-action", "stop", "--asymmetrical");

        Assert.True(cluster["Resource/db"].Resource.Clone_ is { Notify: true, Ordered: true, Promotable.Max: 2 });
        Assert.Equal(V1.Role.Promoted, cluster["Colocation/ip-with-db"].Colocation.WithRole);
        Assert.True(cluster["Order/db-promote-before-ip"].Order
            is { ThenAction: V1.OrderAction.Start, HasSymmetrical: true, Symmetrical: false });
        Assert.Equal(V1.OrderAction.Stop, cluster["Order/db-demote-before-ip"].Order.ThenAction);
    }
}
