using Microkernel.Cli.Tests.Cluster;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands;

public class NodeRemoveTests
{
    private const string Declared =
        """
        kind: Node
        metadata: { name: vapp1 }
        ---
        kind: Node
        metadata: { name: vapp2 }
        ---
        kind: FenceDevice
        metadata: { name: pdu }
        spec: { agent: fence_apc }
        ---
        kind: FencingLevel
        metadata: { name: vapp2-1 }
        spec: { node: vapp2, level: 1, devices: [{ device: pdu }] }
        ---
        # An earlier version stored this, and today's refuses it. It has nothing to do with vapp2.
        kind: FenceDevice
        metadata: { name: old }
        spec: { agent: fence_apc, attempts: 99 }
        """;

    [Fact]
    public async Task Remove_ReferredTo_ListsAllAndMovesNothing()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("node", "remove", "vapp2");

        Assert.Equal(ExitCodes.Refused, run.ExitCode);
        Assert.Equal(
            """
            error: Other objects refer to vapp2; nothing was changed.
              FencingLevel/vapp2-1
            next: To delete them too: mkctl node remove vapp2 --with-references

            """,
            run.Error);
        Assert.Empty(cluster.Server.Requests.OfType<RemoveNodeRequest>());
    }

    [Fact]
    public async Task Remove_WithReferences_IsOneRequestThatTheClusterCarriesOut()
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync("node", "remove", "vapp2", "--with-references");

        Assert.Equal((ExitCodes.Ok, ""), (run.ExitCode, run.Error));
        Assert.Equal(
            new RemoveNodeRequest { Node = "vapp2", WithReferences = true },
            Assert.Single(cluster.Server.Requests, request => request is not (GetStatusRequest or ListRequest)));
    }

    [Fact]
    public void NodePart_SecretsListedWithoutValues_AreNoDependentsNorIsWhatUsesThem()
    {
        var all = ManifestReader.Read(
            Declared + """

            ---
            kind: Secret
            metadata: { name: db }
            spec: { values: { password: x } }
            ---
            kind: Resource
            metadata: { name: db }
            spec: { agent: 'ocf:heartbeat:Dummy', secretParameters: { password: { secret: db, key: password } } }
            """).Select(manifest => manifest.Object).ToList();
        all.Single(o => o.Secret is not null).Secret.Values.Clear();

        Assert.Equal(["FencingLevel/vapp2-1"], NodeReferences.Of("vapp2", all).Dependents.Select(o => o.Title()));
    }

    [Theory]
    [InlineData("y\n", true)]
    [InlineData("\n", false)]
    public async Task Remove_OnATerminal_AsksFirst(string answer, bool removed)
    {
        await using var cluster = await StartAsync();

        var run = await CommandRun.StartAsync(
            new Surroundings { IsTerminal = true, Input = answer }, "node", "remove", "vapp2", "--server",
                cluster.Server.Address);

        Assert.Contains("FencingLevel/vapp2-1 refer to vapp2. Remove vapp2 and these? [y/N] ", run.Error,
            StringComparison.Ordinal);
        Assert.Equal(removed, cluster.Server.Requests.OfType<RemoveNodeRequest>().Any());
    }

    private static async Task<DeclaredCluster> StartAsync()
    {
        var cluster = await DeclaredCluster.StartAsync(Declared);
        cluster.Server
            .Answer<GetStatusRequest>(_ => new GetStatusResponse
            {
                Quorate = true,
                Nodes = { new NodeStatus { Name = "vapp2", State = NodeState.Online, Standby = true } },
            })
            .Answer<RemoveNodeRequest>(_ => new RemoveNodeResponse());
        return cluster;
    }
}
