using Microkernel.EndToEnd.Demo;

namespace Microkernel.EndToEnd.Tests.Clusters;

[Collection(nameof(UndisturbedCluster))]
public sealed class BadInputTests(KeptCluster cluster) : ClusterTest
{
    private static readonly (string Name, string Manifest, string[] Told)[] Cases =
    [
        ("unknown field",
            "kind: Resource\nmetadata: { name: x }\nspec: { agent: 'ocf:heartbeat:IPaddr2', colour: red }",
            ["colour"]),
        ("wrong type",
            "kind: Resource\nmetadata: { name: x }\nspec: { agent: 'ocf:heartbeat:IPaddr2', migrationThreshold: many }",
            ["migrationThreshold", "many"]),
        ("unknown kind", "kind: Resourse\nmetadata: { name: x }\nspec: {}", ["Resourse", "Resource"]),
        ("duplicate node id", "kind: Node\nmetadata: { name: vapp9 }\nspec: { id: 1 }", ["id"]),
        ("unknown agent",
            "kind: Resource\nmetadata: { name: x }\nspec: { agent: 'ocf:heartbeat:NoSuchAgent' }",
            ["NoSuchAgent"]),
        ("constraint on a missing resource",
            "kind: Location\nmetadata: { name: l }\nspec: { resource: nobody, node: vapp1, score: 10 }",
            ["nobody"]),
        ("one of two objects is bad",
            "kind: Ring\nmetadata: { name: hb7 }\nspec: { addresses: [{ node: vapp1, address: 10.20.7.1 }] }\n---\n"
            + "kind: Group\nmetadata: { name: g }\nspec: { members: [nobody] }",
            ["nobody"]),
        ("not YAML", "kind: [", ["line"]),
    ];

    [Theory]
    [InlineData("create resource x ocf:heartbeat:IPaddr2")]
    [InlineData("create resource x ocf:heartbeat:IPaddr2 ip=10.1.4.666")]
    [InlineData("set ip-10.1.4.150 ip=10.1.4.666")]
    public async Task Parameters_ThatTheAgentRejects_AreRefusedUnlessForced(string command)
    {
        var running = await cluster.GetAsync(() => StartClusterAsync());
        var before = await StateAsync(running);

        var refused = await running.Observer.MkctlAsync(command.Split(' '));
        var forced = await running.Observer.MkctlAsync([.. command.Split(' '), "--force", "--dry-run"]);

        Assert.Equal(4, refused.ExitCode);
        Assert.Contains("OCF_ERR_CONFIGURED", refused.Error, StringComparison.Ordinal);
        Assert.Contains("would not start it", forced.EnsureSuccess().Error, StringComparison.Ordinal);
        Assert.Equal(before, await StateAsync(running));
    }

    [Fact]
    public async Task Apply_OfBadInput_TellsTheFieldAndChangesNothing()
    {
        var running = await cluster.GetAsync(() => StartClusterAsync());
        var before = await StateAsync(running);

        foreach (var (name, manifest, told) in Cases)
        {
            var result = await ApplyAsync(running, manifest);
            Assert.True(result.ExitCode != 0, $"{name}: accepted. {result.Output}");
            Assert.All(told, word => Assert.True(
                result.Error.Contains(word, StringComparison.Ordinal), $"{name}: '{word}' is not in: {result.Error}"));
            Assert.DoesNotContain("   at ", result.Error, StringComparison.Ordinal);
        }

        Assert.Equal(before, await StateAsync(running));
    }

    [Fact]
    public async Task Apply_OfTenMegabytesOfNoise_IsRefusedAndChangesNothing()
    {
        var running = await cluster.GetAsync(() => StartClusterAsync());
        var before = await StateAsync(running);
        var noise = new byte[10 * 1024 * 1024];
        new Random(1).NextBytes(noise);
        await File.WriteAllBytesAsync(Path.Combine(running.Observer.Host.Home, "noise"), noise, Cancellation);

        var result = await running.Observer.MkctlAsync("apply", "-f", "/run/host/noise");

        Assert.NotEqual(0, result.ExitCode);
        Assert.True(result.Error.Length is > 0 and < 4096, $"{result.Error.Length} characters of error");
        Assert.Equal(before, await StateAsync(running));
    }

    /// <summary>The node that is asked is a witness: it has no services to run.</summary>
    [Fact]
    public async Task Apply_OfAnAgentThatOnlyAnotherNodeHas_IsTakenAndSaysSo()
    {
        const string Manifest = "kind: Resource\nmetadata: { name: x }\nspec: { agent: 'lsb:tapes' }";
        var running = await cluster.GetAsync(() => StartClusterAsync());
        Assert.NotEqual(0, (await ApplyAsync(running, Manifest)).ExitCode);
        (await running.Lab[running.Active].ExecuteAsync(
            ["sh", "-c", "printf '#!/bin/sh\\nexit 3\\n' >/etc/init.d/tapes && chmod +x /etc/init.d/tapes"],
            Patience, Cancellation)).EnsureSuccess();

        var result = (await ApplyAsync(running, Manifest, "--dry-run")).EnsureSuccess();

        Assert.Contains("witness has no such agent", result.Error, StringComparison.Ordinal);
    }

    private static async Task<Processes.CommandResult> ApplyAsync(
        TestCluster<WebStack> running, string manifest, params string[] options)
    {
        var file = Path.Combine(running.Observer.Host.Home, "bad.yaml");
        await File.WriteAllTextAsync(file, manifest, Cancellation);
        return await running.Observer.MkctlAsync(["apply", "-f", "/run/host/bad.yaml", .. options]);
    }

    // Every declared object with its revision.
    private static async Task<string> StateAsync(TestCluster<WebStack> running)
    {
        var state = (await running.Observer.MkctlAsync("get", "all", "-o", "yaml")).EnsureSuccess().Output;
        Assert.Contains(Scenario.Service, state, StringComparison.Ordinal);
        return state;
    }
}
