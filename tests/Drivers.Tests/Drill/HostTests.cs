using System.Text;
using Grpc.Core;
using Microkernel.Drill.Hosts;
using Microkernel.V1;

namespace Microkernel.Drill.Tests;

public sealed class HostTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mkdrill");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void Look_AtAFileThatAServiceHasLocked_ReadsIt()
    {
        var path = Path.Combine(_folder.FullName, "app.pid");
        File.WriteAllText(path, "42");
        using var held = File.Open(path, FileMode.Open, FileAccess.ReadWrite, FileShare.None);

        Assert.Equal("42", Files.Text(path));
    }

    [Fact]
    public async Task Look_AtAPipe_DoesNotOpenIt()
    {
        var pipe = Path.Combine(_folder.FullName, "pipe");
        await RunAsync("mkfifo", pipe);

        Assert.True(Files.Look(pipe) is { Type: "other", Defect: "" });
    }

    [Fact]
    public async Task Command_WordsThatAShellWouldRead_StayWords() =>
        Assert.Equal((0, "a b|$(id)|;|"), await RunAsync("printf", "%s|", "a b", "$(id)", ";"));

    [Fact]
    public async Task Command_ThatIsNotThere_EndsWithTheShellsCode() =>
        Assert.Equal(127, (await RunAsync("/no/such/program")).ExitCode);

    [Fact]
    public async Task Command_WithLongOutput_IsReadWholeBeforeItsExitCode() =>
        Assert.Equal(200_000, (await RunAsync("head", "-c", "200000", "/dev/zero")).Output.Length);

    [Fact]
    public async Task Command_SameIdAgain_IsNotRunAgain()
    {
        await RunAsync("echo", "first");

        Assert.Equal((0, "first\n"), await RunAsync("echo", "second"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("a/b")]
    public void Command_MalformedId_IsRefused(string id) => Assert.Equal(
        StatusCode.InvalidArgument,
        Assert.Throws<RpcException>(() => new HostCommands(_folder.FullName).Start(id, ["true"])).StatusCode);

    [Fact]
    public async Task Command_WhileAnotherRuns_IsRefusedUntilThatHasEnded()
    {
        var (commands, hold) = (new HostCommands(_folder.FullName), Path.Combine(_folder.FullName, "hold"));
        await File.Create(hold).DisposeAsync();
        commands.Start("first", ["sh", "-c", "echo begun; while [ -e $0 ]; do sleep 0.1; done", hold]);
        await Eventually.TrueAsync(() => commands.Read("first", 0).Output.Length > 0, "its output");

        var refusal = Assert.Throws<RpcException>(() => new HostCommands(_folder.FullName).Start("one", ["true"]));
        File.Delete(hold);
        await Eventually.TrueAsync(() => commands.Read("first", 0).HasExitCode, "its end");

        Assert.Equal(StatusCode.FailedPrecondition, refusal.StatusCode);
        Assert.Equal((0, ""), await RunAsync("true"));
    }

    [Fact]
    public async Task Command_AfterOneThatWasKilledWithoutAnExitCode_Runs()
    {
        await File.Create(Path.Combine(_folder.FullName, "killed.output")).DisposeAsync();

        Assert.Equal((0, ""), await RunAsync("true"));
    }

    /// <summary>Starts it with one instance and reads it with another, as after a restart of the sidecar.</summary>
    private async Task<(int ExitCode, string Output)> RunAsync(params string[] command)
    {
        new HostCommands(_folder.FullName).Start("one", command);
        var (reader, output, last) =
            (new HostCommands(_folder.FullName), new List<byte>(), new GetHostCommandResponse());
        await Eventually.TrueAsync(
            () =>
            {
                last = reader.Read("one", output.Count);
                output.AddRange(last.Output);
                return last.HasExitCode;
            },
            "the end of the command");
        return (last.ExitCode, Encoding.UTF8.GetString([.. output]));
    }
}
