using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>The demonstration's web service, imported from a cluster.conf.</summary>
public class WebStack : ClusterStack
{
    public ClusterStore Store { get; init; }

    public string FenceAgent { get; init; } = "fence_lab";

    /// <summary>Gets whether a fenced host stays off. The imported cluster turns it on again.</summary>
    public bool LeavesFencedHostsOff { get; init; }

    /// <summary>Gets the node that ran the service when the test began.</summary>
    public string Active { get; set; } = "";

    public override ClusterOptions Options => new() { Store = Store };

    public override async Task StartAsync()
    {
        Active = await Scenario.ImportAsync(Cluster, new Narrator(new TestOutput()), FenceAgent);
        if (LeavesFencedHostsOff)
        {
            await Cluster.Admin.ApplyAsync($"{Level("vapp1")}\n---\n{Level("vapp2")}");
        }
    }

    private static string Level(string host) => $$"""
        kind: FencingLevel
        metadata: { name: {{host}}-1 }
        spec: { node: {{host}}, level: 1, devices: [{ device: manual }] }
        """;
}

internal static class WebSteps
{
    extension(TestCluster<WebStack> cluster)
    {
        public string Active => cluster.Stack.Active;

        public string Passive => cluster.Active == "vapp1" ? "vapp2" : "vapp1";

        /// <summary>Returns the process id of the web server on a node.</summary>
        public Task<string> WebServerAsync(string node) => cluster[node].ShellAsync("cat /run/httpd.pid");
    }
}
