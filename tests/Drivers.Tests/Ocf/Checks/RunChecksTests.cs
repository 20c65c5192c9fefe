using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Microkernel.Driver.Tests;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests;

public sealed class RunChecksTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("true", false)]
    [InlineData("false", true)]
    public async Task Command_OfACheck_DecidesItsFinding(string command, bool fails)
    {
        await using var driver = await StartAsync();

        var answer = new RunChecksResponse();
        while (answer.Findings.Count == 0)
        {
            answer = await driver.Checks.RunChecksAsync(Request(1, command), cancellationToken: Cancel);
        }

        Assert.Equal(fails, answer.Findings["web"].Failure.Length > 0);
    }

    [Fact]
    public async Task Driver_OfAnotherGeneration_TakesNoChecks()
    {
        await using var driver = await StartAsync();

        await TestDriver.RefusedAsync(
            StatusCode.FailedPrecondition,
            driver.Checks.RunChecksAsync(Request(2, "true"), cancellationToken: Cancel).ResponseAsync);
    }

    private static RunChecksRequest Request(ulong generation, string command)
    {
        var minute = TimeSpan.FromMinutes(1).ToDuration();
        var check = new ApplicationCheck
        {
            Agent = "check:command",
            Parameters = { ["command"] = command },
            Interval = minute,
            Timeout = minute,
            StartTimeout = minute,
        };
        return new() { DriverGeneration = generation, Checks = { ["web"] = check } };
    }

    private static async Task<TestDriver> StartAsync()
    {
        var driver = await TestDriver.StartAsync(builder =>
            builder.AddService(Capability.Checks, setup => new CheckGrpcService(setup.Session, setup.Time)));
        await driver.GreetAsync();
        await driver.ActivateAsync(1);
        return driver;
    }
}
