using System.Globalization;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// What agents on this node set of nodes and of the cluster, as files in a folder: agents are scripts, and what they
/// start continues without them, and without this driver. Each file has the number of its change, so that the cluster
/// counts it once and nobody takes it for newer than what another node set since.
/// </summary>
internal sealed class ReportedAttributes : IDisposable
{
    private readonly string _folder;
    private readonly IStatePublisher _state;
    private readonly IDriverSession _session;
    private readonly Lock _lock = new();
    private readonly Dictionary<string, ulong> _known = [];
    private readonly List<AttributeChange> _changes = [];
    private readonly FileSystemWatcher _watcher;
    private ulong _taken;

    public ReportedAttributes(string folder, IStatePublisher state, IDriverSession session)
    {
        (_folder, _state, _session) = (folder, state, session);
        _taken = File.Exists(TakenPath) && ulong.TryParse(File.ReadAllText(TakenPath), out var taken) ? taken : 0;
        _watcher = new FileSystemWatcher(folder) { NotifyFilter = NotifyFilters.FileName };
        // Values are written aside and put in place by a rename.
        _watcher.Created += (_, _) => Look();
        _watcher.Renamed += (_, _) => Look();
        _watcher.EnableRaisingEvents = true;
    }

    /// <summary>The number of the last change, to ask later what was set since.</summary>
    public ulong Now
    {
        get
        {
            lock (_lock)
            {
                return _changes.Count > 0 ? _changes[^1].Number : 0;
            }
        }
    }

    /// <summary>The number of the last change that the cluster is known to have.</summary>
    public ulong Taken => Volatile.Read(ref _taken);

    private string TakenPath => Path.Combine(_folder, ".taken");

    /// <summary>What agents set after a change, the newest value of each attribute.</summary>
    public IReadOnlyList<AttributeChange> Since(ulong number)
    {
        Look();
        lock (_lock)
        {
            return [.. _changes.Where(change => change.Number > number)];
        }
    }

    /// <summary>Takes in up to which change the cluster has what was set here.</summary>
    /// <returns>The last change that the cluster has, as far as anybody told since the host booted.</returns>
    public ulong Settle(IReadOnlyList<NodeFacts> nodes)
    {
        var taken = nodes.FirstOrDefault(node => node.Name == _session.Node)?.AttributesTaken ?? 0;
        lock (_lock)
        {
            if (taken <= _taken)
            {
                return _taken;
            }

            // The next instance of this driver must not tell it again.
            File.WriteAllText(TakenPath, taken.ToString(CultureInfo.InvariantCulture));
            _taken = taken;
        }
        _state.AttributesTaken(taken);
        return taken;
    }

    public void Dispose() => _watcher.Dispose();

    private void Look()
    {
        // Whose attributes are its own is known once the core has said which node this is.
        if (_session.Node.Length == 0)
        {
            return;
        }

        lock (_lock)
        {
            var found = from path in Directory.EnumerateFiles(_folder)
                        let change = Read(path)
                        where change is not null && change.Number > _known.GetValueOrDefault(path, _taken)
                        orderby change.Number
                        select (path, change);
            foreach (var (path, change) in found.ToList())
            {
                _known[path] = change.Number;
                Tell(change);
            }
        }
    }

    private AttributeChange? Read(string path)
    {
        if (Path.GetFileName(path).Split(':', 2) is not [{ Length: > 0 } node, var name])
        {
            return null;
        }

        if (File.ReadAllText(path).Split('\n', 4) is not [var number, var dampening, var lasting, var value])
        {
            return null;
        }

        var change = new AttributeChange
        {
            Name = name,
            Value = value,
            Node = node == _session.Node ? "" : node,
            Lasting = lasting == "1",
            Number = ulong.Parse(number, CultureInfo.InvariantCulture),
        };
        if (int.TryParse(dampening, CultureInfo.InvariantCulture, out var seconds) && seconds > 0)
        {
            change.Dampening = Duration.FromTimeSpan(TimeSpan.FromSeconds(seconds));
        }

        return change;
    }

    private void Tell(AttributeChange change)
    {
        _changes.RemoveAll(before => before.Name == change.Name && before.Node == change.Node);
        _changes.Add(change);
        _state.Publish(change);
    }
}
