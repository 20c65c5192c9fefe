using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

public sealed class PostgresOriginTests : IClusterReader
{
    private const string OwnRule = "host shop \"o'neil\" ::1/128 md5";

    private readonly Site _site = new();
    private IEnumerable<V1.Object> _declared = [];
    private Func<string, string, Dictionary<string, string>> _traitsOf = (_, _) => [];

    [Fact]
    public async Task NewDatabase_AcceptsOnlyTlsFromTheNetwork()
    {
        var answer = await ExpandAsync();

        Assert.DoesNotContain("- host ", SettingsOf(answer), StringComparison.Ordinal);
        Assert.Contains("- hostssl all all samenet", SettingsOf(answer), StringComparison.Ordinal);
        Assert.Contains(answer.Objects, one => one.File?.Secret?.Secret == "pg-tls");
    }

    [Theory]
    [InlineData("de_DE.UTF-8", "de_DE.UTF-8")]
    [InlineData("en_GB.UTF-8", "C.UTF-8")]
    public async Task NewDatabase_GetsALocaleThatAllHostsHave(string ofSecondHost, string expected)
    {
        _traitsOf = (node, _) => new() { ["locale"] = node == "vapp2" ? ofSecondHost : "de_DE.UTF-8" };

        Assert.Contains($"locale: '{expected}'", SettingsOf(await ExpandAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task DeletedDatabase_GetsBackWhatWasAddedToItsFile()
    {
        _traitsOf = (_, _) =>
            new(Data()) { ["own_postgresql"] = "parameters:\n  jit: 'off'\n", ["own_settings"] = "log: {}\n" };

        Assert.EndsWith(
            "\n  parameters:\n    jit: 'off'\nlog: {}\n", SettingsOf(await ExpandAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task MissingPackage_IsNamedWithItsHost()
    {
        _traitsOf = (node, _) => node == "vapp2" ? new() { ["missing"] = "the package patroni" } : [];

        Assert.Equal(["vapp2 lacks the package patroni. Install it first."], (await ExpandAsync()).Notes);
        Assert.Equal("vapp2 lacks the package patroni", Assert.Single((await ExpandAsync("vapp1")).Mistakes).Message);
    }

    [Theory]
    [InlineData("")]
    [InlineData("vapp1")]
    public async Task ExistingData_KeepsItsRulesAndGetsNoWiderOnes(string adopt)
    {
        _traitsOf = (_, arguments) => adopt.Length == 0 || arguments == "adopt=" ? Data() : [];

        var answer = await ExpandAsync(adopt);

        Assert.Contains("- 'host shop \"o''neil\" ::1/128 md5'", SettingsOf(answer), StringComparison.Ordinal);
        Assert.Contains("existing_data: true", SettingsOf(answer), StringComparison.Ordinal);
        Assert.DoesNotContain("samenet", SettingsOf(answer), StringComparison.Ordinal);
        Assert.NotEmpty(answer.Notes);
    }

    [Theory]
    [InlineData("local all postgres peer map=admins", false)]
    [InlineData("local all all md5\nlocal all postgres peer map=admins", true)]
    public async Task Adoption_PutsALocalRuleFirst_OnlyIfItsOwnWouldAskPostgresForAPassword(string rules, bool isAdded)
    {
        _traitsOf = (_, arguments) => arguments == "adopt=" ? new(Data()) { ["pg_hba"] = rules } : [];

        var settings = SettingsOf(await ExpandAsync("vapp1"));

        Assert.Equal(isAdded, settings.Contains("- local all postgres peer\n", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Adoption_OfADatabaseOnAnotherPort_IsAllowedBesideOneOnTheDefaultPort()
    {
        _declared = (await ExpandAsync(name: "first", address: "10.1.4.165/24")).Objects;
        _traitsOf = (_, arguments) => arguments == "adopt=" ? Data() : [];

        Assert.Empty((await ExpandAsync("vapp1")).Mistakes);
    }

    [Fact]
    public async Task Adoption_WhoseLocaleAnotherHostLacks_IsRefused()
    {
        _traitsOf = (_, arguments) => arguments switch
        {
            "adopt=17/main" => Data(),
            "port=5433 need=locale de_DE" => new() { ["missing"] = "locale de_DE" },
            _ => [],
        };

        var answer = await ExpandAsync("vapp1:17/main");

        Assert.Equal("vapp2 lacks locale de_DE", Assert.Single(answer.Mistakes).Message);
    }

    [Theory]
    [InlineData("vapp9", "adopt")]
    [InlineData("vapp1", "name")]
    public async Task Adoption_FromNoHostOrOverEarlierData_IsRefused(string adopt, string field)
    {
        _traitsOf = (_, _) => Data();

        Assert.Equal(field, Assert.Single((await ExpandAsync(adopt)).Mistakes).Field);
    }

    async Task<IReadOnlyList<V1.Object>> IClusterReader.ListAsync(CancellationToken cancellation) =>
        [.. await _site.ListAsync(cancellation), .. _declared];

    Task<GetStatusResponse> IClusterReader.GetStatusAsync(CancellationToken cancellation) =>
        _site.GetStatusAsync(cancellation);

    Task<InstructResourceResponse> IClusterReader.InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) => _site.InstructAsync(request, cancellation);

    Task<ExamineNodeResponse> IClusterReader.ExamineAsync(ExamineNodeRequest request, CancellationToken cancellation)
    {
        var traits = _traitsOf(request.Node, string.Join(' ', request.Questions[0].Arguments));
        return Task.FromResult(new ExamineNodeResponse { Facts = { new HostFact { Traits = { traits } } } });
    }

    private static Dictionary<string, string> Data() => new()
    {
        ["version"] = "17",
        ["cluster"] = "17/main",
        ["port"] = "5433",
        ["pg_hba"] = OwnRule,
        ["needs"] = "locale de_DE",
        ["notes"] = "It is restarted once.",
    };

    private static string SettingsOf(ExpandResponse answer) =>
        answer.Objects.Single(one => one.File?.Text.Length > 0).File.Text;

    private Task<ExpandResponse> ExpandAsync(string adopt = "", string name = "pg", string address = "10.1.4.164/24")
    {
        var recipe = new PostgresRecipe
        {
            Name = name,
            Address = address,
            Hosts = { new RecipeHost { Node = "vapp1" }, new RecipeHost { Node = "vapp2" } },
            Adopt = adopt,
        };
        return RecipeBook.ExpandAsync(new() { Postgres = recipe }, this, TestContext.Current.CancellationToken);
    }
}
