using System.Text.Json.Nodes;
using Microkernel.EtcdGateway.Patroni;

namespace Microkernel.Drivers.Tests.EtcdGateway;

public sealed class DeclaredSettingsTests
{
    private static readonly JsonObject Agreed = Json("""{"ttl":45}""");

    [Fact]
    public void Settings_WithoutAFile_BecomeOneThatSaysTheSame()
    {
        var config = Json("""
            {"ttl":45,"failsafe_mode":true,"pause":true,"postgresql":{"pg_hba":["local all all peer"],
             "parameters":{"mode":"0640","cost":1.10,"jit":"off","empty":"","prefix":"it's: #%m\n ","n":"7"}}}
            """);

        var first = DeclaredSettings.Merge(config, agreed: null, text: null);

        Assert.DoesNotContain("pause", first.Text, StringComparison.Ordinal);
        Assert.True(DeclaredSettings.Merge(config, agreed: null, first.Text) is { Config: null, Text: null });
    }

    [Fact]
    public void Change_ByPatronictl_ReachesTheFile() =>
        Assert.Equal("ttl: 60\n", DeclaredSettings.Merge(Json("""{"ttl":60}"""), Agreed, "ttl: 45").Text);

    [Theory]
    [InlineData(45)]
    [InlineData(60)]
    public void Change_OfTheFile_WinsAndKeepsAPause(int used)
    {
        var next = DeclaredSettings.Merge(Json($$"""{"ttl":{{used}},"pause":true}"""), Agreed, "ttl: 50 # longer");

        Assert.Equal(("""{"ttl":50,"pause":true}""", null), (next.Config?.ToJsonString(), next.Text));
    }

    [Fact]
    public void Off_IsFalseForPatroni_AndTextForPostgres() => Assert.Equal(
        """{"postgresql":{"use_pg_rewind":false,"parameters":{"jit":"off"}}}""",
        SettingsText.Read("postgresql: { use_pg_rewind: off, parameters: { jit: off } }").ToJsonString());

    [Theory]
    [InlineData("")]
    [InlineData("- ttl")]
    [InlineData("loop_wait: 2s")]
    [InlineData("postgresql: { parameters: work_mem=8MB }")]
    [InlineData("ttl: [")]
    [InlineData("ttl: 1\nttl: 2")]
    [InlineData("a: &a [*a]")]
    public void File_WithAMistake_ChangesNothing(string text) =>
        Assert.Throws<FormatException>(() => DeclaredSettings.Merge(Agreed, Agreed, text));

    private static JsonObject Json(string text) => JsonNode.Parse(text)!.AsObject();
}
