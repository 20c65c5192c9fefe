using System.Collections.Concurrent;
using Google.Protobuf;
using Microkernel.Driver.V1;

namespace Microkernel.Driver;

/// <summary>
/// The resources that a driver checks. They are kept in files until the host boots, because the core does not probe a
/// stopped resource again for a new instance of the driver. Thread-safe.
/// </summary>
internal sealed class CheckedResources(string folder)
{
    private const string PlainClone = "plain-clone";

    private readonly ResourceNotes _notes = new(folder);
    private readonly ConcurrentDictionary<string, ExecuteRequest> _known = new(StringComparer.Ordinal);

    public IEnumerable<string> Names => _known.Keys;

    public CheckedResource? Find(string name) => _known.TryGetValue(name, out var known)
        ? new(name, known.Agent, new(known.Parameters, known.SecretParameters), known.Meta.ContainsKey(PlainClone))
        : null;

    /// <summary>Records the definition that an operation has; returns whether that is new.</summary>
    public bool Set(string name, ResourceOperation operation)
    {
        var definition = new ExecuteRequest { Agent = operation.Agent };
        definition.Parameters.Add(operation.Parameters.Values
            .Where(one => !operation.Parameters.IsSecret(one.Key) && !SecretNames.IsSecret(one.Key)).ToDictionary());
        if (operation.Meta.GetValueOrDefault("promotable") == "false")
        {
            definition.Meta[PlainClone] = "true";
        }

        if (definition.Equals(_known.GetValueOrDefault(name)))
        {
            return false;
        }

        _known[name] = definition;
        Try(() =>
        {
            Directory.CreateDirectory(
                folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            _notes.Write(name, $"{HostProcess.BootId} {definition.ToByteString().ToBase64()}");
        });
        return true;
    }

    /// <summary>Forgets a resource; returns whether it was known.</summary>
    public bool Remove(string name)
    {
        if (!_known.TryRemove(name, out _))
        {
            return false;
        }

        Try(() => _notes.Remove(name));
        return true;
    }

    /// <summary>Reads what other instances have recorded.</summary>
    public void Load() => Try(() =>
    {
        foreach (var name in _notes.Resources)
        {
            if (_notes.Find(name)?.Split(' ') is [var boot, var definition] && boot == HostProcess.BootId)
            {
                _known[name] = ExecuteRequest.Parser.ParseFrom(ByteString.FromBase64(definition));
            }
        }
    });

    private static void Try(Action useFiles)
    {
        try
        {
            useFiles();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            // A full file system must not fail an operation.
        }
    }
}
