using Microkernel.V1;
using Simulation.Cluster.Faults;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Scenarios;

/// <summary>Agents that run past their timeouts only because their host is busy.</summary>
internal static class Overload
{
    private const string Resource = "mail";

    [Scenario(2)]
    public static void Drivers_WaitForAProcessorToo_NothingFailsAndNobodyIsFenced(Script script)
    {
        script.World.Moods.StarvesDrivers = true;
        Agents_WaitForAProcessor_NothingFailsAndNobodyIsFenced(script);
    }

    [Scenario(2)]
    public static void Agents_WaitForAProcessor_NothingFailsAndNobodyIsFenced(Script script)
    {
        script.Rest();
        var host = script.PlaceOf(Resource);
        var boots = host.Boots;
        script.World.Moods.Always[(host.Name, Resource, ResourceAction.Monitor)] = AgentMood.Starved;
        script.World.Moods.Always[(host.Name, Resource, ResourceAction.Stop)] = AgentMood.Starved;

        script.Throughout(150, () => host.Active.Contains(Resource));
        script.World.Harm.Changed();
        script.Change(Kind.Resource, Resource, found => found.Resource.TargetRole = TargetRole.Stopped);
        script.Within(240, () => !host.Active.Contains(Resource));
        script.Throughout(90, () => host.HasPower && host.Boots == boots);

        Expect(!Reports(script.Leader, "MK-RESOURCE-FAILURES") && !Reports(script.Leader, "MK-RESOURCE-FAILED"));
    }
}
