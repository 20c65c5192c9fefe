using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microkernel.Arbiter;

namespace Microkernel.Drivers.Arbiter.Tests;

public sealed class ArbiterServerTests : IDisposable
{
    private readonly TestFolder _home = new();
    private readonly IPEndPoint _address = new(IPAddress.Loopback, TestPorts.Reserve());
    private readonly StateFolder _folder;
    private (ArbiterServer Server, CancellationTokenSource End) _running;

    public ArbiterServerTests()
    {
        _folder = new StateFolder(_home.Path);
        Start();
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        Stop();
        _home.Dispose();
    }

    [Fact]
    public async Task Swap_ByBothSidesAtOnce_SucceedsForOne()
    {
        var key = _folder.Add("office");
        await using var one = await DriverAsync(key);
        await using var other = await DriverAsync($" {key}\n");

        await ArbiterDriver.RaceAsync(one, other);
    }

    [Fact]
    public async Task Certificate_FirstNeededBySeveralAtOnce_IsTheSameForAll()
    {
        using var empty = new TestFolder();
        using var start = new Barrier(8);

        var fingerprints = await Task.WhenAll(Enumerable.Range(0, start.ParticipantCount).Select(_ =>
            Task.Factory.StartNew(Fingerprint, Cancel, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        Assert.Single(fingerprints.Distinct());
        Assert.Single(Directory.GetFiles(empty.Path));

        string Fingerprint()
        {
            start.SignalAndWait(Cancel);
            using var certificate = new StateFolder(empty.Path).Certificate();
            return certificate.Thumbprint;
        }
    }

    [Fact]
    public async Task Clusters_OnOneServer_HaveARecordEach()
    {
        await using var office = await DriverAsync(_folder.Add("office"));
        await using var shop = await DriverAsync(_folder.Add("shop"));

        await office.SwapAsync("", "of the office");

        Assert.Equal("", await shop.ReadAsync());
    }

    [Fact]
    public async Task Server_StartedAgain_HasTheRecordAndIsFoundAtTheFirstCall()
    {
        await using var driver = await DriverAsync(_folder.Add("office"));
        await driver.SwapAsync("", "first");

        Stop();
        Start();

        Assert.Equal("first", await driver.ReadAsync());
    }

    [Fact]
    public async Task Key_OfARemovedCluster_IsRefusedOnItsOpenConnection()
    {
        await using var driver = await DriverAsync(_folder.Add("office"));
        await driver.ReadAsync();

        _folder.Remove("office");

        Assert.EndsWith("the arbiter does not know this key", await driver.RefusalAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Server_WithAnotherCertificate_IsToldNothing()
    {
        await using var driver = await DriverAsync(_folder.Add("office"));
        driver.Access.Parameters["fingerprint"] = new string('0', 64);

        Assert.Contains("another fingerprint", await driver.RefusalAsync(), StringComparison.Ordinal);
        Assert.Empty(_folder.ReadRecord("office"));
    }

    [Fact]
    public async Task Connections_ThatSayNothing_KeepNoClusterOut()
    {
        var idle = Enumerable.Range(0, 3 * ArbiterServer.StrangersMax).Select(_ => new TcpClient()).ToList();
        foreach (var client in idle)
        {
            await client.ConnectAsync(_address, Cancel);
        }

        await using var driver = await DriverAsync(_folder.Add("office"));

        Assert.Equal("first", await driver.SwapAsync("", "first"));
        idle.ForEach(client => client.Dispose());
    }

    [Fact]
    public void Folder_OfARunningServer_IsRefusedToASecond() => Assert.Throws<IOException>(_folder.Lock);

    [Fact]
    public void Key_OfACluster_IsInNoFile()
    {
        var key = _folder.Add("office");

        Assert.DoesNotContain(Directory.GetFiles(_home.Path, "*.key"), file => File.ReadAllText(file)
            .Contains(key, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("../office")]
    [InlineData("")]
    public void Name_ThatIsNone_IsRefused(string name) => Assert.Throws<FormatException>(() => _folder.Add(name));

    [Fact]
    public async Task Gateway_NoneOrOneThatAnswers_IsReached()
    {
        await using var without = await ArbiterDriver.StartAsync(0);
        await using var with = await ArbiterDriver.StartAsync(0, ("gateway", "127.0.0.1"));

        Assert.True(await without.ReachesGatewayAsync() && await with.ReachesGatewayAsync());
    }

    private Task<ArbiterDriver> DriverAsync(string key)
    {
        using var certificate = _folder.Certificate();
        return ArbiterDriver.StartAsync(
            0, ("server", $"{_address}"), ("fingerprint", certificate.GetCertHashString(HashAlgorithmName.SHA256)),
            ("key", key));
    }

    private void Start()
    {
        _running = (new ArbiterServer(_folder, _address, TextWriter.Null), new CancellationTokenSource());
        _ = _running.Server.RunAsync(_running.End.Token);
    }

    private void Stop()
    {
        _running.End.Cancel();
        _running.Server.Dispose();
        _running.End.Dispose();
    }
}
