using System.Net;
using Microkernel.Driver;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>Listens to the kernel and to systemd, to each from when a resource first needs it.</summary>
/// <param name="bus">Where systemd is found.</param>
/// <param name="report">Takes which subjects an event affects, and what happened.</param>
/// <param name="lost">Takes each address that is deleted, before it is reported.</param>
/// <param name="warn">Takes what cannot be watched, and why.</param>
internal sealed class HostEvents(
    SystemdBus bus, Action<Func<Subject, bool>, string> report, Action<Subject> lost, Action<string> warn)
    : IDisposable
{
    /// <summary>How long a monitor waits for the subscription to systemd's signals.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<SubjectKind, Task> _listening = [];
    private readonly CancellationTokenSource _ended = new();

    /// <summary>Returns when the loss of these subjects will be reported.</summary>
    public async Task ListenAsync(IEnumerable<Subject> subjects)
    {
        foreach (var kind in subjects.Select(subject => subject.Kind).Distinct())
        {
            Task? listening;
            lock (_lock)
            {
                if (!_listening.TryGetValue(kind, out listening))
                {
                    _listening[kind] = listening = BeginAsync(kind, _ended.Token);
                }
            }

            await listening;
        }
    }

    public void Dispose()
    {
        _ended.Cancel();
        _ended.Dispose();
    }

    private async Task BeginAsync(SubjectKind kind, CancellationToken ended)
    {
        try
        {
            if (kind == SubjectKind.Address)
            {
                AddressEvents.Follow(OnAddressDeleted, ended);
            }
            else if (kind == SubjectKind.Path)
            {
                MountEvents.Follow(
                    (point, device) => report(
                        subject => subject == Subject.Path(point)
                            || (device.StartsWith('/') && subject == Subject.Path(device)),
                        $"{point} was unmounted or remounted"),
                    ended);
            }
            else
            {
                await SubscribeAsync(ended);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            warn($"{(kind == SubjectKind.Address ? "addresses" : "mounts")}: {e.Message}");
        }
    }

    private void OnAddressDeleted(IPAddress? address)
    {
        if (address is null)
        {
            report(subject => subject.Kind == SubjectKind.Address, "the kernel dropped events of addresses");
            return;
        }

        lost(Subject.Address(address));
        report(subject => subject == Subject.Address(address), $"the address {address} was deleted");
    }

    private void OnUnitChanged(string unit, string state)
    {
        var affected = state is "inactive" or "failed" ? Subject.Unit(unit) : Subject.StoppedUnit(unit);
        report(subject => subject == affected, $"{unit} is {state}");
    }

    private async Task SubscribeAsync(CancellationToken ended)
    {
        var subscribed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = FollowUnitsAsync(subscribed, ended);
        await Task.WhenAny(subscribed.Task, Task.Delay(Patience, ended));
        subscribed.TrySetResult();
    }

    private async Task FollowUnitsAsync(TaskCompletionSource subscribed, CancellationToken ended)
    {
        for (; ; await Task.Delay(RetryInterval, ended))
        {
            try
            {
                await bus.FollowAsync(
                    () =>
                    {
                        if (!subscribed.TrySetResult())
                        {
                            report(subject =>
                                subject.Kind == SubjectKind.Unit, "systemd's signals were not received for a while");
                        }
                    },
                    OnUnitChanged,
                    ended);
            }
            catch (DBusExceptionBase)
            {
                // The bus or systemd restarts.
            }
        }
    }
}
