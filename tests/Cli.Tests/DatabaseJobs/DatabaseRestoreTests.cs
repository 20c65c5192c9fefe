using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.DatabaseJobs;

public sealed class DatabaseRestoreTests
{
    private static readonly JobSpec Restore = new() { RestoreDatabase = new() { Database = "pg" } };

    private readonly PretendedDatabase _database = new();

    public DatabaseRestoreTests()
    {
        V1.Object[] parts =
        [
            new() { Metadata = new() { Name = "pg-pgbackrest" }, File = new() },
            StorageObjects.OnlyOn("pg", "a"), StorageObjects.OnlyOn("pg", "b"),
        ];
        Array.ForEach(parts, one => one.Metadata.Labels[Databases.Label] = "pg");
        _database.Objects.AddRange(parts);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Restore_TouchesThePresentData_OnlyAfterTheRecovery(bool losesRunners)
    {
        var job = await _database.RunAsync(Restore, losesRunners);

        Assert.Equal(JobState.Succeeded, job.State);
        Assert.Equal(
            "check on a, disable pg-patroni, prepare on a, set-aside on b, install on a, reset, enable pg-patroni",
            string.Join(", ", _database.Effects));
    }

    [Theory]
    [InlineData("check", "check on a")]
    [InlineData("prepare", "check on a, disable pg-patroni, prepare on a, enable pg-patroni")]
    public async Task Restore_ThatFails_LeavesTheDatabaseRunningWithItsData(string step, string effects)
    {
        _database.FailingStep = step;

        var job = await _database.RunAsync(Restore);

        Assert.Equal("pg cannot be restored: on a, no.", job.Failure.Message);
        Assert.Equal(effects, string.Join(", ", _database.Effects));
    }

    [Fact]
    public async Task Restore_WhileAHostIsAway_IsRefused()
    {
        _database.Distort = status => status.Resources[0].Nodes.Remove("b");

        var job = await _database.RunAsync(Restore);

        Assert.Equal((JobFailureKind.Refused, 0), (job.Failure.Kind, _database.Effects.Count));
    }
}
