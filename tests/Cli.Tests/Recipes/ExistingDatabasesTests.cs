using Grpc.Core;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

public sealed class ExistingDatabasesTests : IClusterReader
{
    private const string Main = "/var/lib/postgresql/17/main";

    private readonly Site _site = new();
    private HostFact? _ofSecondHost = new();

    [Theory]
    [InlineData(Main, 5432, null)]
    [InlineData(Main, 5432, 5432)]
    [InlineData(Main, 5433, null)]
    [InlineData("/var/lib/postgresql/patroni/deleted", 5432, null)]
    public async Task Recipe_BesideADatabaseOnOneHost_IsRefused(string path, uint port, int? chosen)
    {
        _ofSecondHost = new() { Amounts = { [path] = port } };

        var answer = await ExpandAsync(chosen);

        Assert.Equal([$"vapp2: {path}, port {port}"], Assert.Single(answer.Mistakes).Details);
        Assert.Empty(answer.Objects);
    }

    [Theory]
    [InlineData(Main, 5433)]
    [InlineData("/var/lib/postgresql/patroni/pg", null)]
    public async Task Recipe_OnAnotherPortOrOverItsOwnData_IsAccepted(string path, int? chosen)
    {
        _ofSecondHost = new() { Amounts = { [path] = 5432 } };

        Assert.Empty((await ExpandAsync(chosen)).Mistakes);
    }

    [Fact]
    public async Task Recipe_OnHostsWithoutData_IsAccepted() => Assert.Empty((await ExpandAsync(null)).Mistakes);

    [Fact]
    public async Task Recipe_WithAHostThatCannotBeChecked_IsRefused()
    {
        _ofSecondHost = null;

        Assert.Equal("hosts", Assert.Single((await ExpandAsync(null)).Mistakes).Field);
    }

    Task<IReadOnlyList<V1.Object>> IClusterReader.ListAsync(CancellationToken cancellation) =>
        _site.ListAsync(cancellation);

    Task<GetStatusResponse> IClusterReader.GetStatusAsync(CancellationToken cancellation) =>
        _site.GetStatusAsync(cancellation);

    Task<InstructResourceResponse> IClusterReader.InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) => _site.InstructAsync(request, cancellation);

    Task<ExamineNodeResponse> IClusterReader.ExamineAsync(ExamineNodeRequest request, CancellationToken cancellation) =>
        (request.Node == "vapp2" ? _ofSecondHost : new()) is { } fact
            ? Task.FromResult(new ExamineNodeResponse { Facts = { fact } })
            : throw new RpcException(new Status(StatusCode.Unavailable, "it does not answer"));

    private Task<ExpandResponse> ExpandAsync(int? port)
    {
        var recipe = new PostgresRecipe
        {
            Name = "pg",
            Address = "10.1.4.164/24",
            Hosts = { new RecipeHost { Node = "vapp1" }, new RecipeHost { Node = "vapp2" } },
        };
        if (port is { } chosen)
        {
            recipe.Port = chosen;
        }

        return RecipeBook.ExpandAsync(new() { Postgres = recipe }, this, TestContext.Current.CancellationToken);
    }
}
