using System.Net.Sockets;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Ocf.Tests.Watching;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Drivers.Ocf.Tests.Systemd;

public sealed partial class RealSystemdTests
{
    private const string App = "my-app_1.service";
    private const string Enabling = "state/systemd/system/multi-user.target.wants/microkerneld.service";

    private readonly Facts _facts = new();

    private SystemdBus Bus => new($"unix:path={_folder.File("bus")}");

    private string Listed => _folder.File($"state/microkernel/guarded-units/{App}");

    private string Systemctl => $"XDG_RUNTIME_DIR={_folder.Path} systemctl --user";

    [Theory]
    [InlineData("my-app_1", ResourceAction.Monitor)]
    [InlineData("alias", ResourceAction.Stop)]
    [InlineData("app.target", ResourceAction.Monitor)]
    public async Task Guard_OfAUnitThatRunsElsewhere_LetsOnlyTheClusterStartIt(string unit, ResourceAction last)
    {
        await using var core = await GuardAsync(unit, last);

        await ExpectAsync(unit, ResourceAction.Start, Outcome.Ok, ResourceState.Started);

        Assert.True((await Bus.ReadAsync(App, Cancel)).Runs);
    }

    [Fact]
    public async Task Guard_WhenTheClusterStartsWhatRequiresTheUnit_LetsItStart()
    {
        Write("front", $"ExecStart=/bin/sleep 600\n[Unit]\nBindsTo={App}\nAfter={App}");
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        _facts.Now.Resources[0].States.Clear();

        await ExpectAsync("front", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
    }

    [Fact]
    public async Task Guard_WhenAnAgentStartsAUnitThatRunsNowhere_LetsItStart()
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        _facts.Now.Resources[0].States.Clear();
        WriteScript("wrapper");

        await _driver!.ActAsync("lsb:wrapper", ResourceAction.Start);

        Assert.True((await Bus.ReadAsync(App, Cancel)).Runs);
    }

