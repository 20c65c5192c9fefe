using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using Microkernel.Drivers.Multipath.Daemon;
using Microkernel.Drivers.Multipath.Maps;

namespace Microkernel.Drivers.Multipath.Tests.Maps;

/// <summary>What multipathd is told about I/O that waits for a path; it takes every command here.</summary>
public sealed class QueueingTests : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly Socket _listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly ConcurrentQueue<string> _commands = [];
    private readonly MapController _keeper;

    public QueueingTests()
    {
        var address = _folder.File("multipathd");
        _listener.Bind(new UnixDomainSocketEndPoint(address));
        _listener.Listen();
        _ = AnswerAsync();
        _keeper = new MapController(new MultipathDaemon(address), new MapConfiguration(_folder.Path));
    }

    public void Dispose()
    {
        _listener.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Queueing_TakenFromALostMap_IsGivenBackWithItsFirstPath()
    {
        await TendAsync("30 chk", works: true);
        await TendAsync("on", works: false, isLost: true);
        await TendAsync("off", works: false, isLost: true);
        await TendAsync("off", works: true);
        await TendAsync("30 chk", works: true);

        Assert.Equal(["disablequeueing map images", "restorequeueing map images"], _commands);
    }

    [Fact]
    public async Task Queueing_TakenByAnEarlierDriver_IsGivenBackOnce()
    {
        await TendAsync("off", works: true);
        // It is configured to fail, so that nothing has changed.
        await TendAsync("off", works: true);

        Assert.Equal(["restorequeueing map images"], _commands);
    }

    private Task TendAsync(string queueing, bool works, bool isLost = false) => _keeper.TendAsync(
        new MapSpec("3600", new Dictionary<string, string>(), PathsMin: 1, LostAfter: null, []),
        new MapListing("images", "3600", "dm-0", queueing, [new PathListing("sda", works, works ? "ready" : "faulty")]),
        isLost, TestContext.Current.CancellationToken);

    private async Task AnswerAsync()
    {
        while (true)
        {
            using var asker = await _listener.AcceptAsync();
            var packet = new byte[1024];
            var length = await asker.ReceiveAsync(packet);
            _commands.Enqueue(Encoding.ASCII.GetString(packet, 8, length - 9));
            await asker.SendAsync((byte[])[4, 0, 0, 0, 0, 0, 0, 0, .. "ok\n\0"u8]);
        }
    }
}
