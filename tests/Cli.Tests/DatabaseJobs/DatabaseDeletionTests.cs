using Microkernel.V1;

namespace Microkernel.Cli.Tests.DatabaseJobs;

public sealed class DatabaseDeletionTests
{
    private static readonly JobSpec Delete = new() { DeleteDatabase = new() { Database = "pg" } };

    private readonly PretendedDatabase _database = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Deletion_StopsPatroniAndForgetsItsKeys_BeforeTheGatewayGoes(bool losesRunners)
    {
        var job = await _database.RunAsync(Delete, losesRunners);

        Assert.Equal(JobState.Succeeded, job.State);
        Assert.Equal(["disable pg-patroni+pg-ip", "forget", "delete pg+pg-patroni+pg-ip"], _database.Effects);
    }

    [Fact]
    public async Task Deletion_WhoseStopWouldStayPending_ChangesNothing()
    {
        _database.Obstacle = "the cluster is in maintenance";

        var job = await _database.RunAsync(Delete);

        Assert.Equal((JobFailureKind.Refused, 0), (job.Failure.Kind, _database.Effects.Count));
    }

    [Fact]
    public async Task Database_ThatIsDeclaredAgainMeanwhile_IsLeftAlone()
    {
        _database.AfterEffect = _ => _database.Objects[0].Metadata.Created = new() { Seconds = 2 };

        var job = await _database.RunAsync(Delete);

        Assert.Equal(JobFailureKind.Conflict, job.Failure.Kind);
        Assert.Equal(["disable pg-patroni+pg-ip"], _database.Effects);
    }

    [Fact]
    public async Task Deletion_OfAnotherResource_IsRefused()
    {
        var job = await _database.RunAsync(new() { DeleteDatabase = new() { Database = "web" } });

        Assert.Equal((JobFailureKind.NotFound, 0), (job.Failure.Kind, _database.Effects.Count));
    }
}
