using Google.Protobuf.WellKnownTypes;
using Microkernel.Import.Export;
using Microkernel.Manifests;
using Microkernel.Replay;
using Microkernel.V1;

namespace Microkernel.Import.Tests.Export;

/// <summary>The state of a running cluster as a CIB: what both schedulers then make of it.</summary>
public class StateExportTests
{
    private const string Site = """
        kind: Cluster
        metadata: {name: cluster}
        spec: {stickiness: 100}
        ---
        kind: Node
        metadata: {name: a}
        spec: {id: 1}
        ---
        kind: Node
        metadata: {name: b}
        spec: {id: 2}
        ---
        kind: Resource
        metadata: {name: web}
        spec: {agent: "ocf:pacemaker:Dummy"}
        ---
        kind: Resource
        metadata: {name: data}
        spec: {agent: "ocf:pacemaker:Stateful", clone: {promotable: {}}}
        """;

    [Fact]
    public async Task State_OfAClusterAtRest_LeavesNothingToDo()
    {
        var cib = Export(AtRest());

        Assert.Empty(CibSimulation.Run(cib, new CibSimulationOptions()).Actions);
        Assert.SkipUnless(Pacemaker.IsInstalled, "pacemaker-cli-utils is not installed");
        Assert.Empty(await Pacemaker.VerifyAsync(cib));
        Assert.Equal("a b", (await Pacemaker.PlacesAsync(cib))["data"]);
        Assert.Equal("b", (await Pacemaker.PlacesAsync(cib))["web"]);
    }

    [Fact]
    public void UpgradePreview_NamesWhatWouldBeStopped_AndNothingOfAClusterThatStays()
    {
        var ban = new V1.Object
        {
            Metadata = new() { Name = "ban" },
            Location = new() { Resource = "web", Node = "b", Score = -1_000_000 },
        };
        List<V1.Object> objects = [.. ManifestReader.Read(Site, "site.yaml").Select(m => m.Object)];

        Assert.Empty(Cli.Upgrades.UpgradePreview.Disturbances(objects, AtRest()));
        Assert.StartsWith("stop web on b: it moves to a", Assert.Single(
            Cli.Upgrades.UpgradePreview.Disturbances([.. objects, ban], AtRest())), StringComparison.Ordinal);
    }

    [Fact]
    public void State_WithALostNode_HasItFencedAndRecovered()
    {
        var seen = AtRest();
        seen.Nodes[1].State = NodeState.Unclean;

        var after = CibSimulation.Run(Export(seen), new CibSimulationOptions());

        Assert.Equal(["b"], after.Fenced);
        Assert.Equal("a", Assert.Single(after.Resources["web"]).Node);
    }

    [Fact]
    public void State_WithAFailedResource_HasItRestarted()
    {
        var seen = AtRest();
        seen.Resources[0].Instances[0].State = RunState.Failed;
        seen.Resources[0].Failures.Add(new ResourceFailure
        {
            Node = "b",
            Operation = "monitor",
            Count = 1,
            Time = DateTimeOffset.UnixEpoch.ToTimestamp(),
        });

        var after = CibSimulation.Run(Export(seen), new CibSimulationOptions());

        Assert.Equal(["stop", "start"], after.Actions.Where(a => a.Resource == "web").Select(a => a.Operation));
    }

    private static string Export(GetStatusResponse seen) =>
        CibExport.ToXml([.. ManifestReader.Read(Site, "site.yaml").Select(m => m.Object)], seen: seen);

    private static GetStatusResponse AtRest() => new()
    {
        Quorate = true,
        Nodes =
        {
            new NodeStatus { Name = "a", State = NodeState.Online },
            new NodeStatus { Name = "b", State = NodeState.Online },
        },
        Resources =
        {
            new ResourceStatus { Name = "web", Instances = { On("web", "b") } },
            new ResourceStatus { Name = "data", Instances = { On("data", "a", promoted: true), On("data", "b") } },
        },
    };

    private static InstanceStatus On(string name, string node, bool promoted = false) =>
        new()
        {
            Name = name,
            Node = node,
            State = RunState.Started,
            Promoted = promoted,
            PromotionScore = promoted ? 10 : 5,
        };
}
