using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

public sealed class ContainerRecipeTests
{
    private static ContainerRecipe Shop =>
        new() { Name = "shop", Address = "10.1.4.150/24", Image = "shop", Volume = "fast:16M", Data = "/data" };

    [Fact]
    public async Task Image_WithANewVolume_RunsUnderTheEngineThatHasItAfterItsMount()
    {
        var made = await ExpandAsync(new(Shop) { Ports = { "80:8080" }, Check = new() { Port = 80 } });

        var app = made["Resource/shop-app"].Resource;
        Assert.Equal("ocf:heartbeat:docker", app.Agent);
        Assert.Equal("--publish=10.1.4.150:80:8080 --volume=/srv/shop-data/shop:/data", app.Parameters["run_opts"]);
        Assert.Equal("10.1.4.150", app.Check.Host);
        Assert.Equal(["shop-ip", "shop-app"], made["Group/shop"].Group.Members);
        Assert.Equal("drbd:volume", made["Resource/shop-data"].Resource.Agent);
        Assert.Contains(made.Values, one => one.Order is { First: "shop-data-files", Then: "shop" });
        Assert.Contains(made.Values, one => one.Colocation is { Resource: "shop", With: "shop-data-files" });
    }

    [Fact]
    public async Task Compose_OnAnExistingVolume_BringsItsFilesAndKeepsItsVariablesSecret()
    {
        var made = await ExpandAsync(
            new(Shop) { Compose = "services: {}", Volume = "data", Data = "", Environment = "PASSWORD=x" });

        Assert.Equal(["shop-compose", "shop-script", "shop-environment"], made["Resource/shop-app"].Resource.Files);
        Assert.Contains("directory='/srv/data/shop'", made["File/shop-script"].File.Text, StringComparison.Ordinal);
        Assert.Contains(
            made["Resource/shop-app"].Resource.Operations,
            one => one is { Operation: Operation.Stop, Timeout.Seconds: 300 });
        Assert.NotNull(made["File/shop-environment"].File.Secret);
    }

    [Fact]
    public async Task Container_OnAVolumeThatAnotherUses_CannotMoveIt()
    {
        var first = await ExpandAsync(new(Shop) { Volume = "data" });
        var recipe = new ContainerRecipe(Shop) { Name = "wiki", Address = "10.1.4.151/24", Volume = "data" };

        var second = await Site.ExpandAsync(new() { Container = recipe }, [.. first.Values]);

        Assert.Contains(first.Values, one => one.Colocation is { HasInfluence: false });
        Assert.Contains(second.Objects, one => one.Colocation is { HasInfluence: true, Influence: false });
    }

    [Theory]
    [InlineData("""{ "image": "rare" }""", "missing on vapp2 and vapp3")]
    [InlineData("""{ "engine": "podman" }""", "missing on vapp1")]
    [InlineData("""{ "data": "/other" }""", "keeps data in /data")]
    [InlineData("""{ "data": "/my data" }""", "the path at which")]
    [InlineData("""{ "runOptions": ["--restart=always"] }""", "the cluster names, restarts")]
    [InlineData("""{ "runOptions": ["-e A=b"] }""", "without blanks")]
    [InlineData("""{ "ports": ["http"] }""", "PORT:CONTAINER_PORT")]
    [InlineData("""{ "volume": "none" }""", "POOL:SIZE")]
    [InlineData("""{ "name": "Shop" }""", "lower-case")]
    [InlineData("""{ "compose": "services: {}" }""", "in the file itself")]
    public async Task Recipe_ThatCouldNotFailOverWithItsData_IsRefused(string change, string reason)
    {
        var recipe = Shop;
        recipe.MergeFrom(ContainerRecipe.Parser.ParseJson(change));

        var answer = await Site.ExpandAsync(new() { Container = recipe });

        Assert.Contains(reason, Assert.Single(answer.Mistakes).Message, StringComparison.Ordinal);
    }

    private static async Task<Dictionary<string, V1.Object>> ExpandAsync(ContainerRecipe recipe)
    {
        var answer = await Site.ExpandAsync(new() { Container = recipe });
        Assert.Empty(answer.Mistakes);
        return answer.Objects.ToDictionary(one => one.Title());
    }
}
