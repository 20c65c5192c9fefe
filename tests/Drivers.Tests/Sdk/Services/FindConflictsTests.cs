using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Driver.Tests.Services;

public sealed class FindConflictsTests
{
    [Fact]
    public async Task Driver_WithACheck_AnswersWhatThatFinds()
    {
        await using var driver = await TestDriver.StartAsync(builder => builder
            .AddResources(_ => new FixedAgentClass<IResourceAgent>("test", new RecordingAgent()))
            .CheckConflicts(_ => new TakenPorts()));

        Assert.Equal("port 80 is taken", (await AskAsync(driver)).Conflicts["web"]);
    }

    [Fact]
    public async Task Driver_WithoutResources_IsUnimplemented()
    {
        await using var driver = await TestDriver.StartAsync(_ => { });

        await TestDriver.RefusedAsync(StatusCode.Unimplemented, AskAsync(driver));
    }

    private static Task<FindConflictsResponse> AskAsync(TestDriver driver) => driver.Resources.FindConflictsAsync(
        new() { Resources = { new Declaration { Name = "web", Agent = "test:a", Parameters = { ["port"] = "80" } } } },
        cancellationToken: TestContext.Current.CancellationToken).ResponseAsync;

    private sealed class TakenPorts : IConflictCheck
    {
        public Task<FindConflictsResponse> FindAsync(
            IReadOnlyList<CheckedResource> resources, CancellationToken cancellationToken) =>
            Task.FromResult(new FindConflictsResponse
            {
                Conflicts = { [resources[0].Name] = $"port {resources[0].Parameters.Values["port"]} is taken" },
            });
    }
}
