using Grpc.Core;
using Microkernel.Driver.V1;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Drivers.Ocf.Tests.Ocf;

/// <summary>Galera decides by these answers whether it may bootstrap alone.</summary>
public sealed class QuorumTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(StatusCode.OK, true, "1")]
    [InlineData(StatusCode.OK, false, "0")]
    [InlineData(StatusCode.PermissionDenied, true, "0")]
    [InlineData(StatusCode.Unavailable, true, "0")]
    public async Task CrmNode_ReportsAQuorum_OnlyIfTheCoreConfirmsIt(StatusCode facts, bool quorate, string expected) =>
        Assert.Equal(expected, await AskAsync("crm_node -q", new(facts, quorate)));

    [Fact]
    public async Task CrmMon_ForANodeThatIsLostAndNotFenced_SaysUnclean() => Assert.Equal("n2", await AskAsync(
        """crm_mon -X | grep 'unclean="true"' | cut -d '"' -f 2""",
        new(StatusCode.OK, false)));

    private static async Task<string> AskAsync(string script, Facts facts)
    {
        using var folder = new TestFolder();
        var socket = folder.File("core.sock");
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(
            kestrel => kestrel.ListenUnixSocket(socket, listen => listen.Protocols = HttpProtocols.Http2));
        builder.Services.AddSingleton(facts).AddGrpc();
        await using var core = builder.Build();
        core.MapGrpcService<Facts>();
        await core.StartAsync(Cancel);

        folder.Script("resource.d/test/asks", "#!/bin/sh\n" + script);
        await using var driver = await OcfDriver.StartAsync(folder.Path, stateDirectory: folder.File("state"));
        await driver.Driver.HandshakeAsync(
            new() { Cluster = "c", Node = "n1", CoreEpoch = 1, ProtocolVersions = { 1 }, CoreSocket = socket },
            cancellationToken: Cancel);
        return (await driver.ActAsync("ocf:test:asks", ResourceAction.Start)).Output;
    }

    private static Task<T> Answer<T>(StatusCode code, T answer) =>
        code == StatusCode.OK ? Task.FromResult(answer) : throw new RpcException(new Status(code, ""));

    private sealed class Facts(StatusCode code, bool quorate) : FactsService.FactsServiceBase
    {
        public override Task<GetFactsResponse> GetFacts(GetFactsRequest request, ServerCallContext context) =>
            Answer(code, new GetFactsResponse
            {
                Quorate = quorate,
                Hosts = { new HostFacts { Name = "n1", Online = true }, new HostFacts { Name = "n2", Unclean = true } },
            });
    }
}
