using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>The drill sidecar on each node, and a fence device that each host reaches by a link of its own.</summary>
internal sealed class DrillStack(params string[] drillOptions) : ClusterStack
{
    public override ClusterOptions Options => new() { Name = "drilled" };

    public int DriversOfEach { get; set; } = 5;

    /// <summary>Gets the device and the levels of a sound cluster.</summary>
    public string Fencing => Device("") + string.Concat(
        Cluster.Nodes.Values.Where(node => !node.IsWitness).Select(node => Level(node.Name, 1, "bmc")));

    public static string Device(string more) =>
        Object("FenceDevice", "bmc", $"agent: fence_lab, parameters: {{ socket: /run/host/bmc }}, {more}");

    public static string Level(string node, int level, string device, bool powerOn = false) =>
        Object(
            "FencingLevel", $"{node}-{level}",
            $"node: {node}, level: {level}, devices: [{{ device: {device} }}], powerOn: {(powerOn ? "true" : "false")}");

    public static string Object(string kind, string name, string spec) =>
        $"---\nkind: {kind}\nmetadata: {{ name: {name} }}\nspec: {{ {spec} }}\n";

    public static void Show(string text) => TestContext.Current.TestOutputHelper?.WriteLine(text);

    public override Task InstallAsync()
    {
        foreach (var node in Cluster.Nodes.Values)
        {
            node.InstallDriver(ClusterPrograms.Drill, drillOptions);
            File.CreateSymbolicLink(Path.Combine(node.Host.Home, "bmc"), "/run/lab/bmc.sock");
        }

        return base.InstallAsync();
    }

    public override Task StartAsync() => Cluster.Admin.ApplyAsync(Fencing);
}
