using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Tests;

public sealed class DrbdadmLimitsTests
{
    [Theory]
    [InlineData("Command 'drbdsetup-84 attach 1000' did not terminate within 5 seconds", 0, 3)]
    [InlineData("Command 'drbdsetup-84 attach 1000' terminated with exit code 10", 20, 1)]
    public async Task Command_IsRepeated_OnlyIfDrbdadmHasCutItShort(string words, int exitCode, int runs)
    {
        using var folder = new TestFolder();
        var program = folder.Script(
            "drbdadm",
            $"#!/bin/sh\necho >>$0.runs\n[ $(wc -l <$0.runs) = 3 ] || {{ echo \"{words}\" >&2; exit 20; }}\n");

        var result = await new HostTool(program, "drbd-utils", TimeSpan.FromMinutes(1))
            .OutlastAsync(TestContext.Current.CancellationToken, "adjust", "r0");

        Assert.Equal((exitCode, runs), (result.ExitCode, File.ReadAllLines($"{program}.runs").Length));
    }
}
