using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Observation;
using Microkernel.Scheduling.Plans;
using Microkernel.V1;

namespace Microkernel.Journal.Tests.Records;

public class PlanInputTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 19, 3, 12, 0, TimeSpan.Zero);

    /// <summary>
    /// Whatever the scheduler learns to look at, a record of it that lacks that would plan otherwise.
    /// </summary>
    [Fact]
    public void Read_WhatWasWritten_IsTheSameInput()
    {
        var objects = new List<V1.Object>
        {
            new()
            {
                Metadata = new ObjectMeta { Name = "web" },
                Resource = new ResourceSpec { Agent = "ocf:heartbeat:apache" },
            },
            new() { Metadata = new ObjectMeta { Name = "password" }, Secret = new SecretSpec() },
        };
        var node = new NodeObservation
        {
            Name = "vapp1",
            Id = 1,
            Condition = NodeCondition.Unclean,
            Reason = "silent",
            Standby = true,
            Leaving = true,
            Maintenance = true,
            Witness = true,
            Attributes = new Dictionary<string, string> { ["pingd"] = "100" },
            Capacity = new Dictionary<string, int> { ["memory"] = 4096 },
            Unfenced = true,
            FenceUnderWay = true,
            FenceRequested = true,
            FencingObstacle = "it has no fence device",
            Reserved = new Dictionary<string, bool> { ["db"] = true },
            Avoided = new Dictionary<string, string> { [""] = "may lose its power" },
            Resources =
            [
                new ResourceObservation
                {
                    Resource = "web",
                    State = ObservedState.StopFailed,
                    Digest = "d1",
                    FailureCount = 3,
                    LastFailure = new FailureRecord(
                        Operation.MigrateFrom, Now.AddMinutes(-1), FailureScope.Node, "no route"),
                    Unfit = "not installed",
                    Doubtful = true,
                    MayBePromoted = true,
                    PromotionScore = 0,
                    Utilization = new ReportedUtilization("d1", new Dictionary<string, int> { ["memory"] = 512 }),
                    MigratedTo = "vapp2",
                    LeftAt = Now.AddMinutes(-2),
                    Pending = ActionKind.MigrateTo,
                },
                new ResourceObservation { Resource = "db", State = ObservedState.Started },
            ],
        };
        var input = new SchedulerInput
        {
            Time = Now,
            Quorate = true,
            Forming = true,
            Configuration = ClusterConfiguration.FromObjects(objects),
            Nodes = [node],
            Moves = [new RequestedMove("web", "vapp2"), new RequestedMove("db", null, "vapp1")],
        };

        var written = PlanInputs.Write(input, objects);
        var read = PlanInputReader.Read(written);

        Assert.Single(written.Objects);
        Assert.Equivalent(node, Assert.Single(read.Nodes), strict: true);
        Assert.Equal((input.Time, true, true), (read.Time, read.Quorate, read.Forming));
        Assert.Equal(input.Moves, read.Moves);
        // What is written of what was read has lost nothing either.
        Assert.Equal(written, PlanInputs.Write(read, objects));
    }

    [Fact]
    public void Read_WordOfANewerVersion_SaysWhichAreKnown()
    {
        var input =
            new PlanInput { Time = new(), Nodes = { new PlanInputNode { Name = "vapp1", Condition = "hibernating" } } };

        var refusal = Assert.Throws<FormatException>(() => PlanInputReader.Read(input));

        Assert.Contains("'hibernating': expected one of unknown, online", refusal.Message, StringComparison.Ordinal);
    }
}
