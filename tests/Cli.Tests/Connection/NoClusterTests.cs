using Microkernel.Cli.Connection;
using Microkernel.Cli.Failures;

namespace Microkernel.Cli.Tests.Connection;

public sealed class NoClusterTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("mkctl");

    public void Dispose() => _root.Delete(recursive: true);

    [Fact]
    public void LocalCore_OfAHostThatWasNeverSetUp_IsAnsweredWithInitAndJoin()
    {
        var failure = FailureOf(ServerAddress.Default);

        Assert.Equal(ExitCodes.Unreachable, failure.ExitCode);
        Assert.Matches("'mkctl init NAME'.*'mkctl join TOKEN'.*--server", failure.Next);
    }

    [Theory]
    [InlineData("etc/microkernel", "microkerneld.yaml")]
    [InlineData("var/lib/microkernel", "raft")]
    [InlineData("run/microkernel", "core.sock")]
    public void LocalCore_OfAHostWithATraceOfOne_IsToBeStarted(string folder, string file)
    {
        File.WriteAllText(Path.Combine(_root.CreateSubdirectory(folder).FullName, file), "");

        Assert.StartsWith("Start microkerneld", FailureOf(ServerAddress.Default).Next, StringComparison.Ordinal);
    }

    [Fact]
    public void Server_ThatWasNamed_IsNoReasonToCreateACluster() => Assert.DoesNotContain(
        "mkctl init", FailureOf(ServerAddress.Parse("/no/such.sock", "--server")).Next, StringComparison.Ordinal);

    private CommandFailure FailureOf(ServerAddress server) => RpcFailures.Unreachable(
        [new PassedOverException(server, PassedOver.Unreachable, "no such socket")], _root.FullName);
}
