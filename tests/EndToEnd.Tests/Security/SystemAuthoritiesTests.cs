using System.Collections.Concurrent;

namespace Microkernel.Security.Tests.Cluster;

/// <summary>On a slow host, reading the host's CAs took longer than the core allows for a handshake.</summary>
public sealed class SystemAuthoritiesTests : IDisposable
{
    private const string Bundle = "bundle.crt", Marker = "marker";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("host-authorities");

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public async Task Core_WithTheClustersOwnCa_ServesWithoutReadingThoseOfTheHost()
    {
        File.WriteAllText(PathOf(Bundle), "\n");
        File.WriteAllText(PathOf(Marker), "\n");
        var read = new ConcurrentQueue<string?>();
        using var watcher = new FileSystemWatcher(_directory.FullName) { NotifyFilter = NotifyFilters.LastAccess };
        watcher.Changed += (_, change) => read.Enqueue(change.Name);
        watcher.EnableRaisingEvents = true;
        await using var cluster = new SecureCluster { CoreVariables = { ["SSL_CERT_FILE"] = PathOf(Bundle) } };

        await cluster.FoundAsync();

        // Reads are reported in order, so none of the core's can arrive after this one.
        _ = File.ReadAllText(PathOf(Marker));
        await Eventually.TrueAsync(() => Task.FromResult(read.Contains(Marker)), "the read of the marker");
        Assert.DoesNotContain(Bundle, read);
    }

    private string PathOf(string name) => Path.Combine(_directory.FullName, name);
}
