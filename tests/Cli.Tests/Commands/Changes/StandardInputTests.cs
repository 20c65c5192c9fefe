using System.Text;
using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands.Changes;

/// <summary>Each character of the inputs here stands for one byte.</summary>
public class StandardInputTests
{
    private const string Mark = "\u00EF\u00BB\u00BF";
    private const string Node = "{ kind: Node, metadata: { name: a }, spec: { id: 1 } }";
    private const string Motd = "{ kind: File, metadata: { name: motd }, spec: { path: /etc/motd, text: TEXT } }";

    [Theory]
    [InlineData("pass", "pass")]
    [InlineData($"{Mark}pass\r\n\r\n", "pass")]
    [InlineData(" p\u00C3\u00A4ss\t\n", " p\u00E4ss\t")]
    public async Task Secret_OfOneLine_IsStoredAsItWasMeant(string input, string value)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Node);

        await RunAsync(cluster, Piped(input), "create secret db password");

        Assert.Equal(value, cluster["Secret/db"].Secret.Values["password"]);
    }

    [Fact]
    public async Task Argument_ThatIsNotUtf8_IsRefused()
    {
        await using var cluster = await DeclaredCluster.StartAsync(Node);

        var run = await RunAsync(cluster, Piped(""), "set a attributes.city=K\uFFFDln");

        Assert.Contains("Not UTF-8", run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Theory]
    [InlineData("one\ntwo\n", "more lines")]
    [InlineData("one\n\ntwo", "more lines")]
    [InlineData("one\rtwo", "more lines")]
    [InlineData("p\u00E4ss\n", "Not UTF-8")]
    [InlineData($"{Mark}p\u00E4ss\n", "Not UTF-8")]
    [InlineData("pass\u00C3", "Not UTF-8")]
    [InlineData("\u00FF\u00FEp\0", "Not UTF-8")]
    [InlineData("p\0w\0", "Not UTF-8")]
    [InlineData("\n", "there is no value")]
    public async Task Secret_ThatWouldBeChanged_IsRefused(string input, string message)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Node);

        var run = await RunAsync(cluster, Piped(input), "create secret db password");

        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.Empty(cluster.Applied);
    }

    [Theory]
    [InlineData("one\rtwo\r", "more lines")]
    [InlineData("p\uFFFDss\r", "encoding")]
    public async Task Secret_PastedSoThatItWouldBeChanged_IsRefused(string pasted, string message)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Node);
        var keys = new Queue<ConsoleKeyInfo>(pasted.Select(one =>
            new ConsoleKeyInfo(one, one == '\r' ? ConsoleKey.Enter : ConsoleKey.None, false, false, false)));

        var run = await RunAsync(cluster, new Surroundings { Keys = keys }, "create secret db password");

        Assert.Contains(message, run.Error, StringComparison.Ordinal);
        Assert.Empty(keys);
        Assert.Empty(cluster.Applied);
    }

    [Theory]
    [InlineData(Mark, "B\u00C3\u00BCro", true)]
    [InlineData("", "B\u00FCro", false)]
    [InlineData(Mark, "B\u00FCro", false)]
    public async Task Manifest_InAPipe_IsAppliedOnlyAsUtf8(string start, string text, bool isApplied)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Node);

        var run = await RunAsync(
            cluster, Piped(start + Motd.Replace("TEXT", text, StringComparison.Ordinal)), "apply -f -");

        Assert.Equal(isApplied, run.ExitCode == ExitCodes.Ok);
        Assert.Equal(isApplied, !run.Error.Contains("Not UTF-8", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("create secret db password", "longer than")]
    [InlineData("apply -f -", "longer than")]
    [InlineData("simulate -f -", "larger than")]
    [InlineData("create file big --from - --path /etc/big", "at most")]
    public async Task Input_WithoutAnEnd_IsRefusedAtItsLimit(string command, string message)
    {
        await using var cluster = await DeclaredCluster.StartAsync(Node);

        var run = await RunAsync(cluster, new Surroundings { Bytes = File.OpenRead("/dev/zero") }, command);

        Assert.Contains(message, run.Error, StringComparison.Ordinal);
    }

    private static Surroundings Piped(string bytes) =>
        new() { Bytes = new MemoryStream(Encoding.Latin1.GetBytes(bytes)) };

    private static Task<CommandRun> RunAsync(DeclaredCluster cluster, Surroundings surroundings, string command) =>
        CommandRun.StartAsync(surroundings, [.. command.Split(' '), "--server", cluster.Server.Address]);
}
