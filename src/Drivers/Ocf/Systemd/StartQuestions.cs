using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Answers the questions of <see cref="StartGuard"/>. It refuses a start only if the core confirms that the cluster is
/// in charge of the unit and runs it on another node. <see cref="FailureWatch"/> reports all other starts.
/// </summary>
internal sealed class StartQuestions : IDisposable
{
    // The lock ends with the driver's program, so nothing waits for a driver that is stopped, idle or an older one.
    private const string Script = """
        cd "${0%/*}" && rm -f "refused/$1" "asked/$1" || exit 0
        flock --shared --nonblock answering true && exit 0
        true >"asked/$1"
        timeout 5 sh -c 'while [ -e "$0" ]; do sleep 0.02; done' "asked/$1"
        # The journal may not find out the unit of a child that has exited.
        [ ! -e "refused/$1" ] || printf '%s\n' "$(cat "refused/$1")"

        """;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);

    private readonly Lock _lock = new();
    private readonly string _folder;
    private readonly IDriverSession _session;
    private readonly SystemdBus _bus;
    private readonly UnitFiles _files;
    private readonly FailureWatch _watch;
    private readonly HashSet<string> _refusals = [];
    private FileSystemWatcher? _watcher;
    private FileStream? _answering;

    public StartQuestions(string folder, IDriverSession session, SystemdBus bus, UnitFiles files, FailureWatch watch)
    {
        _folder = folder;
        _session = session;
        _bus = bus;
        _files = files;
        _watch = watch;
        watch.Changing += Withdraw;
        session.Deactivated += Dispose;
        session.Activated += Resume;
    }

    /// <summary>The script that asks about the unit in its argument.</summary>
    public string ScriptPath => Path.Combine(_folder, "ask");

    /// <summary>The file that exists if the last start of a unit was refused.</summary>
    public string RefusalOf(string unit) => Path.Combine(_folder, "refused", unit);

    /// <summary>Begins to answer, unless it does already; returns whether that has worked.</summary>
    public bool TryListen()
    {
        lock (_lock)
        {
            try
            {
                if (_watcher is null)
                {
                    Listen();
                }

                return true;
            }
            catch (IOException)
            {
                Dispose();
                return false;
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _answering?.Dispose();
            _watcher?.Dispose();
            _watcher = null;
        }
    }

    private void Resume()
    {
        if (Directory.Exists(_folder))
        {
            TryListen();
        }
    }

    private void Listen()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "refused"));
        WholeFile.Write(ScriptPath, Script);
        var asked = Directory.CreateDirectory(Path.Combine(_folder, "asked"));
        _watcher = new FileSystemWatcher(asked.FullName) { NotifyFilter = NotifyFilters.FileName };
        _watcher.Created += (sender, question) => _ = AnswerAsync(question.FullPath);
        _watcher.EnableRaisingEvents = true;
        // A new file, since a script or the driver's previous instance may hold the lock of the old one.
        var draft = Path.Combine(_folder, Path.GetRandomFileName());
        _answering = new FileStream(draft, FileMode.CreateNew, FileAccess.Write, FileShare.None);
        File.Move(draft, Path.Combine(_folder, "answering"), overwrite: true);
    }

    private async Task AnswerAsync(string question)
    {
        var unit = Path.GetFileName(question);
        try
        {
            var refusal = await FindRefusalAsync(unit);
            lock (_lock)
            {
                // What the cluster is starting may require this unit, or be an agent that calls systemctl.
                if (refusal is not null && !_watch.IsChanging)
                {
                    WholeFile.Write(RefusalOf(unit), refusal);
                    _refusals.Add(RefusalOf(unit));
                }
            }
        }
        catch (Exception e) when (e is RpcException or DBusExceptionBase or OperationCanceledException or IOException)
        {
            // The start proceeds.
        }
        finally
        {
            File.Delete(question);
        }
    }

    private async Task<string?> FindRefusalAsync(string unit)
    {
        using var patience = new CancellationTokenSource(Patience);
        if (_session.CoreSocket.Length == 0 || !StartGuard.Suits(await _bus.ReadWithPartsAsync(unit, patience.Token)))
        {
            return null;
        }

        using var core = DriverSocketChannel.Open(_session.CoreSocket);
        var facts = await new FactsService.FactsServiceClient(core).GetFactsAsync(
            new() { WithResources = true }, cancellationToken: patience.Token);
        var resources = facts.Resources.Where(resource =>
            resource.Agent.Split(':', 2) is ["systemd" or "service", var name] && _files.FullName(name) == unit);
        return resources.ToList() is [var first, ..] all && all.TrueForAll(one => IsKeptElsewhere(facts, one))
            ? $"{unit} is not started here, because the cluster runs it on {string.Join(", ", first.States.Keys)}. "
                + $"To start it by hand, first run: mkctl unmanage {first.Name}\n"
            : null;
    }

    private bool IsKeptElsewhere(GetFactsResponse facts, ResourceFacts resource) =>
        facts is { Quorate: true, Maintenance: false }
        && resource.Meta.GetValueOrDefault("is-managed") == "true"
        && resource.Meta.GetValueOrDefault("target-role") == "Started"
        && resource.States.Count > 0 && !resource.States.ContainsKey(_session.Node)
        && facts.Hosts.Any(host => host.Name == _session.Node && host is { Online: true, Maintenance: false })
        // An operator may move a service by hand from a node that is in maintenance.
        && !facts.Hosts.Any(host => host.Maintenance && resource.States.ContainsKey(host.Name));

    /// <summary>systemd would merge the cluster's start into a refused one that still waits for its turn.</summary>
    private void Withdraw()
    {
        lock (_lock)
        {
            foreach (var refusal in _refusals.Where(File.Exists))
            {
                File.Delete(refusal);
            }

            _refusals.Clear();
        }
    }
}
