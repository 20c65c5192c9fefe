using System.Net;
using System.Net.Sockets;
using System.Text;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Tests;

public sealed class CheckAgentTests : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private TestDriver _driver = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _driver = await TestDriver.StartAsync(
            builder => builder.AddResources(setup => CheckAgents.Create(_folder.Path, setup.Time)));
        await _driver.GreetAsync();
        await _driver.ActivateAsync(1);
    }

    public async ValueTask DisposeAsync()
    {
        await _driver.DisposeAsync();
        _folder.Dispose();
    }

    [Theory]
    [InlineData("10100110111", "11110000001")]
    [InlineData("0111", "0001")]
    public async Task Result_AfterTheFirst_ChangesOnlyWithEnoughRunsInARow(string runs, string expected)
    {
        var results = "";
        var file = _folder.File("state");
        foreach (var run in runs)
        {
            var action = results.Length == 0 ? ResourceAction.Start : ResourceAction.Monitor;
            await File.WriteAllTextAsync(file, $"{run}", Cancellation);
            var told = await ActAsync("command", action, ("command", $"grep 1 {file}"), ("rise", "3"), ("fall", "2"));
            results += told["command"];
        }

        Assert.Equal(expected, results);
    }

    [Fact]
    public async Task Failure_IsAProblem_AndAStopDeletesItWithTheResult()
    {
        var failed = await ActAsync(
            "command", ResourceAction.Start, ("command", "echo ocf-exit-reason:no backend; echo hunter2; exit 2"));
        var stopped = await ActAsync("command", ResourceAction.Stop);

        Assert.Matches(@"^warning MK-CHECK-FAILED .*exited with 2: no backend\.", failed["problem:command"]);
        Assert.DoesNotContain("hunter2", failed["problem:command"], StringComparison.Ordinal);
        Assert.Equal(("", ""), (stopped["command"], stopped["problem:command"]));
    }

    [Fact]
    public async Task Command_ThatHangs_FailsTheCheckAndNotTheResource()
    {
        var told = await ActAsync("command", ResourceAction.Start, ("command", "sleep 1000"), ("timeout", "100ms"));

        Assert.Contains("took longer than 100ms", told["problem:command"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Success_InvertedAndQuiet_FailsWithoutAProblem()
    {
        var told = await ActAsync(
            "command", ResourceAction.Start, ("command", "true"), ("invert", "true"), ("quiet", "true"));

        Assert.Equal(("0", ""), (told["command"], told["problem:command"]));
    }

    [Fact]
    public async Task Port_PassesOnceItListens()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var port = ("port", $"{((IPEndPoint)socket.LocalEndPoint!).Port}");

        Assert.Equal("0", (await ActAsync("port", ResourceAction.Start, port))["port"]);
        socket.Listen();
        Assert.Equal("1", (await ActAsync("port", ResourceAction.Monitor, port))["port"]);
    }

    [Theory]
    [InlineData("HTTP/1.1 200 OK", "1")]
    [InlineData("HTTP/1.1 302 Found", "1")]
    [InlineData("HTTP/1.1 503 Busy", "0")]
    [InlineData("SSH-2.0", "0")]
    public async Task Url_PassesWithAStatusBelow400(string answer, string result)
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();

        var checking = ActAsync("url", ResourceAction.Start, ("url", $"http://{server.LocalEndpoint}/"));
        using var client = await server.AcceptSocketAsync(Cancellation);
        await client.ReceiveAsync(new byte[1024], Cancellation);
        await client.SendAsync(Encoding.ASCII.GetBytes($"{answer}\r\nContent-Length: 0\r\n\r\n"), Cancellation);

        Assert.Equal(result, (await checking)["url"]);
    }

    [Theory]
    [InlineData("lo", "1")]
    [InlineData("absent0", "0")]
    public async Task Link_PassesIfItIsUp(string name, string result) =>
        Assert.Equal(result, (await ActAsync("link", ResourceAction.Start, ("interface", name)))["link"]);

    [Fact]
    public async Task Scripts_RunOnceForEachState_AndAFailureIsOnlyReported()
    {
        const string Here = "127.0.0.1", Elsewhere = "192.0.2.213";
        var log = _folder.File("log");

        await NotifyAsync(ResourceAction.Start, Elsewhere);
        var master = await NotifyAsync(ResourceAction.Monitor, Here);
        await NotifyAsync(ResourceAction.Monitor, Here);
        await ActAsync("command", ResourceAction.Start, ("command", "false"));
        await NotifyAsync(ResourceAction.Monitor, Elsewhere);
        await NotifyAsync(ResourceAction.Stop, Elsewhere);

        Assert.Equal(
            "BACKUP MASTER FAULT STOP".Split(' ').Select(state => $"INSTANCE notify {state} 100"),
            await File.ReadAllLinesAsync(log, Cancellation));
        Assert.StartsWith("warning MK-SCRIPT-FAILED", master["problem:notify"], StringComparison.Ordinal);

        Task<Dictionary<string, string>> NotifyAsync(ResourceAction action, string address) => ActAsync(
            "notify", action, ("address", address), ("checks", "command"), ("any", $"echo >>{log}"),
            ("master", "false"), ("stop", "false"));
    }

    [Fact]
    public async Task Script_FailsAfterItsOperationHasEnded_IsReportedByALaterMonitor()
    {
        var gate = _folder.File("gate");
        var address = ("address", "127.0.0.1");
        var start = OcfDriver.Request(
            "check:notify", ResourceAction.Start, address, ("master", $"until rm {gate}; do sleep 0.1; done; exit 3"));
        (start.Resource, start.Timeout) = ("notify", new() { Seconds = 30 });
        await _driver.Resources.ExecuteAsync(start, cancellationToken: Cancellation);

        await File.WriteAllTextAsync(gate, "", Cancellation);

        await Eventually.TrueAsync(
            async () => (await ActAsync("notify", ResourceAction.Monitor, address)).Values
                .Any(problem => problem.Contains("exited with 3", StringComparison.Ordinal)),
            "the script's failure");
    }

    [Theory]
    [InlineData("true ture ture true", "1,,,1")]
    [InlineData("true false false true", "1,,,1")]
    [InlineData("false ture", "0,0")]
    public async Task Command_ThatFailsAfterAnEdit_IsReportedAndBansNoHealthyHost(string commands, string expected)
    {
        var results = new List<string>();
        foreach (var command in commands.Split(' '))
        {
            var action = results.Count == 0 ? ResourceAction.Start : ResourceAction.Monitor;
            var told = await ActAsync("command", action, ("command", command));
            results.Add(told["command"]);
            Assert.Equal(command == "true", told["problem:command"].Length == 0);
        }

        Assert.Equal(expected, string.Join(',', results));
    }

    [Fact]
    public async Task Edit_CountsOnceTheCheckHasPassedWithIt()
    {
        var file = _folder.File("ready");
        var edited = ("command", $"rm {file}");
        await ActAsync("command", ResourceAction.Start, ("command", "true"));
        Assert.Equal("", (await ActAsync("command", ResourceAction.Monitor, edited))["command"]);

        await File.WriteAllTextAsync(file, "", Cancellation);

        Assert.Equal("1", (await ActAsync("command", ResourceAction.Monitor, edited))["command"]);
        Assert.Equal("0", (await ActAsync("command", ResourceAction.Monitor, edited, ("rise", "2")))["command"]);
    }

    [Fact]
    public async Task Command_WhoseProgramVanishes_Fails()
    {
        var program = File.CreateSymbolicLink(_folder.File("true"), "/bin/true");
        var before = await ActAsync("command", ResourceAction.Start, ("command", program.FullName));

        program.Delete();
        var after = await ActAsync("command", ResourceAction.Monitor, ("command", program.FullName));

        Assert.Equal(("1", "0"), (before["command"], after["command"]));
    }

    [Fact]
    public async Task Fault_WhoseCheckStops_RunsNoScript()
    {
        var log = _folder.File("log");
        (string, string)[] scripts = [("address", "192.0.2.213"), ("checks", "command"), ("any", $"echo >>{log}")];
        await ActAsync("command", ResourceAction.Start, ("command", "false"));
        await ActAsync("notify", ResourceAction.Start, scripts);

        await ActAsync("command", ResourceAction.Stop);
        await ActAsync("notify", ResourceAction.Monitor, scripts);

        Assert.Equal(["INSTANCE notify FAULT 100"], await File.ReadAllLinesAsync(log, Cancellation));
    }

    [Theory]
    [InlineData("daemon", "daemon")]
    [InlineData("daemon:bin", "bin")]
    [InlineData("no-such-user,daemon,root", "daemon")]
    public async Task Command_WithAUser_RunsAsThatUserWithoutALoginSession(string user, string group)
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "needs root to change the user");

        var told = await ActAsync(
            "command", ResourceAction.Start,
            ("command", "echo ocf-exit-reason:$(id -un) $(id -gn) $USER $HOME $PPID; false"), ("user", user));

        Assert.Contains(
            $": daemon {group} daemon /usr/sbin {Environment.ProcessId}.", told["problem:command"],
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("false", "no-such-user")]
    [InlineData("false", "daemon:no-such-group")]
    [InlineData("/no/such/program", "")]
    public async Task Command_ThatCannotBeRun_FailsEvenIfInverted(string command, string user)
    {
        var told = await ActAsync(
            "command", ResourceAction.Start, ("command", command), ("user", user), ("invert", "true"));

        Assert.Contains("could not be run", told["problem:command"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("true", Outcome.Ok, "monitor: the check passes")]
    [InlineData("exit 2", Outcome.Failed, "monitor: the command exited with 2")]
    public async Task Monitor_RunByHand_AnswersAndSetsNothing(string command, Outcome outcome, string reason)
    {
        var request = OcfDriver.Request(
            "check:command", ResourceAction.Notify, ("command", command), ("timeout", "5m"));
        (request.Meta["command"], request.Meta["action"]) = ("test", "monitor");

        var response = await _driver.Resources.ExecuteAsync(request, cancellationToken: Cancellation);

        Assert.Equal((outcome, reason), (response.Outcome, response.Reason));
        Assert.Empty(response.Attributes);
    }

    [Theory]
    [InlineData("http", "^$")]
    [InlineData("https", "may serve plain HTTP")]
    public async Task Url_WithAHost_AsksThatHostForTheSite(string scheme, string problem)
    {
        using var server = new TcpListener(IPAddress.Parse("127.0.0.2"), 0);
        server.Start();
        var url = $"{scheme}://localhost:{((IPEndPoint)server.LocalEndpoint).Port}/";
        var request = new byte[8192];

        var checking = ActAsync("url", ResourceAction.Start, ("url", url), ("host", "127.0.0.2"));
        using var client = await server.AcceptSocketAsync(Cancellation);
        await client.ReceiveAsync(request, Cancellation);
        await client.SendAsync("HTTP/1.1 204 No Content\r\n\r\n"u8.ToArray(), Cancellation);

        Assert.Contains("localhost", Encoding.ASCII.GetString(request), StringComparison.Ordinal);
        Assert.Matches(problem, (await checking)["problem:url"]);
    }

    /// <summary>Acts on the resource that is named after its agent, and returns the attributes that it sets.</summary>
    private async Task<Dictionary<string, string>> ActAsync(
        string agent, ResourceAction action, params (string, string)[] parameters)
    {
        var request = OcfDriver.Request($"check:{agent}", action, parameters);
        request.Resource = agent;
        request.Timeout = new() { Seconds = 600 };
        request.Parameters.TryAdd("timeout", "5m");
        request.Meta["interval"] = "1000";
        var response = await _driver.Resources.ExecuteAsync(request, cancellationToken: Cancellation);
        Assert.True(response.Outcome == Outcome.Ok, response.Reason);
        return response.Attributes.ToDictionary(one => one.Name, one => one.Value);
    }
}
