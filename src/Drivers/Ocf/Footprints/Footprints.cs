using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Remembers the processes, addresses and mounts of each resource, for <see cref="StopEvidence"/>. Thread-safe.
/// </summary>
/// <param name="notes">Shared by all instances of the driver.</param>
internal sealed class Footprints(ResourceNotes notes)
{
    /// <summary>A daemon that keeps replacing itself adds one each time.</summary>
    private const int ProcessesMax = 4096;

    /// <summary>Reading the environment of a process that hangs in the kernel can hang too.</summary>
    private static readonly TimeSpan SearchPatience = TimeSpan.FromSeconds(3);

    private readonly Lock _lock = new();

    /// <summary>The notes that a full file system did not take.</summary>
    private readonly Dictionary<string, FootprintNote> _unsaved = [];

    /// <summary>The resource that each declared address, mount or unit belongs to.</summary>
    private readonly ConcurrentDictionary<string, string> _owners = new();

    /// <param name="operation">The action.</param>
    /// <param name="unit">The unit that the resource is, or that systemd runs its init script as.</param>
    /// <param name="isScript">Whether the agent is a script, and not that unit.</param>
    /// <param name="act">Calls the agent.</param>
    public Task<ResourceResult> RunAsync(
        ResourceOperation operation, SystemdUnit? unit, bool isScript, Func<Task<ResourceResult>> act)
    {
        var declared = HostHoldings.Of(operation);
        foreach (var name in (unit?.Names ?? []).Append(declared).OfType<string>())
        {
            _owners[name] = operation.Resource;
        }

        // What a unit pulls in, such as an automount, is not its own, and systemd knows its processes.
        var startsScript = operation.Action == ResourceAction.Start && isScript;
        return StopEvidence.RunAsync(
            operation, new Footprint(this, operation.Resource, declared, unit),
            startsScript ? () => StartAsync(operation.Resource, declared, act) : act);
    }

    /// <summary>Adds what a <see cref="DaemonSearch"/> has found.</summary>
    public void Add(string resource, IEnumerable<HostProcess> daemons) => Change(resource, note => note with
    {
        Processes = [.. note.Processes.Union(daemons.Select(KnownOf)).TakeLast(ProcessesMax)],
    });

    private static KnownProcess KnownOf(HostProcess process) => new(process.Key, process.Session);

    /// <summary>A script does not say what it sets up, so all that appears while it starts counts.</summary>
    private async Task<ResourceResult> StartAsync(string resource, string? declared, Func<Task<ResourceResult>> act)
    {
        var before = HostHoldings.Read();
        try
        {
            return await act();
        }
        finally
        {
            var after = HostHoldings.Read();
            if (declared is null || !after.Contains(declared))
            {
                var added = after.Except(before)
                    .Where(name => !HostHoldings.ComesByItself(name) && !IsOfAnother(name, resource)).ToList();
                Change(resource, note => note with { Holdings = added });
            }
        }
    }

    private bool IsOfAnother(string name, string resource) => _owners.GetValueOrDefault(name, resource) != resource;

    private FootprintNote NoteOf(string resource)
    {
        lock (_lock)
        {
            return _unsaved.GetValueOrDefault(resource) ?? FootprintNote.Parse(notes.Find(resource) ?? "");
        }
    }

    private void Change(string resource, Func<FootprintNote, FootprintNote> change)
    {
        lock (_lock)
        {
            var before = NoteOf(resource);
            var note = change(before);
            var text = note.Format();
            if (text == before.Format() && !_unsaved.ContainsKey(resource))
            {
                return;
            }

            try
            {
                if (text == FootprintNote.Empty.Format())
                {
                    notes.Remove(resource);
                }
                else
                {
                    notes.Write(resource, text);
                }

                _unsaved.Remove(resource);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                _unsaved[resource] = note;
            }
        }
    }

    /// <summary>A declared address or mount is all of its resource: rpc.statd outlives an NFS mount.</summary>
    private sealed class Footprint(Footprints all, string resource, string? declared, SystemdUnit? unit) : IFootprint
    {
        public RunHistory History
        {
            get => all.NoteOf(resource).History;
            set => all.Change(resource, note => note with { History = value });
        }

        public bool IsPresent() => FindHolding() is not null
            || (declared is null && all.NoteOf(resource).Processes.Any(one => one.Lives));

        public async Task<string?> FindAsync()
        {
            if (declared is not null)
            {
                return FindHolding();
            }

            var family = new ProcessFamily(resource, unit?.Names ?? [], name => all.IsOfAnother(name, resource));
            var known = all.NoteOf(resource).Processes;
            var found = await Task.Run(() => family.Find(known)).WaitAsync(SearchPatience);
            all.Change(resource, note => note with { Processes = found.ConvertAll(KnownOf) });
            return found.FirstOrDefault()?.ToString() ?? FindHolding();
        }

        public void Forget() => all.Change(resource, _ => FootprintNote.Empty);

        private string? FindHolding() =>
            all.NoteOf(resource).Holdings.Append(declared).OfType<string>().ToList() is [_, ..] own
                ? own.Intersect(HostHoldings.Read()).FirstOrDefault()
                : null;
    }
}
