using Grpc.Core;
using Microkernel.Driver.V1;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Drivers.Ocf.Tests.Systemd;

public sealed partial class RealSystemdTests
{
    private const string App = "my-app_1.service";

    private readonly Facts _facts = new();

    private SystemdBus Bus => new($"unix:path={_folder.File("bus")}");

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

        await ExpectAsync("front", ResourceAction.Start, Outcome.Ok, ResourceState.Started);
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
            facts => facts.Resources[0].Meta["target-role"] = "Stopped",
            facts => facts.Resources[0].States["n1"] = ResourceState.Started,
            facts => facts.Maintenance = true,
            facts => facts.Quorate = false,
            facts => facts.Hosts[0].Online = false,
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
    }

    [Fact]
    public async Task Guard_WithoutAnActiveDriver_LetsTheUnitStart()
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);

        await _driver!.ActivateAsync(2, Activation.Observer);

        Assert.True(await JobStartsAppAsync());
    }

    [Fact]
    public async Task Guard_OfAUnitThatGetsAPath_DoesNotMakeThePathFail()
    {
        await using var core = await GuardAsync("my-app_1", ResourceAction.Stop);
        await File.WriteAllTextAsync(Path.Combine(Units, "my-app_1.path"), "[Path]\nPathExists=/bin/sh", Cancel);

        await Bus.RunJobAsync("StartUnit", "my-app_1.path", Cancel);

        await Eventually.TrueAsync(async () => (await Bus.ReadAsync(App, Cancel)).Runs, "the path starts the unit");
    }

    /// <summary>Starts a core that says that the unit runs on n2, and sees a start on n1 refused.</summary>
    private async Task<WebApplication> GuardAsync(string unit, ResourceAction last)
    {
        Assert.SkipWhen(UserManager.Obstacle is not null, UserManager.Obstacle ?? "");
        await File.AppendAllTextAsync(Path.Combine(Units, App), "StartLimitIntervalSec=0\n", Cancel);
        Write(
            "job", $"Type=oneshot\nExecStart=/bin/true\n[Unit]\nRequires={App}\nAfter={App}\nStartLimitIntervalSec=0");
        _facts.Now.Resources.Add(new ResourceFacts
        {
            Name = "app",
            Agent = "systemd:" + unit,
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

        var request = OcfDriver.Request("systemd:" + unit, last);
        request.Meta["is-managed"] = "true";
        await _driver.Resources.ExecuteAsync(request, cancellationToken: Cancel);
        Assert.False(await JobStartsAppAsync(), "the job has started a second copy");
        return core;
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
