using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Drivers;
using Microkernel.Rpc;

namespace Microkernel.Core.Drivers;

/// <summary>The drivers' sockets in a directory of this host.</summary>
internal sealed class DriverDirectory(string directory, TimeProvider time) : IDriverSockets, IDisposable
{
    public const UnixFileMode FolderMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
        | UnixFileMode.GroupRead | UnixFileMode.GroupExecute;

    private const int ResponseBytesMax = 16 * 1024 * 1024;

    /// <summary>These files in a driver's folder are empty, so that a full file system takes them too.</summary>
    private const string RemovedFile = "removed", ClassExtension = ".class";

    private FileSystemWatcher? _watcher;

    public event Action? Changed;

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

    public IIdleLine ListenForIdle(string path) => new IdleSocket(Path.ChangeExtension(path, ".idle"));

    public DriverListing Scan()
    {
        _watcher ??= CreateWatcher();
        var found = new DriverListing([], [], []);
        foreach (var driver in Directory.EnumerateDirectories(directory))
        {
            try
            {
                var files = Directory.GetFiles(driver);
                found.Sockets.UnionWith(files.Where(file => Path.GetExtension(file) == ".sock"));
                if (files.Any(file => Path.GetFileName(file) == RemovedFile))
                {
                    found.Removed.Add(Path.GetFileName(driver));
                    continue;
                }

                found.AgentClasses.UnionWith(files.Where(file => Path.GetExtension(file) == ClassExtension)
                    .Select(file => Uri.UnescapeDataString(Path.GetFileNameWithoutExtension(file))));
            }
            catch (DirectoryNotFoundException)
            {
                // It was removed between the two listings.
            }
        }
        return found;
    }

    public void Remember(string driver, IEnumerable<string> agentClasses)
    {
        var folder = Path.Join(directory, driver);
        var marks = agentClasses.Select(one => Path.Join(folder, Uri.EscapeDataString(one) + ClassExtension)).ToList();
        try
        {
            File.Delete(Path.Join(folder, RemovedFile));
            marks.ForEach(mark => File.WriteAllBytes(mark, []));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The driver works all the same, and this core remembers it.
        }
    }

    public void Dispose() => _watcher?.Dispose();

    private FileSystemWatcher CreateWatcher()
    {
        Directory.CreateDirectory(directory, FolderMode);
        var watcher = new FileSystemWatcher(directory)
        {
            IncludeSubdirectories = true,
            NotifyFilter = NotifyFilters.FileName | NotifyFilters.DirectoryName,
        };
        watcher.Created += OnChanged;
        watcher.Deleted += OnChanged;
        watcher.Renamed += OnChanged;
        watcher.Error += (_, _) => Changed?.Invoke();
        watcher.EnableRaisingEvents = true;
        return watcher;
    }

    private void OnChanged(object sender, FileSystemEventArgs change)
    {
        // Deeper than NAME/INSTANCE.sock are the records of actions, which come and go with every monitor.
        if (change.Name.AsSpan().Count('/') < 2)
        {
            Changed?.Invoke();
        }
    }
}
