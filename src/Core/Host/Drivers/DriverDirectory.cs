using System.Threading.Channels;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using Microkernel.Rpc;

namespace Microkernel.Core.Drivers;

/// <summary>The drivers' sockets in a directory of this host.</summary>
internal sealed class DriverDirectory(string directory, TimeProvider time) : IDriverSockets
{
    private const int ResponseBytesMax = 16 * 1024 * 1024;

    /// <summary>inotify can lose events when its queue overflows; a slow rescan finds what it missed.</summary>
    private static readonly TimeSpan RescanInterval = TimeSpan.FromSeconds(5);

    public string Folder => directory;

    public bool Exists(string path) => File.Exists(path);

    public void Delete(string path) => File.Delete(path);

    public DriverChannel Open(string path, Action<int> served)
    {
        var channel = GrpcChannel.ForAddress("http://driver", new GrpcChannelOptions
        {
            DisposeHttpClient = true,
            MaxReceiveMessageSize = ResponseBytesMax,
            HttpHandler = UnixSocket.HttpHandler(path, peer => served(peer.ProcessId)),
        });
        return new DriverChannel(new UntypedCallInvoker(channel.Intercept(new MonotonicDeadlines(time))), channel);
    }

    public async IAsyncEnumerable<IReadOnlySet<string>> WatchAsync(
        [System.Runtime.CompilerServices.EnumeratorCancellation] CancellationToken ct)
    {
        Directory.CreateDirectory(directory,
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute |
            UnixFileMode.GroupRead | UnixFileMode.GroupExecute);
        var changes = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
        using var watcher = new FileSystemWatcher(directory) { IncludeSubdirectories = true };
        watcher.Created += Changed;
        watcher.Deleted += Changed;
        watcher.Renamed += Changed;
        watcher.Error += (_, _) => changes.Writer.TryWrite(true);
        watcher.EnableRaisingEvents = true;
        while (true)
        {
            yield return Scan();
            using var rescan = CancellationTokenSource.CreateLinkedTokenSource(ct);
            var timer = Task.Delay(RescanInterval, time, rescan.Token);
            await Task.WhenAny(changes.Reader.WaitToReadAsync(ct).AsTask(), timer);
            await rescan.CancelAsync();
            ct.ThrowIfCancellationRequested();
            changes.Reader.TryRead(out _);
        }

        // Deeper than NAME/INSTANCE.sock are the records of actions, which come and go with every monitor.
        void Changed(object sender, FileSystemEventArgs change)
        {
            if (change.Name.AsSpan().Count('/') < 2)
            {
                changes.Writer.TryWrite(true);
            }
        }
    }

    private HashSet<string> Scan()
    {
        var found = new HashSet<string>();
        foreach (var driver in Directory.EnumerateDirectories(directory))
        {
            try
            {
                found.UnionWith(Directory.EnumerateFiles(driver, "*.sock"));
            }
            catch (DirectoryNotFoundException)
            {
                // It was removed between the two listings.
            }
        }
        return found;
    }
}
