using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Reports the resources whose units systemd starts when this host boots, as attributes "boot:RESOURCE". It looks by
/// itself, since nothing monitors a unit on the nodes that do not run it.
/// </summary>
internal sealed class BootWatch : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly UnitFiles _files;
    private readonly ResourceNotes _units;
    private readonly IStatePublisher _state;
    private readonly ITimer _timer;

    /// <param name="files">The units of this host.</param>
    /// <param name="units">Keeps the unit of each resource.</param>
    /// <param name="state">Takes the attributes.</param>
    /// <param name="time">The clock.</param>
    public BootWatch(UnitFiles files, ResourceNotes units, IStatePublisher state, TimeProvider time)
    {
        (_files, _units, _state) = (files, units, state);
        _timer = time.CreateTimer(_ => Look(), null, TimeSpan.Zero, Interval);
    }

    /// <summary>Watches the unit of a resource from now until the host boots.</summary>
    public void Watch(string instance, string unit)
    {
        var resource = instance.Split(':')[0];
        lock (_units)
        {
            if (_units.Find(resource) != unit)
            {
                _units.Write(resource, unit);
            }
        }

        Report(resource, unit);
    }

    public void Dispose() => _timer.Dispose();

    private void Look()
    {
        try
        {
            foreach (var resource in _units.Resources)
            {
                if (_units.Find(resource) is { } unit)
                {
                    Report(resource, unit);
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The next look may succeed.
        }
    }

    private void Report(string resource, string unit) => _state.Publish(
        new AttributeChange
        {
            Name = $"boot:{resource}",
            Value = _files.IsEnabled(unit) ? $"systemctl disable {unit}" : _files.GeneratorRemedy(unit) ?? "",
        });
}
