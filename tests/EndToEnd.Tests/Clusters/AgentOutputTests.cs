using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Clusters;

public sealed class AgentOutputTests : InstancesTest
{
    private const string Password = "x1234";

    private static readonly string[] WithOutput =
        ["status -o json", "logs shop", "history -o json", "agent test shop monitor --on vapp1"];

    [Fact]
    public async Task Password_ThatAnAgentPrints_ReachesOnlyAdministrators()
    {
        await using var running = await StartClusterAsync();
        var node = running.Observer;
        var server = running.Lab.Topology.Network(LabTopology.Service).AddressOf(node.Host.Spec);
        await DeclareAsync(running, "{ kind: Resource, metadata: { name: shop }, spec: { agent: 'ocf:lab:traced' } }");
        await running.WaitForAsync(s => s.Transition is null && Find(s, "shop").Failures.Count == 2, "both failures");
        var ofAdmin = await TokenAsync("admin");
        var ofOperator = await TokenAsync("operator");

        foreach (var line in WithOutput)
        {
            await Eventually.TrueAsync(
                async () => (await TypeAsync(ofAdmin, line)).Contains(Password, StringComparison.Ordinal), line);
        }

        foreach (var line in WithOutput.Append("events -o json").Append("why shop"))
        {
            var shown = await TypeAsync(ofOperator, line);
            Assert.DoesNotContain(Password, shown, StringComparison.Ordinal);
            var expected = WithOutput.Contains(line) ? "Only administrators" : "shop";
            Assert.Contains(expected, shown, StringComparison.Ordinal);
        }

        async Task<string> TokenAsync(string role) =>
            (await node.MkctlAsync("token", "create", "--role", role, "-o", "name")).EnsureSuccess().Output.Trim();

        async Task<string> TypeAsync(string token, string line)
        {
            string[] command =
            [
                "env", $"MKCTL_TOKEN={token}", ClusterPrograms.OnHost(ClusterPrograms.Client), .. line.Split(' '),
                "--server", $"{server}:{CoreConfiguration.ApiPort}", "--ca", $"{CoreConfiguration.PkiDirectory}/ca.crt",
            ];
            var run = await node.Host.ExecuteAsync(command, Patience, Cancellation);
            return run.Output + run.Error;
        }
    }
}
