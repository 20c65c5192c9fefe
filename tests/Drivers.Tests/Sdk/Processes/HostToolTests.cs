using Microkernel.Driver.V1;

namespace Microkernel.Driver.Tests.Processes;

public sealed class HostToolTests
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Run_OfAToolThatIsMissing_NamesThePackage()
    {
        var result = await FailureAsync(new HostTool("no-such-tool", "no-such-package", Long));

        Assert.Equal(Outcome.FailedHere, result.Outcome);
        Assert.Equal("no-such-tool is not installed: install no-such-package", result.Reason);
    }

    [Fact]
    public async Task Run_ThatFails_HasTheToolsOwnLastWords()
    {
        var result = await FailureAsync(new HostTool("ls", "coreutils", Long), "/no/such/file");

        Assert.Equal(Outcome.Failed, result.Outcome);
        Assert.StartsWith("ls /no/such/file exited with 2: ", result.Reason, StringComparison.Ordinal);
        Assert.EndsWith(
            "cannot access '/no/such/file': No such file or directory", result.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Run_ThatHangs_IsKilledWithAllItsProcesses()
    {
        var tool = new HostTool("sh", "dash", TimeSpan.FromMilliseconds(300));
        // A length that no other test sleeps.
        var result = await FailureAsync(tool, "-c", "sleep 86417 & sleep 86417");

        Assert.Contains("ran out of time and was killed (300ms)", result.Reason, StringComparison.Ordinal);
        Assert.Equal(1, (await Subprocess.RunAsync("pgrep", "-fx", "sleep 86417")).ExitCode);
    }

    [Fact]
    public async Task Run_ThatWritesTooMuch_IsNotTakenForWhole()
    {
        var result = await FailureAsync(new HostTool("head", "coreutils", Long), "-c", "2000000", "/dev/zero");

        Assert.Contains("its output is cut", result.Reason, StringComparison.Ordinal);
    }

    private static async Task<ResourceResult> FailureAsync(HostTool tool, params string[] arguments) =>
        (await Assert.ThrowsAsync<ResourceActionException>(() => tool.RunAsync(Cancel, arguments))).Result;
}
