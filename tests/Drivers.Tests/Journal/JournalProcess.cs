using System.Diagnostics;
using Grpc.Net.Client;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Journal.Tests;

/// <summary>The journal's own program, as it runs on a host, with a core's connection to it.</summary>
internal sealed class JournalProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly DirectoryInfo _folder;
    private readonly GrpcChannel _channel;

    private JournalProcess(Process process, DirectoryInfo folder, string socket)
    {
        (_process, _folder) = (process, folder);
        _channel = DriverSocketChannel.Open(socket);
        Journal = new JournalService.JournalServiceClient(_channel);
    }

    public JournalService.JournalServiceClient Journal { get; }

    /// <summary>Resident memory in bytes.</summary>
    public long ResidentBytes
    {
        get
        {
            _process.Refresh();
            return _process.WorkingSet64;
        }
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Starts the journal in a directory, and activates it under generation 1.</summary>
    public static async Task<JournalProcess> StartAsync(string directory, params string[] arguments)
    {
        var folder = Directory.CreateTempSubdirectory("mkd");
        var program = Environment.GetEnvironmentVariable("JOURNAL_PROGRAM")
            ?? TestedProgram.PathOf("microkernel-journal");
        var process = Subprocess.Start(
            program, ["--driver-dir", folder.FullName, "--instance", "a", "--directory", directory, .. arguments]);
        var socket = Path.Combine(folder.FullName, "journal", "a.sock");
        await Eventually.TrueAsync(() => File.Exists(socket) || process.HasExited, $"the journal serves on {socket}");
        Assert.False(process.HasExited, "the journal has ended");
        var journal = new JournalProcess(process, folder, socket);
        var driver = new DriverService.DriverServiceClient(journal._channel);
        await driver.HandshakeAsync(
            new HandshakeRequest { Cluster = "test", Node = "node1", CoreEpoch = 1, ProtocolVersions = { 1 } },
            cancellationToken: Cancel);
        await driver.ActivateAsync(
            new ActivateRequest { Generation = 1, Activation = Activation.Active }, cancellationToken: Cancel);
        return journal;
    }

    public async Task AppendAsync(params IEnumerable<JournalRecord> records) => await Journal.AppendAsync(
        new AppendRequest { DriverGeneration = 1, Records = { records } }, cancellationToken: Cancel);

    /// <summary>Reads records and answers how many there were.</summary>
    public async Task<int> CountAsync(ReadRequest request)
    {
        using var call = Journal.Read(request, cancellationToken: Cancel);
        var count = 0;
        while (await call.ResponseStream.MoveNext(Cancel))
        {
            count++;
        }

        return count;
    }

    public async ValueTask DisposeAsync()
    {
        _channel.Dispose();
        _process.Kill();
        await _process.WaitForExitAsync(CancellationToken.None);
        _process.Dispose();
        _folder.Delete(recursive: true);
    }
}
