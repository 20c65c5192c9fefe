using System.Text.Json.Nodes;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The console's recipes.test.js fills in its forms from the same table, mistakes.json.</summary>
public class RecipeMistakesTests
{
    private const string PostgresOnTwo =
        """{"postgres": {"name": "a", "address": "10.1.4.9", "hosts": [{"node": "vapp1"}, {"node": "vapp2"}],""";

    private static readonly Dictionary<string, JsonNode> Table =
        JsonNode.Parse(File.ReadAllText(Path.Combine(Site.Folder, "mistakes.json")))!.AsArray()
            .ToDictionary(row => $"{row!["command"]}", row => row!);

    public static TheoryData<string> Commands => [.. Table.Keys];

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task Mistake_GetsTheSameReasonFromACallAndFromMkctlWithAndWithoutTheSidecar(string command)
    {
        var row = Table[command];
        var request = ExpandRequest.Parser.ParseJson(row["request"]!.ToJsonString());
        await using var cluster = await Site.StartAsync();

        var answer = await Site.ExpandAsync(request);
        var alone = await cluster.RunAsync(command.Split(' '));
        var served = await cluster.Answer<ExpandRequest>(_ => answer).RunAsync(command.Split(' '));

        var mistake = Assert.Single(answer.Mistakes);
        Assert.Equal(($"{row["field"]}", $"{row["message"]}"), (mistake.Field, mistake.Message));
        Assert.Empty(answer.Objects);
        Assert.Equal([request, request], cluster.Requests.OfType<ExpandRequest>());
        Assert.Contains(mistake.Message, served.Error, StringComparison.Ordinal);
        Assert.Equal((int)row["exitCode"]!, served.ExitCode);
        Assert.Equal((served.ExitCode, served.Error), (alone.ExitCode, alone.Error));
        Assert.Empty(cluster.Requests.OfType<ApplyRequest>());
    }

    [Theory]
    [InlineData("{}", "")]
    [InlineData("""{"pool": {"name": "a"}}""", "hosts")]
    [InlineData("""{"repository": {"name": "a", "location": "nas", "password": "x"}}""", "location")]
    [InlineData("""{"repository": {"name": "a", "location": "/nas", "password": " "}}""", "password")]
    [InlineData("""{"repository": {"name": "a", "location": "s3:nas/b", "password": "x"}}""", "access_key_id")]
    [InlineData("""{"guest": {"name": "a", "memory": "1G"}}""", "disks")]
    [InlineData("""{"guest": {"name": "a", "memory": "1G", "disks": [{"size": "8M"}], "iso": "cd"}}""", "iso")]
    [InlineData("""{"definedGuest": {"name": "a", "definition": "/a", "disk": "data"}}""", "disk")]
    public async Task Request_ThatNoCommandLineGives_NamesItsField(string json, string field)
    {
        var answer = await Site.ExpandAsync(ExpandRequest.Parser.ParseJson(json));

        Assert.Equal(field, Assert.Single(answer.Mistakes).Field);
    }

    [Theory]
    [InlineData("""{"address": {"name": "a", "address": "10.20.1.2/24"}}""", "address")]
    [InlineData("""{"address": {"name": "a b", "address": "10.1.4.150"}}""", "name")]
    [InlineData("""{"postgres": {"name": "../a", "address": "10.1.4.9"}}""", "name")]
    [InlineData("""{"postgres": {"name": "a", "address": "10.1.4.9", "hosts": [{"node": "vapp1"}]}}""", "hosts")]
    [InlineData(PostgresOnTwo + """ "clients": ["all trust"]}}""", "clients")]
    [InlineData(PostgresOnTwo + """ "port": 2379}}""", "port")]
    [InlineData("""{"service": {"name": "a", "address": "10.1.4.150", "agent": "nginx"}}""", "agent")]
    [InlineData("""{"guest": {"name":"libvirt", "memory":"1G", "disks": [{"pool":"fast", "size":"8M"}]}}""", "name")]
    [InlineData("""{"guest": {"name":"a", "memory":"1G", "disks": [{"pool":"x", "size":"8M"}]}}""", "disks[0].pool")]
    [InlineData(
        """{"pool": {"name":"a", "hosts": [{"node":"vapp1", "disk":"/dev/a"}, {"node":"vapp2", "disk":"/dev/sdb"}]}}""",
        "hosts[1].disk")]
    [InlineData("""{"guest":{"name":"a","memory":"1G","disks":[{"pool":"fast","size":"8M"}],"iso":"/odd"}}""", "iso")]
    public async Task Request_WhoseObjectsCouldNotWork_GetsAMistakeInstead(string json, string field)
    {
        var answer = await Site.ExpandAsync(ExpandRequest.Parser.ParseJson(json));

        Assert.Equal(field, Assert.Single(answer.Mistakes).Field);
        Assert.Empty(answer.Objects);
    }
}
