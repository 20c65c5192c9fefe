using Grpc.Core;
using Microkernel.Driver.V1;

namespace Microkernel.Driver.Tests.Services;

/// <summary>When a driver refuses to be idle. The core's IdleDriverTests have it accept.</summary>
public sealed class IdleRefusalTests
{
    [Theory]
    [InlineData(null, 1, StatusCode.Unimplemented)]
    [InlineData(true, 1, StatusCode.FailedPrecondition)]
    [InlineData(false, 2, StatusCode.FailedPrecondition)]
    [InlineData(false, 1, StatusCode.Unavailable)]
    public async Task Idle_NotOffered_WithWork_OfAnotherGeneration_OrWithoutAListener_IsRefusedAndTheDriverServesOn(
        bool? hasWork, ulong generation, StatusCode code)
    {
        await using var driver = await TestDriver.StartAsync(
            builder => builder.AddResources(_ => new FixedAgentClass<IResourceAgent>("test", new RecordingAgent())),
            hasWork is { } works ? () => works : null);
        await driver.GreetAsync();
        await driver.ActivateAsync(1);

        await TestDriver.RefusedAsync(code, driver.Driver.IdleAsync(
            new IdleRequest { DriverGeneration = generation },
            cancellationToken: TestContext.Current.CancellationToken).ResponseAsync);

        Assert.Equal(Outcome.Ok, (await driver.ExecuteAsync("start")).Outcome);
    }
}