    [Theory]
    [InlineData(false, true, true)]
    [InlineData(true, false, true)]
    [InlineData(true, true, false)]
    public async Task Guard_WithoutAQuorumAMembershipOrACopy_StillRefuses(bool isQuorate, bool isOnline, bool runs)
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);

        _facts.Now.Quorate = isQuorate;
        _facts.Now.Hosts[0].Online = isOnline;
        if (!runs)
        {
            _facts.Now.Resources[0].States.Clear();
        }

        Assert.False(await JobStartsAppAsync());
    }

    [Fact]
    public async Task Guard_WhileTheClusterStartsSomethingElse_StillRefuses()
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        var starting = ActAsync("late", ResourceAction.Start);
        await UntilAsync("late.service", "activating");

        var startsSecondCopy = await JobStartsAppAsync();
        _facts.Now.Resources[0].States.Clear();
        var startsFirstCopy = await JobStartsAppAsync();

        await Bus.RunJobAsync("StopUnit", "late.service", Cancel);
        await starting;
        Assert.Equal((false, false), (startsSecondCopy, startsFirstCopy));
    }

    [Fact]
    public async Task Guard_WhenTheClusterIsNotInCharge_LetsTheUnitStart()
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        var inCharge = _facts.Now;
        Action<GetFactsResponse>[] changes =
        [
            facts => facts.Resources.Clear(),
            facts => facts.Resources[0].Agent = "systemd:web",
            facts => facts.Resources[0].Meta["is-managed"] = "false",
            facts => facts.Resources[0].Meta["clone-max"] = "2",
            facts => Stopped(facts).Resources[0].Meta["target-role"] = "Stopped",
            facts => Stopped(facts).Resources[0].Meta["stop-all-resources"] = "true",
            facts => facts.Resources[0].States["n1"] = ResourceState.Started,
            facts => facts.Maintenance = true,
            facts => Stopped(facts).Hosts[0].Online = false,
            facts => facts.Hosts[0].Maintenance = true,
            facts => facts.Hosts[1].Maintenance = true,
        ];
        foreach (var change in changes)
        {
            _facts.Now = inCharge.Clone();
            change(_facts.Now);
            Assert.True(await JobStartsAppAsync(), $"refused with {_facts.Now}");
            await Bus.RunJobAsync("StopUnit", App, Cancel);
        }

        _facts.Now = inCharge;
        Assert.False(await JobStartsAppAsync());
        await core.StopAsync(Cancel);
        Assert.True(await JobStartsAppAsync(), "refused without a core");

        static GetFactsResponse Stopped(GetFactsResponse facts)
        {
            facts.Resources[0].States.Clear();
            return facts;
        }
    }

    [Fact]
    public async Task Guard_WhileARunningCoreDoesNotAnswer_StillRefuses()
    {
        Write("microkerneld", "ExecStart=/bin/sleep 600");
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        await Bus.RunJobAsync("StartUnit", "microkerneld.service", Cancel);

        await core.StopAsync(Cancel);

        Assert.False(await JobStartsAppAsync());
    }

    [Fact]
    public async Task Guard_OnAHostThatHasNotJoinedSinceItsBoot_NeedsNoProbe()
    {
        await using var core = await StartCoreAsync("systemd:my-app_1");
        _facts.Now.Quorate = false;
        _facts.Now.Resources[0].ProbedHere = true;

        await _driver!.ActivateAsync(2, Activation.Active);

        await Eventually.TrueAsync(
            async () => (await Bus.ReadAsync(App, Cancel)).Wanted.Any(StartGuard.IsOwn), "the unit is guarded");
        Assert.False(await JobStartsAppAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Guard_OfAListedUnitWithoutADriverOrACore_RefusesUntilTheCoreIsDisabled(bool hasCore)
    {
        await using var core = await ListAsync();

        await (hasCore ? _driver!.ActivateAsync(3, Activation.Observer) : core.StopAsync(Cancel));

        Assert.False(await JobStartsAppAsync());
        File.Delete(_folder.File(Enabling));
        Assert.True(await JobStartsAppAsync(), "refused although the core is disabled");
    }

    [Fact]
    public async Task Guard_OfADeletedResourceWithoutADriver_LetsTheUnitStart()
    {
        await using var core = await ListAsync();
        _facts.Now.Resources.Clear();
        await Eventually.TrueAsync(() => !File.Exists(Listed), "the unit has left the list");

        await _driver!.ActivateAsync(3, Activation.Observer);

        Assert.True(await JobStartsAppAsync());
    }

    [Theory]
    [InlineData("my-app_1.path", "[Path]\nPathExists=/bin/sh")]
    [InlineData("my-app_1.socket", "[Socket]\nListenStream=%t/app.sock")]
    public async Task Guard_OfATriggeredUnit_StopsTheTriggerUntilTheClusterStartsTheUnit(string trigger, string text)
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        await File.WriteAllTextAsync(Path.Combine(Units, trigger), text, Cancel);
        using var client = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);

        await Bus.RunJobAsync("StartUnit", trigger, Cancel);
        if (Path.GetExtension(trigger) == ".socket")
        {
            await client.ConnectAsync(new UnixDomainSocketEndPoint(_folder.File("app.sock")), Cancel);
        }

        Assert.False(await JobStartsAppAsync());
        await UntilAsync(trigger, "inactive");
        await ExpectAsync("my-app_1", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
        await UntilAsync(trigger, "active");
    }

    [Fact]
    public async Task Guard_OfAMount_FailsWhatRequiresIt()
    {
        const string Mount = @"run-my\x2ddata.mount";
        await using var core = await StartCoreAsync("systemd:" + Mount);
        await File.WriteAllTextAsync(
            Path.Combine(Units, Mount), "[Mount]\nWhat=none\nWhere=/run/my-data\nType=tmpfs", Cancel);
        Write("dump", "Type=oneshot\nExecStart=/bin/true\n[Unit]\nRequiresMountsFor=/run/my-data");
        await ManageAsync(ResourceAction.Monitor);

        Assert.Equal("dependency", await Bus.RunJobAsync("StartUnit", "dump.service", Cancel));

        await ExpectAsync(Mount, ResourceAction.Start, Outcome.Ok, ResourceState.Started);
    }

    [Fact]
    public async Task Guard_OfAnInitScript_LetsOnlyTheClusterStartItsUnit()
    {
        await using var core = await StartCoreAsync("lsb:my-app_1");
        WriteScript("my-app_1");
        await ManageAsync(ResourceAction.Monitor);

        Assert.False(await JobStartsAppAsync());

        await ManageAsync(ResourceAction.Start);
        Assert.True((await Bus.ReadAsync(App, Cancel)).Runs);
    }

    [Theory]
    [InlineData("systemd:late", "late.service", ResourceState.Failed)]
    [InlineData("systemd:loop", "loop.service", ResourceState.Failed)]
    [InlineData("systemd:whole", "part.service", ResourceState.Failed)]
    [InlineData("lsb:my-app_1", App, ResourceState.Started)]
    public async Task SecondCopy_ThatWasNotPrevented_IsReportedAndFound(string agent, string unit, ResourceState found)
    {
        await using var core = await StartCoreAsync(agent);
        Write("loop", "Type=notify\nExecStart=/bin/false\nRestart=always\nRestartSec=600");
        Write("whole", "Type=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n[Unit]\nWants=part.service");
        Write("part", "ExecStart=/bin/sleep 600\n[Unit]\nPartOf=whole.service");
        WriteScript("my-app_1");
        await _driver!.ActAsync(agent, ResourceAction.Monitor);
        using var reports = await Reports.OpenAsync(_driver!.Driver);

        Subprocess.Run("/bin/sh", "-c", $"{Systemctl} start --no-block {unit}").Succeeded();

        await reports.UntilAsync($"{unit} is activ");
        Assert.Equal(found, (await ManageAsync(ResourceAction.Monitor)).State);
        Assert.Equal(ResourceState.Stopped, (await ManageAsync(ResourceAction.Stop)).State);
    }

    private Task UntilAsync(string unit, string state) =>
        Eventually.TrueAsync(async () => (await Bus.ReadAsync(unit, Cancel)).Active == state, $"{unit} is {state}");

    /// <summary>Writes an init script that leaves its work to systemd, as those of Debian do.</summary>
    private void WriteScript(string name) => _folder.Script(name, $"#!/bin/sh\n{Systemctl} $1 my-app_1\n");

    /// <summary>Has the driver guard a unit that runs on n2, and sees a start on n1 refused.</summary>
    private async Task<WebApplication> GuardAsync(string unit, ResourceAction last)
    {
        var core = await StartCoreAsync("systemd:" + unit);
        await ManageAsync(last);
        Assert.False(await JobStartsAppAsync(), "the job has started a second copy");
        return core;
    }

    private async Task<WebApplication> ListAsync()
    {
        var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        _folder.Script(Enabling, "");
        _facts.Now.Resources[0].ProbedHere = true;
        await _driver!.ActivateAsync(2, Activation.Active);
        await Eventually.TrueAsync(() => File.Exists(Listed), "the unit is listed");
        return core;
    }

    /// <summary>Starts a core that says that a resource runs on n2.</summary>
    private async Task<WebApplication> StartCoreAsync(string agent)
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");
        await File.AppendAllTextAsync(Path.Combine(Units, App), "StartLimitIntervalSec=0\n", Cancel);
        Write(
            "job", $"Type=oneshot\nExecStart=/bin/true\n[Unit]\nRequires={App}\nAfter={App}\nStartLimitIntervalSec=0");
        _facts.Now.Resources.Add(new ResourceFacts
        {
            Name = "app",
            Agent = agent,
            Meta = { ["is-managed"] = "true", ["target-role"] = "Started" },
            States = { ["n2"] = ResourceState.Started },
        });
        var socket = _folder.File("core.sock");
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(
            kestrel => kestrel.ListenUnixSocket(socket, listen => listen.Protocols = HttpProtocols.Http2));
        builder.Services.AddSingleton(_facts).AddGrpc();
        var core = builder.Build();
        core.MapGrpcService<Facts>();
        await core.StartAsync(Cancel);
        await _driver!.Driver.HandshakeAsync(
            new() { Cluster = "c", Node = "n1", CoreEpoch = 1, ProtocolVersions = { 1 }, CoreSocket = socket },
            cancellationToken: Cancel);
        return core;
    }

    private async Task<ExecuteResponse> ManageAsync(ResourceAction action)
    {
        var request = OcfDriver.Request(_facts.Now.Resources[0].Agent, action);
        request.Meta["is-managed"] = "true";
        return await _driver!.Resources.ExecuteAsync(request, cancellationToken: Cancel);
    }

    private async Task<bool> JobStartsAppAsync()
    {
        Assert.Equal("done", await Bus.RunJobAsync("StartUnit", "job.service", Cancel));
        return (await Bus.ReadAsync(App, Cancel)).Runs;
    }

    private sealed class Facts : FactsService.FactsServiceBase
    {
        public GetFactsResponse Now { get; set; } = new()
        {
            Quorate = true,
            Hosts = { new HostFacts { Name = "n1", Online = true }, new HostFacts { Name = "n2", Online = true } },
        };

        public override Task<GetFactsResponse> GetFacts(GetFactsRequest request, ServerCallContext context) =>
            Task.FromResult(Now);
    }
}
