using Grpc.Core;
using Microkernel.Api.Objects;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Administration;

/// <summary>Parameters are checked before they restart anything, whichever node is asked.</summary>
internal sealed partial class Mistakes
{
    [Scenario(3, Hazards.Administration)]
    public static void Parameter_Misspelt_NeedsForceOnEachNode_AndOnlyOnce(Script script)
    {
        const string Misspelt = "Resource db = parameters: { id: x, verbos: '1' }";
        var site = new Mistakes(script);

        foreach (var host in script.World.Hosts)
        {
            var refusal = Outcomes.FailureOf(() => site.TryOut(host, Misspelt));
            Expect(refusal?.GetRpcStatus()?.GetDetail<ForcibleRisk>() is not null, host.Name);
        }

        Expect(!site.Apply(Misspelt) && site.Services.Stopped.Count == 0);
        Expect(site.Apply(Misspelt, force: true));
        Expect(site.Apply("Resource db = parameters: { id: x, verbos: '2' }"));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Agent_OfAChangeThatAWitnessGets_IsCheckedOnAHost(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Node n3 = role: Witness", force: true));

        var answer = site.TryOut(script.World.Hosts[2], "Resource web = parameters: { id: y, installed-on: n2 }");

        Expect(answer.Warnings.Any(one => one.Contains("would not start it on n1", StringComparison.Ordinal)));
        Expect(!answer.Warnings.Any(one => one.Contains("on n3", StringComparison.Ordinal)));
    }

    private ApplyResponse TryOut(SimulatedHost host, string objects) => _site.Script.Ask(host, core => core
        .Get<ObjectWriter>().ApplyAsync(new() { Objects = { Stage.Read(objects) }, DryRun = true }, null, default));
}
