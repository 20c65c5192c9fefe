using Google.Protobuf;
using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Ocf.Files;

namespace Microkernel.Drivers.Ocf.Tests;

/// <summary>The cluster's Files on a real disk.</summary>
public sealed class HostFilesTests : IDisposable
{
    private const UnixFileMode Everybody = (UnixFileMode)0b111_111_111;

    private readonly TestFolder _folder = new();

    private string Target => _folder.File("etc/site/web.conf");

    // A new one for each call, as after a restart of the driver.
    private HostFiles Files => new(new FileRecords(_folder.File("state"), TimeProvider.System));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void Put_NewThenChangedThenTheSame_WritesTwiceAndSavesNothing()
    {
        Assert.Equal(new PutFileResponse { Written = true }, Put("one"));
        using var reader = File.OpenText(Target);

        Assert.Equal(new PutFileResponse { Written = true }, Put("two", request => request.Mode = 0b110_000_000));
        Assert.Equal(new PutFileResponse(), Put("two", request => request.Mode = 0b110_000_000));

        Assert.Equal(("one", "two"), (reader.ReadToEnd(), File.ReadAllText(Target)));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(Target));
        Assert.Equal([Target], Directory.GetFiles(_folder.File("etc/site")));
    }

    [Fact]
    public void Put_OverWhatWasThereAndOverManyEdits_SavesTheFirstAndTheLatest()
    {
        _folder.Script("etc/site/web.conf", "mine");
        Assert.Contains("was there with other content", Put("one").Replaced, StringComparison.Ordinal);

        for (var edit = 1; edit <= 12; edit++)
        {
            File.WriteAllText(Target, $"{edit}");
            Assert.Contains("was changed outside of the cluster", Put("one").Replaced, StringComparison.Ordinal);
        }

        Assert.Equal("mine 4 5 6 7 8 9 10 11 12", string.Join(
            ' ', Directory.GetFiles(Put("one").SavedIn).Order().Select(File.ReadAllText)));
    }

    [Fact]
    public void Put_AfterChmodOrRm_SaysSoAndRepairsIt()
    {
        Put("one");
        File.SetUnixFileMode(Target, Everybody);
        Assert.Matches("had .* mode 0777, and has .* mode 0644 now", Put("one").Replaced);

        File.Delete(Target);
        Assert.Equal(
            new PutFileResponse { Written = true, Replaced = "was missing, and was written again" }, Put("one"));
    }

    [Fact]
    public void Put_NoCopyCanBeSaved_LeavesWhatWasThere()
    {
        _folder.Script("etc/site/web.conf", "mine");
        _folder.Script("state/saved", "no directory");

        Assert.StartsWith(_folder.File("state"), Put("one").Error, StringComparison.Ordinal);
        Assert.Equal("mine", File.ReadAllText(Assert.Single(Directory.GetFiles(_folder.File("etc/site")))));
    }

    [Fact]
    public void Put_OnALink_NeitherFollowsNorReplacesIt()
    {
        var other = _folder.Script("etc/site/other", "other");
        File.CreateSymbolicLink(Target, other);

        Assert.Equal("a symbolic link is there, which is not replaced", Put("one").Error);
        Assert.Equal((other, "other"), (new FileInfo(Target).LinkTarget, File.ReadAllText(other)));
    }

    [Theory]
    [InlineData(0b111_101_101, "")]
    [InlineData(0b111_111_111, "'site' in its path is a symbolic link that another user than root can change")]
    public void Put_ThroughALink_OnlyWhereNobodyElseCanChangeIt(int directoryMode, string error)
    {
        Directory.CreateDirectory(_folder.File("real"));
        Directory.CreateDirectory(_folder.File("etc")).UnixFileMode = (UnixFileMode)directoryMode;
        File.CreateSymbolicLink(_folder.File("etc/site"), "../real");

        Assert.Equal((error, error.Length == 0), (Put("one").Error, File.Exists(_folder.File("real/web.conf"))));
    }

    [Fact]
    public void Put_OnAVeryLargeFile_LeavesIt()
    {
        using (var disk = File.OpenWrite(_folder.Script("etc/site/web.conf", "")))
        {
            disk.SetLength(1 << 30);
        }

        Assert.Equal("a file of 1073741824 bytes is there, which is not replaced", Put("one").Error);
    }

    [Fact]
    public void Put_OwnerThatThereIsNot_NamesIt()
    {
        Assert.Equal("there is no user 'no-such-user'", Put("one", request => request.Owner = "no-such-user").Error);
        Assert.False(File.Exists(Target));
    }

    [Fact]
    public void Put_OwnerByNameAndGroupByNumber_GivesItToThem()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root gives files away");

        Put("one", request => (request.Owner, request.Group) = ("daemon", "4711"));

        using var held = Libc.Hold(Target)!;
        var daemon = File.ReadLines("/etc/passwd").Select(line => line.Split(':'))
            .First(entry => entry[0] == "daemon")[2];
        Assert.Equal($"{daemon}:4711", $"{Libc.Stat(held).Owner}:{Libc.Stat(held).Group}");
    }

    [Theory]
    [InlineData("created", false)]
    [InlineData("was there", true)]
    [InlineData("edited", true)]
    [InlineData("of another cluster", true)]
    public void Release_RemovesOnlyWhatTheClusterCreatedAndNobodyChanged(string history, bool stays)
    {
        if (history == "was there")
        {
            _folder.Script("etc/site/web.conf", "one");
        }

        Put("one");
        Put("two");
        if (history == "edited")
        {
            File.WriteAllText(Target, "mine");
        }

        Files.Release(history == "of another cluster" ? "other" : "c", Target);

        Assert.Equal(stays, File.Exists(Target));
    }

    [Fact]
    public async Task Service_CallsThatAreWrongLateOrOfAnotherGeneration_AreRefusedAndWriteNothing()
    {
        await using var driver = await StartServiceAsync();
        using var channel = DriverChannel.Dial(driver.Host.SocketPath);
        var client = new FileService.FileServiceClient(channel);

        await RefusedAsync(StatusCode.InvalidArgument, request => request.Path = "web.conf");
        await RefusedAsync(StatusCode.InvalidArgument, request => request.Mode = 0b1_000_000_000);
        await RefusedAsync(StatusCode.FailedPrecondition, request => request.DriverGeneration = 2);
        await RefusedAsync(StatusCode.DeadlineExceeded, _ => { }, DateTime.UnixEpoch);
        await TestDriver.RefusedAsync(StatusCode.FailedPrecondition, client.PruneFilesAsync(
            new PruneFilesRequest { DriverGeneration = 2 }, cancellationToken: Cancel).ResponseAsync);

        Assert.False(File.Exists(Target));

        Task RefusedAsync(StatusCode code, Action<PutFileRequest> change, DateTime? deadline = null) =>
            TestDriver.RefusedAsync(code, client.PutFileAsync(
                Request("one", change), deadline: deadline, cancellationToken: Cancel).ResponseAsync);
    }

    [Fact]
    public async Task Service_CallsThatWereOvertaken_ChangeNothing()
    {
        await using var driver = await StartServiceAsync();
        using var channel = DriverChannel.Dial(driver.Host.SocketPath);
        var client = new FileService.FileServiceClient(channel);

        await client.PutFileAsync(Request("new", request => request.Sequence = 5), cancellationToken: Cancel);
        await client.PutFileAsync(Request("old", request => request.Sequence = 3), cancellationToken: Cancel);
        await client.PruneFilesAsync(
            new PruneFilesRequest { DriverGeneration = 1, Sequence = 4 }, cancellationToken: Cancel);
        Assert.Equal("new", await File.ReadAllTextAsync(Target, Cancel));

        await client.PruneFilesAsync(
            new PruneFilesRequest { DriverGeneration = 1, Sequence = 6 }, cancellationToken: Cancel);
        Assert.False(File.Exists(Target));
    }

    public void Dispose() => _folder.Dispose();

    private async Task<TestDriver> StartServiceAsync()
    {
        var driver = await TestDriver.StartAsync(builder => builder.AddService(
            Capability.Files, setup => new FileGrpcService(
                setup, new FileRecords(_folder.File("state"), setup.Time),
                new UnitSources(new SystemdBus($"unix:path={_folder.File("bus")}")))));
        await driver.GreetAsync();
        await driver.ActivateAsync(1);
        return driver;
    }

    private PutFileResponse Put(string text, Action<PutFileRequest>? change = null) =>
        Files.Put("c", Request(text, change));

    private PutFileRequest Request(string text, Action<PutFileRequest>? change)
    {
        var request = new PutFileRequest
        {
            DriverGeneration = 1,
            Path = Target,
            Content = ByteString.CopyFromUtf8(text),
            Mode = 0b110_100_100,
        };
        change?.Invoke(request);
        return request;
    }
}
