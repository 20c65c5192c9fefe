using System.Net;
using System.Net.Sockets;
using Microkernel.Rpc;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class TunnelTests
{
    [Fact]
    public async Task Tunnel_ConnectsOnlyTheTwoEndsThatKnowEachOthersFingerprint()
    {
        var cancellation = TestContext.Current.CancellationToken;
        using Tunnel server = new(), client = new(), stranger = new();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var accepting = server.AcceptAsync(listener, client.Fingerprint, cancellation);

        await Assert.ThrowsAsync<IOException>(() => ConnectAsync(stranger, expected: client));
        await Assert.ThrowsAnyAsync<IOException>(async () =>
        {
            await using var refused = await ConnectAsync(stranger, expected: server);
            await refused.ReadExactlyAsync(new byte[1], cancellation);
        });
        await using var near = await ConnectAsync(client, expected: server);
        await using var far = await accepting;
        near.WriteByte(7);

        Assert.Equal(7, far.ReadByte());

        Task<Stream> ConnectAsync(Tunnel own, Tunnel expected) => own.ConnectAsync(
            ["127.0.0.1"], ((IPEndPoint)listener.LocalEndpoint).Port, expected.Fingerprint, cancellation);
    }
}
