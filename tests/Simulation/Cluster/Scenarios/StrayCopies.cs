using Simulation.Cluster.Fields;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>A host starts a stopped resource by itself, as a timer of systemd does, and its driver says so.</summary>
internal static class StrayCopies
{
    [Scenario(4)]
    public static void SecondCopy_ThatADriverReports_IsStopped(Script script)
    {
        var stage = StartOnStandby(new Stage(script).Then("Resource a = multipleActive: StopUnexpected"));

        script.Within(5, () => stage.Places == "a@n1");

        Expect(stage.Rest().Actions == "stop a@n2", stage.Actions);
    }

    [Scenario(4)]
    public static void Copy_OfADisabledResource_IsLeftAlone(Script script) =>
        ExpectLeftAlone(script, "Resource a = targetRole: Stopped");

    [Scenario(4)]
    public static void Copy_OnANodeInMaintenance_IsLeftAlone(Script script) =>
        ExpectLeftAlone(script, "Node n2 = maintenance: true");

    private static void ExpectLeftAlone(Script script, string change)
    {
        var stage = StartOnStandby(new Stage(script).Then("Resource a").Then(change));

        script.Throughout(20, () => stage.Actions == "nothing");
    }

    private static Stage StartOnStandby(Stage stage)
    {
        stage.Mark().Bench.StartByHand(stage["n2"], "a");
        stage["n2"].Drivers.Single().Publish(new() { Resource = new() { Resource = "a" } });
        return stage;
    }
}
