using Microkernel.Cli.Tests.Cluster;
using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Pools;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>Each file in 0.2.0/ has a command line, and below it what that has declared since then.</summary>
public class RecipeObjectsTests
{
    private static readonly string Released = Path.Combine(Site.Folder, "0.2.0");

    public static TheoryData<string> Files => [.. new DirectoryInfo(Released).GetFiles().Select(file => file.Name)];

    [Theory]
    [MemberData(nameof(Files))]
    public async Task Create_DeclaresTheReleasedObjects(string file)
    {
        var parts = File.ReadAllText(Path.Combine(Released, file)).Split('\n', 2);
        await using var cluster = await Site.StartAsync();

        await cluster.RunAsync(ArgumentsOf(parts[0]));

        Assert.Equal(parts[1], DeclaredIn(cluster));
    }

    [Fact]
    public async Task Create_WithoutTheSidecar_ReplacesNothingThatWasCreatedMeanwhile()
    {
        await using var cluster = await Site.StartAsync();

        await cluster.RunAsync("create", "address", "front", "10.1.4.150/24", "--dry-run");

        var address = Assert.Single(cluster.Requests.OfType<ApplyRequest>().First().Objects);
        Assert.Equal(Defaults.CreateOnlyRevision, address.Metadata.Revision);
    }

    [Fact]
    public async Task Create_TheClusterExpandsRecipes_DeclaresWhatItAnswers()
    {
        var objects = StorageObjects.Mount("answered", "/srv");
        await using var cluster = await Site.StartAsync();
        cluster.Answer<ExpandRequest>(_ => new ExpandResponse { Objects = { objects } });

        await cluster.RunAsync("create", "volume", "new", "fast:8M", "--dry-run");

        Assert.Equal(ManifestWriter.ToYaml(objects), DeclaredIn(cluster));
    }

    [Fact]
    public async Task Service_IsAGroupThatStartsItsAddressFirst()
    {
        var recipe = new ServiceRecipe { Name = "mail", Address = "10.1.4.151/24", Agent = "systemd:postfix" };

        var objects = (await Site.ExpandAsync(new() { Service = recipe })).Objects;

        Assert.Equal(["ip=10.1.4.151", "cidr_netmask=24"], ParametersOf(objects[0]));
        Assert.Equal("systemd:postfix", objects[1].Resource.Agent);
        Assert.Equal(["mail-ip", "mail-service"], objects[2].Group.Members);
    }

    [Fact]
    public async Task DefinedGuest_ThatMigratesLive_GetsADiskThatBothHostsWrite()
    {
        var recipe = new DefinedGuestRecipe { Name = "mail", Definition = "/etc/mail.xml", LiveMigration = true };
        recipe.Hosts.AddRange([new() { Node = "vapp1", Disk = "/dev/a" }, new() { Node = "vapp2", Disk = "/dev/a" }]);

        var objects = (await Site.ExpandAsync(new() { DefinedGuest = recipe })).Objects;

        Assert.Equal(["mail-disk", "mail", "mail-with-disk", "disk-then-mail"], objects.Select(o => o.Name()));
        Assert.Equal(
            [
                "dual-primary=true", "on.vapp1.address=10.20.1.1:7789", "on.vapp2.address=10.20.1.2:7789",
                "volume.0.device=/dev/drbd0", "volume.0.disk=/dev/a", "create-metadata=if-missing",
                "initial-source=vapp1",
            ],
            ParametersOf(objects[0]));
        Assert.True(objects[0].Resource.Clone_.Promotable.Max == 2 && objects[1].Resource.AllowMigrate);
    }

    [Theory]
    [InlineData("1M")]
    [InlineData("98303m")]
    [InlineData("20G")]
    [InlineData("2TiB")]
    public void Volume_TakesTheSpaceThatTheDriverAllocates(string size)
    {
        var dataMiB = PoolContents.InExtents(AgentSize.ParseMiB(size)!.Value);

        Assert.Equal(dataMiB + PoolContents.MetadataMiB(dataMiB), Pool.FootprintOf(AgentSize.ParseMiB(size)!.Value));
    }

    internal static string[] ArgumentsOf(string comment) =>
    [
        .. comment.Split(' ').Skip(2).Select(word => word is ['.', '/', ..] ? Path.Combine(Site.Folder, word) : word),
        "--dry-run",
    ];

    internal static string DeclaredIn(ScriptedCluster cluster)
    {
        var objects = cluster.Requests.OfType<ApplyRequest>().First().Objects;
        foreach (var secret in objects.Where(o => o.Secret?.Values.ContainsKey("password") == true))
        {
            secret.Secret.Values["password"] = $"{secret.Secret.Values["password"].Length} random characters";
        }

        // The mark is a condition of the write, and is not stored.
        foreach (var created in objects.Where(o => o.Metadata.Revision == Defaults.CreateOnlyRevision))
        {
            created.Metadata.Revision = 0;
        }

        return ManifestWriter.ToYaml(objects);
    }

    private static IEnumerable<string> ParametersOf(V1.Object resource) =>
        resource.Resource.Parameters.Select(parameter => $"{parameter.Key}={parameter.Value}");
}
