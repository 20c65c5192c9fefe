using Grpc.Core;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.DatabaseJobs;

public sealed class DatabaseRestartTests
{
    private static readonly JobSpec Restart = new() { RestartDatabase = new() { Database = "pg" } };

    private readonly PretendedDatabase _database = new();

    private string Effects => string.Join(", ", _database.Effects);

    [Theory]
    [InlineData(0, "restart b, switch to b")]
    [InlineData(2, "restart b, restart a, restart b")]
    [InlineData(3, "restart b, restart a, restart b, restart b")]
    [InlineData(99, "restart b, restart a, restart b, restart b")]
    public async Task Restart_WithOrWithoutALostRunnerAtEachStep_TakesEachTurnOnce(int restartsNeeded, string effects)
    {
        foreach (var losesRunners in new[] { false, true })
        {
            var database = new PretendedDatabase { RestartsNeeded = restartsNeeded };

            var job = await database.RunAsync(Restart, losesRunners);

            Assert.Equal((JobState.Succeeded, effects), (job.State, string.Join(", ", database.Effects)));
        }
    }

    [Fact]
    public async Task Restart_WhileNoReplicaCanTakeOver_BeginsWithTheReplica()
    {
        _database.HasSuccessor = false;
        _database.AfterEffect = _ => _database.HasSuccessor = true;

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobState.Succeeded, "restart b, switch to b"), (job.State, Effects));
    }

    [Fact]
    public async Task Restart_OfAPrimaryWithoutAReplica_IsRefused()
    {
        _database.Distort = status =>
        {
            status.Resources[0].Nodes.RemoveAt(1);
            status.Resources[0].Instances.RemoveAt(1);
        };

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobFailureKind.Refused, ""), (job.Failure?.Kind, Effects));
    }

    [Fact]
    public async Task Restart_WhoseReplicaIsPromotedBeforeItsTurn_Ends()
    {
        _database.AfterEffect = _ =>
        {
            _database.Primary = "b";
            _database.Distort = status => status.Nodes[1].Attributes["restarted:pg"] = "none";
        };

        var job = await _database.RunAsync(Restart);

        Assert.Equal(JobFailureKind.Conflict, job.Failure.Kind);
    }

    [Fact]
    public async Task Restart_WhoseReplicasHostIsLost_LeavesThePrimaryAlone()
    {
        _database.RestartsNeeded = 2;
        _database.AfterEffect = _ => _database.ReplicaSince = new() { Seconds = 9 };

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobFailureKind.Conflict, "restart b"), (job.Failure.Kind, Effects));
    }

    [Fact]
    public async Task Restart_AfterAFailover_DoesNotRestartTheNewPrimary()
    {
        _database.RestartsNeeded = 2;
        _database.AfterEffect = effect => _database.Primary = effect == "restart a" ? "b" : "a";

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobFailureKind.Conflict, "restart b, restart a"), (job.Failure.Kind, Effects));
    }

    [Fact]
    public async Task Restart_WhileAReplicaDoesNotAnswer_LeavesThePrimaryAlone()
    {
        _database.Distort = status => status.Nodes[1].Attributes.Clear();

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobFailureKind.Refused, ""), (job.Failure.Kind, Effects));
    }

    [Fact]
    public async Task Restart_WhileAHostIsInMaintenance_IsRefused()
    {
        _database.Distort = status => status.Nodes[1].Maintenance = true;

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobFailureKind.Refused, ""), (job.Failure.Kind, Effects));
    }

    [Theory]
    [InlineData(true, "restart b, switch to b")]
    [InlineData(false, "")]
    public async Task Restart_WithoutAPrimary_WaitsForOneThatIsComing_AndIsOtherwiseRefused(
        bool isInTransition, string effects)
    {
        _database.Primary = null;
        _database.Distort = status =>
        {
            status.Transition = isInTransition && _database.Primary is null ? new() : null;
            _database.Primary ??= "a";
        };

        await _database.RunAsync(Restart);

        Assert.Equal(effects, Effects);
    }

    [Fact]
    public async Task Restart_WhoseReplicaGoesIntoStandby_EndsAtOnce()
    {
        _database.AfterEffect = _ => _database.Distort = status => status.Resources[0].Instances.RemoveAt(1);

        var job = await _database.RunAsync(Restart);

        Assert.Equal((JobFailureKind.Conflict, "restart b"), (job.Failure.Kind, Effects));
    }

    [Fact]
    public async Task Switchover_ThatWouldStayPending_IsNotRequested()
    {
        _database.Obstacle = "pg is banned from b";

        var job = await _database.RunAsync(Restart);

        Assert.Equal(("pg is banned from b", "restart b"), (Assert.Single(job.Failure.Details), Effects));
    }

    [Theory]
    [InlineData("restart pg", "restart b, switch to b", false)]
    [InlineData("restart web pg", "restart b, switch to b, restart all of web", false)]
    [InlineData("restart pg pg-patroni", "restart b, switch to b", false)]
    [InlineData("restart pg --force", "restart all of pg", true)]
    [InlineData("restart pg-patroni", "restart all of pg-patroni", true)]
    [InlineData("restart pg --dry-run", "", false)]
    public async Task Command_RestartsEachDatabaseInTurn_OrSaysThatItsMembersStopTogether(
        string line, string effects, bool warns)
    {
        await using var cluster = await StartAsync();

        var run = await cluster.RunAsync(line.Split(' '));

        Assert.Equal(
            (ExitCodes.Ok, effects, warns),
            (run.ExitCode, Effects, run.Error.Contains("together", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Command_WithAResourceThatCannotRestart_LeavesTheDatabaseAlone()
    {
        await using var cluster = await StartAsync();
        _database.Obstacle = "web does not run";

        var run = await cluster.RunAsync("restart", "pg", "web");

        Assert.Equal((ExitCodes.Refused, ""), (run.ExitCode, Effects));
    }

    [Theory]
    [InlineData(StatusCode.InvalidArgument, "restart b, switch to b")]
    [InlineData(StatusCode.PermissionDenied, "")]
    [InlineData(StatusCode.FailedPrecondition, "")]
    public async Task Command_WhoseJobIsRefused_TakesTheStepsItselfOnlyIfTheCoreLacksThatJob(
        StatusCode code, string effects)
    {
        await using var cluster = await StartAsync();
        cluster.Answer<StartJobRequest>(_ => throw new RpcException(new(code, "no")));

        await cluster.RunAsync("restart", "pg");

        Assert.Equal(effects, Effects);
    }

    private async Task<ScriptedCluster> StartAsync()
    {
        var cluster = await ScriptedCluster.StartAsync();
        cluster.Otherwise = _database.Answer;
        return cluster;
    }
}
