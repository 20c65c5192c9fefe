using Microkernel.Cli.Tests.Cluster;
using Microkernel.Model;
using Microkernel.Model.Goals;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Commands.Contract;

public class OutageTests
{
    [Theory]
    [InlineData(RunState.Started, Availability.Down, "no instance is promoted", ExitCodes.Failed)]
    [InlineData(RunState.Stopped, Availability.Down, "it must be with x", ExitCodes.Failed)]
    [InlineData(RunState.Stopped, Availability.Stopped, "it is optional", ExitCodes.Ok)]
    public async Task Wait_AServiceNoLongerServes_EndsByItsVerdict(
        RunState state, Availability availability, string reason, int exitCode)
    {
        var status = StatusWith(new ResourceStatus { Name = "db", Managed = true, State = RunState.Started });
        await using var cluster = await ScriptedCluster.StartAsync();
        cluster.Answer<GetStatusRequest>(_ => status).Answer<GetPlanRequest>(_ => new GetPlanResponse())
            .Answer<SetStandbyRequest>(_ =>
            {
                status.Nodes[0].Standby = true;
                status.Resources[0].State = state;
                status.Resources[0].Verdict = new() { Availability = availability, Reason = reason };
                return new SetStandbyResponse();
            });

        var run = await cluster.RunAsync("standby", "a", "--wait");

        Assert.Equal(exitCode, run.ExitCode);
        Assert.Equal(exitCode != ExitCodes.Ok, run.Error.Contains($"db is down: {reason}", StringComparison.Ordinal));
    }

    [Fact]
    public void Move_UndoneByTheFailureOfADependent_NamesThatFailure()
    {
        var before = StatusWith(new() { Name = "x", Nodes = { "a" } }, new() { Name = "y" });
        var after = before.Clone();
        after.Resources[1].Failures.Add(new ResourceFailure { Node = "b", Operation = "start", Reason = "no disk" });
        var goal = new MoveGoal(new() { Resource = "x", Node = "b" }, before) { Undo = "" };

        var obstacle = Assert.Single(goal.Obstacles(new Outlook(after, new())));

        Assert.EndsWith("start of y failed on b: no disk", obstacle, StringComparison.Ordinal);
    }

    private static GetStatusResponse StatusWith(params ResourceStatus[] resources) =>
        new() { Quorate = true, Nodes = { Online("a"), Online("b") }, Resources = { resources } };

    private static NodeStatus Online(string name) => new() { Name = name, State = NodeState.Online };
}
