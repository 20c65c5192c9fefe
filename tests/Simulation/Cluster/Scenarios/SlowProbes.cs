using Microkernel.V1;
using Simulation.Cluster.Faults;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Scenarios;

/// <summary>Probes that cannot find out whether a resource is active.</summary>
internal static class SlowProbes
{
    private const string Resource = "mail";

    [Scenario(2)]
    public static void Probes_TimeOutOnAllHosts_TheStateIsUnknown(Script script) => Probe(script, AgentMood.Hangs);

    [Scenario(2)]
    public static void Probes_FailOnAllHosts_TheStateIsUnknown(Script script) => Probe(script, AgentMood.Fails);

    private static void Probe(Script script, AgentMood mood)
    {
        script.Settle();
        script.Change(Kind.Resource, Resource, found => found.Resource.TargetRole = TargetRole.Stopped);
        script.Within(60, () => !script.World.Hosts.Any(host => host.Active.Contains(Resource)));
        script.Wait(5);
        foreach (var host in script.World.Hosts)
        {
            script.World.Moods.Set(host, Resource, ResourceAction.Monitor, mood);
            script.World.Moods.Set(host, Resource, ResourceAction.Stop, AgentMood.Long);
        }

        script.Ask(script.Leader, core => core.Operations.Refresh(new() { Resource = Resource }, Call));

        script.Within(120, () => StatusOf().Instances.Count == 2);
        Expect(!Reports(script.Leader, "MK-RESOURCE-MULTIPLE"));
        Expect(StatusOf().Instances.All(instance => instance.Unconfirmed));
        Expect(StatusOf().Verdict.Availability == Availability.Unknown);

        ResourceStatus StatusOf() => Status(script.Leader).Resources.Single(one => one.Name == Resource);
    }
}
