using Microkernel.Manifests;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

/// <summary>Clusters as a drill finds them.</summary>
internal static class Surveys
{
    /// <summary>Nodes that are online and vote; the first leads.</summary>
    public static DrillSnapshot Of(string nodes, string manifest, params ResourceStatus[] resources) => new(
        new GetStatusResponse
        {
            Nodes = { nodes.Split(' ').Select((name, index) => new NodeStatus
            {
                Name = name,
                State = NodeState.Online,
                Leader = index == 0,
                Witness = name == "witness",
            }) },
            Resources = { resources },
        },
        manifest.Length == 0 ? [] : [.. ManifestReader.Read(manifest).Select(read => read.Object)],
        nodes.Split(' '));

    public static string Object(string kind, string name, string spec) =>
        $"---\nkind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}\n";
}
