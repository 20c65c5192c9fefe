using Microkernel.Driver.V1;

namespace Microkernel.Driver.Tests.Operations;

public sealed class ActionScopeTests : IDisposable
{
    /// <summary>Three loops share one processor, so each waits longer than it runs.</summary>
    private const string Starve = """
        taskset -cp "$(taskset -cp $$ | grep -o '[0-9]*$')" $$
        for _ in 1 2 3; do while :; do :; done & done; wait
        """;

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Program_WaitsForAProcessor_ASuccessorSeesItsLaterDeadline()
    {
        var stop = new ResourceOperation
        {
            OperationId = "1",
            Resource = "web",
            Agent = "ocf:test:slow",
            Action = ResourceAction.Stop,
            Timeout = TimeSpan.FromSeconds(20),
        };
        var ofSuccessor = new ProgramRecords(_folder.Path);
        using var end = new CancellationTokenSource();
        using var scope = new ActionScope(new ProgramRecords(_folder.Path), stop);
        var run = Tool.RunAsync(new ToolRun { Path = "/bin/sh", Arguments = ["-c", Starve] }, end.Token);
        var first = Assert.Single(ofSuccessor.Of("web")).Deadline;

        try
        {
            await Eventually.TrueAsync(
                () => Task.FromResult(scope.SpareIfStarved() && ofSuccessor.Of("web").Single().Deadline > first),
                "a later deadline");
        }
        finally
        {
            await end.CancelAsync();
            await run;
        }

        Assert.False(scope.SpareIfStarved());
    }
}
