using System.Net.Sockets;
using System.Text;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Multipath.Daemon;

namespace Microkernel.Drivers.Multipath.Tests.Daemon;

/// <summary>Faults that a real multipathd cannot be made to show; the real one is asked in the laboratory.</summary>
public sealed class MultipathDaemonTests : IDisposable
{
    private readonly TestFolder _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Daemon_ThatDoesNotRun_IsNamed()
    {
        var daemon = new MultipathDaemon(_folder.File("nobody"));

        var failure = await FailureAsync(daemon.AskAsync("show maps json", Cancel));

        Assert.Equal(Outcome.FailedHere, failure.Outcome);
        Assert.Contains("start it on this node", failure.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Answer_ThatEndsEarly_IsNotTakenForWhole()
    {
        var daemon = Answering([100, 0, 0, 0, 0, 0, 0, 0, (byte)'{']);

        var failure = await FailureAsync(daemon.AskAsync("show maps json", Cancel));
        Assert.Contains("cut short", failure.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Command_ThatIsRefused_HasTheDaemonsOwnWord()
    {
        var daemon = Answering([6, 0, 0, 0, 0, 0, 0, 0, .. Encoding.ASCII.GetBytes("fail\n\0")]);

        var failure = await FailureAsync(daemon.CommandAsync("fail path sdq", Cancel));
        Assert.Equal("multipathd fail path sdq: it answered \"fail\"", failure.Reason);
    }

    [Fact]
    public async Task Daemon_ThatIsBusy_IsAskedAgain()
    {
        var daemon = Answering([9, 0, 0, 0, 0, 0, 0, 0, .. "timeout\n\0"u8], [3, 0, 0, 0, 0, 0, 0, 0, .. "{}\0"u8]);

        Assert.Equal("{}", await daemon.AskAsync("show maps json", Cancel));
    }

    private static async Task<ResourceResult> FailureAsync(Task call) =>
        (await Assert.ThrowsAsync<ResourceActionException>(() => call)).Result;

    /// <summary>Answers each question with the next of these, and hangs up.</summary>
    private MultipathDaemon Answering(params byte[][] answers)
    {
        var path = _folder.File("multipathd");
        var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();
        _ = Task.Run(async () =>
        {
            using (listener)
            {
                foreach (var answer in answers)
                {
                    using var asker = await listener.AcceptAsync(Cancel);
                    await asker.ReceiveAsync(new byte[1024], Cancel);
                    await asker.SendAsync(answer, Cancel);
                }
            }
        }, Cancel);
        return new MultipathDaemon(path);
    }
}
