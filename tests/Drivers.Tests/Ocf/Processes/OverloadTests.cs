using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests.Processes;

public sealed class OverloadTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(ResourceAction.Monitor)]
    [InlineData(ResourceAction.Stop)]
    public async Task Agent_WaitsForAProcessorPastItsTimeout_IsLeftToFinish(ResourceAction action)
    {
        // Its four processes share one processor.
        _folder.Script("resource.d/test/busy", $$"""
            #!/bin/sh
            cd {{_folder.Path}}
            taskset -cp $(grep Cpus_allowed_list /proc/$$/status | grep -o '[0-9][0-9]*' | head -n 1) $$
            for _ in 1 2 3 4; do while [ -e busy ]; do :; done & done
            wait
            """);
        await File.WriteAllTextAsync(_folder.File("busy"), "", TestContext.Current.CancellationToken);
        await using var driver = await OcfDriver.StartAsync(_folder.Path);
        var request = OcfDriver.Request("ocf:test:busy", action);
        request.Timeout = TimeSpan.FromSeconds(2).ToDuration();

        var answer = await AskAsync();
        Assert.Equal((Outcome.TimedOut, true), (answer.Outcome, answer.Continues));

        File.Delete(_folder.File("busy"));
        while (answer.Continues)
        {
            answer = await AskAsync();
        }

        Assert.Equal(Outcome.Ok, answer.Outcome);

        async Task<ExecuteResponse> AskAsync() =>
            await driver.Resources.ExecuteAsync(request, cancellationToken: TestContext.Current.CancellationToken);
    }
}
