using Microkernel.Cli.Tests.Cluster;

namespace Microkernel.Cli.Tests.Commands;

public sealed class ContextTests : IDisposable
{
    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("mkctl-home");

    private string File => Path.Combine(_home.FullName, "mkctl", "config.yaml");

    [Fact]
    public async Task Contexts_AddedUsedAndDeleted_FileKeepsItsComments()
    {
        Assert.Equal(0, (await RunAsync("add", "home", "--server", "vapp1,vapp2", "--ca", "/x/ca.crt")).ExitCode);
        var text = await System.IO.File.ReadAllTextAsync(File, TestContext.Current.CancellationToken);
        await System.IO.File.WriteAllTextAsync(File, "# mine\n" + text, TestContext.Current.CancellationToken);

        Assert.Equal(0, (await RunAsync("add", "office", "--server", "10.0.0.1:7400")).ExitCode);
        Assert.Equal("office is the current context.\n", (await RunAsync("use", "office")).Output);
        Assert.Equal(
            """
            CURRENT  NAME    SERVERS
            -        home    vapp1:7400 vapp2:7400
            *        office  10.0.0.1:7400

            """,
            (await RunAsync("list")).Output);
        Assert.Equal(0, (await RunAsync("delete", "office")).ExitCode);

        text = await System.IO.File.ReadAllTextAsync(File, TestContext.Current.CancellationToken);
        Assert.Equal(
            "# mine\ncontexts:\n  home:\n    servers: ['vapp1:7400', 'vapp2:7400']\n    ca: /x/ca.crt\n", text);
        Assert.Equal(0, (await RunAsync("delete", "home")).ExitCode);
        Assert.Equal("", (await RunAsync("list", "-o", "name")).Output);
    }

    [Fact]
    public async Task Context_Unknown_ChangesNothing()
    {
        var run = await RunAsync("use", "nowhere");

        Assert.Equal(
            (ExitCodes.NotFound,
                "error: There is no context 'nowhere'.\nnext: 'mkctl context list' shows the saved connections.\n"),
            (run.ExitCode, run.Error));
        Assert.False(System.IO.File.Exists(File));
    }

    public void Dispose() => _home.Delete(recursive: true);

    private Task<CommandRun> RunAsync(params string[] arguments) => CommandRun.StartAsync(
        new Surroundings { Variables = new() { ["XDG_CONFIG_HOME"] = _home.FullName, ["MKCTL_INSECURE"] = "0" } },
        ["context", .. arguments]);
}
