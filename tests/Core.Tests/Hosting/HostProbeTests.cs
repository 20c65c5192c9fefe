using System.Net;
using System.Net.Sockets;
using Microkernel.Core.Machine;

namespace Microkernel.Core.Tests.Hosting;

public sealed class HostProbeTests : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public HostProbeTests() => _listener.Start();

    [Fact]
    public async Task Listener_WhoseProcessDoesNothing_IsFrozen() => Assert.True(await ProbeAsync());

    [Fact]
    public async Task Listener_ThatClosesTheConnection_IsNotFrozen()
    {
        var isFrozen = ProbeAsync();

        _listener.AcceptSocket().Dispose();

        Assert.False(await isFrozen);
    }

    [Fact]
    public async Task Port_ThatRefuses_IsNotFrozen()
    {
        var closed = (IPEndPoint)_listener.LocalEndpoint;
        _listener.Stop();

        Assert.False(await ProbeAsync(closed));
    }

    public void Dispose() => _listener.Dispose();

    private Task<bool> ProbeAsync(IPEndPoint? at = null) => new HostProbe(TimeProvider.System).IsFrozenAsync(
        at ?? (IPEndPoint)_listener.LocalEndpoint, TimeSpan.FromSeconds(4), TestContext.Current.CancellationToken);
}
