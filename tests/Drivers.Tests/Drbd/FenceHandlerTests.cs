using Microkernel.Driver;
using Microkernel.Drivers.Drbd.Configuration;
using Microkernel.Drivers.Drbd.Volumes;

namespace Microkernel.Drivers.Drbd.Tests;

/// <summary>The handler's script, with an mkctl that notes what it is asked.</summary>
public sealed class FenceHandlerTests : IDisposable
{
    private const string Insist = "fence n2 --yes --reason DRBD on n1 has lost it";
    private const string Fence = Insist + " --expires";
    private const string Spare = Insist + " --unless-stopped disk";

    private const string Outdate = "drbd outdate disk --node n2 --for n1";

    private readonly TestFolder _folder = new();
    private readonly FenceHandler _handler;

    public FenceHandlerTests() =>
        _handler = new FenceHandler(_folder.File("mkctl"), _folder.File("state"), _folder.Path);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("exit 0", 4, Spare)]
    [InlineData("exit 3", 1, Spare)]
    [InlineData("exit 7", 1, Spare)]
    public async Task Promotion_WithoutThePeer_FencesItUnlessItIsStopped(string mkctl, int answer, string asked)
    {
        var resource = Resource("n1", "n2");
        var ended = 0;

        await _handler.PromotingAsync(resource, async () => ended = await RunAsync(resource, mkctl));

        Assert.Equal((answer, asked), (ended, Asked()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Peer_WhoseCoreAnswers_IsOutdatedAndNotFenced(bool isPromotion)
    {
        var resource = Resource("n1", "n2");
        var ended = 0;
        async Task HandleAsync() => ended = await RunAsync(resource, "exit 0", outdate: "exit 0");

        await (isPromotion ? _handler.PromotingAsync(resource, HandleAsync) : HandleAsync());

        Assert.Equal((4, Outdate, false), (ended, Outdated(), File.Exists(_folder.File("asked"))));
    }

    [Fact]
    public async Task Peer_ThatReturnsWithoutTheLink_IsOutdatedAndNotFencedAgain()
    {
        var ended = await RunAsync(Resource("n1", "n2"), "exit 4", outdate: $"test -e {_folder.File("asked")}");

        Assert.Equal((4, Fence), (ended, Asked()));
    }

    [Fact]
    public async Task Outdating_WhoseProgramIsKilled_IsRepeated()
    {
        var firstIsKilled = $"[ $(wc -l <{_folder.File("outdated")}) = 2 ] || kill -KILL $$";

        var ended = await RunAsync(Resource("n1", "n2"), "exit 0", outdate: firstIsKilled);

        Assert.Equal((4, false), (ended, File.Exists(_folder.File("asked"))));
    }

    [Fact]
    public async Task Outdating_WhenDrbdReconnects_IsWithdrawnAndNobodyIsFenced()
    {
        _folder.Script("sleep", $"#!/bin/sh\nwhile [ -e $0 -a ! -s {_folder.File("outdated")} ]; do :; done\n");
        _folder.Script("drbdsetup", "#!/bin/sh\necho exists connection name:r0 peer-node-id:1 connection:Connected\n");

        var ended = await RunAsync(Resource("n1", "n2"), "exit 0", outdate: "exec tail -f /dev/null");

        Assert.Equal((1, false), (ended, File.Exists(_folder.File("asked"))));
    }

    [Fact]
    public async Task Promotion_BesideAPeerWithoutACopy_FencesNobody()
    {
        var resource = Resource("n1", "n2");
        var ended = 0;

        await _handler.PromotingAsync(resource, async () =>
        {
            await File.WriteAllTextAsync(_folder.File("state/r0.copyless"), "");
            ended = await RunAsync(resource, "exit 0");
        });

        Assert.Equal((4, false), (ended, File.Exists(_folder.File("asked"))));
    }

    [Fact]
    public async Task Primary_LosesItsPeer_NoLongerVouchesForItWhenItAsksToGoOn()
    {
        var record = new MirrorRecord(_folder.Path, "r0");
        await record.FollowAsync(VerificationTests.State("Primary"), TestContext.Current.CancellationToken);
        Assert.Equal(["r0"], MirrorRecord.VolumesIn(_folder.Path));

        Assert.Equal(7, await RunAsync(Resource("n1", "n2"), $"[ ! -e {record.Path} ]"));
    }

    [Theory]
    [InlineData("exit 0", 7)]
    [InlineData("exit 1", 1)]
    public async Task Primary_LosesItsPeer_FencesItWhateverIsRecorded(string mkctl, int answer)
    {
        var resource = Resource("n1", "n2");
        await _handler.PromotingAsync(resource, () => Task.CompletedTask);

        Assert.Equal((answer, Fence), (await RunAsync(resource, mkctl), Asked()));
    }

    [Theory]
    [InlineData("Diskless DUnknown", "exit 0", 4, Spare)]
    [InlineData("Diskless DUnknown", "case $* in *--unless-stopped*) exit 3;; esac", 7, Spare + "\n" + Fence)]
    [InlineData("Diskless UpToDate DUnknown", "exit 0", 7, Fence)]
    public async Task Primary_LosesAPeerWithoutADisk_FencesItUnlessItIsStopped(
        string peerDisks, string mkctl, int answer, string asked)
    {
        var resource = Resource("n1", "n2");
        foreach (var disk in peerDisks.Split(' '))
        {
            _handler.NoteDisklessPeers(resource, new("Primary", [], [], [], [new(0, 0, "Established", disk, 0, 0)]));
        }

        Assert.Equal((answer, asked), (await RunAsync(resource, mkctl), Asked()));
    }

    [Theory]
    [InlineData(4, "fencing", 7, 6)]
    [InlineData(1, "fencing", 7, 6)]
    [InlineData(4, "no", 1, 3)]
    public async Task Request_ThatHasExpiredOrFailed_IsRepeatedWhileWritesWait(
        int exitCode, string suspended, int answer, int requests)
    {
        _folder.Script("sleep", "#!/bin/sh\n");
        _folder.Script("drbdsetup", $"#!/bin/sh\necho exists resource name:r0 role:Primary suspended:{suspended}\n");

        var ended = await RunAsync(
            Resource("n1", "n2"), $"[ $(wc -l <{_folder.File("asked")}) = 6 ] || exit {exitCode}");

        Assert.Equal((answer, string.Join('\n', Enumerable.Repeat(Fence, requests))), (ended, Asked()));
    }

    [Theory]
    [InlineData("exit 4")]
    [InlineData("exec tail -f /dev/null")]
    public async Task Request_WhenDrbdReconnects_IsWithdrawn(string mkctl)
    {
        _folder.Script("sleep", $"#!/bin/sh\nwhile [ -e $0 -a ! -s {_folder.File("asked")} ]; do :; done\n");
        _folder.Script("drbdsetup", "#!/bin/sh\necho exists connection name:r0 peer-node-id:1 connection:Connected\n");

        Assert.Equal((1, Fence), (await RunAsync(Resource("n1", "n2"), mkctl), Asked()));
    }

    [Fact]
    public async Task SeveralPeers_OneIsLost_ThatOneIsFenced()
    {
        await RunAsync(Resource("n1", "n2", "n3"), "exit 0", peerId: 2);

        Assert.StartsWith("fence n3 ", Asked(), StringComparison.Ordinal);
    }

    private static DrbdResource Resource(params string[] nodes)
    {
        var parameters = nodes.Index()
            .ToDictionary(node => $"on.{node.Item}.address", node => $"10.20.1.{node.Index + 1}:7789");
        (parameters["resource"], parameters["volume.0.device"], parameters["volume.0.disk"]) =
            ("r0", "/dev/drbd0", "/dev/vdb");
        return new DrbdResource("disk", "n1",
            SpecReader.Read(new AgentParameters(parameters, new Dictionary<string, string>()), "disk", "n1"));
    }

    /// <summary>By default the peer's copy cannot be outdated.</summary>
    private async Task<int> RunAsync(DrbdResource resource, string mkctl, int peerId = 1, string outdate = "exit 4")
    {
        _folder.Script("mkctl", $"""
            #!/bin/sh
            if [ $1 = drbd ]; then echo "$*" >> {_folder.File("outdated")}; {outdate}; exit; fi
            echo "$*" >> {_folder.File("asked")}
            {mkctl}
            """);
        var handler = new HandlerScripts(_folder.Path, "r0").Write("fence-peer", _handler.ScriptOf(resource));
        var line = $"PATH={_folder.Path}:$PATH DRBD_PEER_NODE_ID={peerId} {handler}";
        return (await Subprocess.RunAsync("/bin/sh", "-c", line)).ExitCode;
    }

    private string Outdated() => File.ReadAllText(_folder.File("outdated")).TrimEnd();

    private string Asked() => File.ReadAllText(_folder.File("asked")).TrimEnd();
}
