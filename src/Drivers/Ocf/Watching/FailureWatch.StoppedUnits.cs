namespace Microkernel.Drivers.Ocf;

internal sealed partial class FailureWatch
{
    /// <summary>A timer, a socket, a path or a dependency starts even a disabled unit, on any node.</summary>
    /// <remarks>This finds the starts that <see cref="StartGuard"/> does not prevent.</remarks>
    public async Task<WatchedResource> WatchStoppedAsync(string name, SystemdUnit unit)
    {
        var resource = Add(name);
        HashSet<Subject> subjects = [.. unit.Names.Select(Subject.StoppedUnit)];
        lock (_lock)
        {
            resource.Subjects = subjects;
        }

        Save(resource);
        await _host.ListenAsync(subjects);
        return resource;
    }

    private bool IsStopped(string name)
    {
        lock (_lock)
        {
            return _resources.TryGetValue(name, out var resource) && resource.Subjects.Any(one => one.IsStopped);
        }
    }
}
