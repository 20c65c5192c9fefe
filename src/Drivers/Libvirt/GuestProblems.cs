using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Libvirt;

/// <summary>Who has found a problem. The status has room for one of each guest, and the first one here wins.</summary>
internal enum ProblemSource
{
    Monitor,
    Cleanup,
    StoppedBackup,
    PowerCut,
    Restores,
}

/// <summary>The problems that this host reports of its guests, whether or not they run.</summary>
internal sealed class GuestProblems(IStatePublisher state, TimeProvider time)
{
    /// <summary>Long enough for a notification. The history keeps it for longer.</summary>
    private static readonly TimeSpan PowerCutShownFor = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<(string Guest, ProblemSource Source), (ResourceProblem Problem, long Time)>
        _found = [];

    /// <summary>Replaces what a source has found, and returns the attribute that is published for it.</summary>
    public AttributeChange Set(string guest, ProblemSource source, ResourceProblem? problem)
    {
        lock (_found)
        {
            if (problem is null)
            {
                _found.TryRemove((guest, source), out _);
            }
            else
            {
                _found[(guest, source)] = (problem, time.GetTimestamp());
            }

            state.Publish(AttributeOf(guest));
            return AttributeOf(guest);
        }
    }

    public AttributeChange AttributeOf(string guest) => ResourceProblem.Attribute(
        guest, Enum.GetValues<ProblemSource>().Select(source => _found.GetValueOrDefault((guest, source)).Problem)
            .FirstOrDefault(problem => problem is not null));

    /// <param name="guest">Its name.</param>
    /// <param name="grace">The time that it has had; null if it was not waited for.</param>
    public void ReportPowerCut(string guest, TimeSpan? grace)
    {
        var (cause, remedy) = grace is { } time
            ? ($"did not shut down within {AgentDuration.Format(time)}",
                $"Make it obey the power button, or allow more time: mkctl set {guest} shutdown-timeout=30m")
            : ("was paused or hung", "Check its file systems.");
        Set(guest, ProblemSource.PowerCut, new("MK-GUEST-POWER-CUT", $"{guest} {cause}, and lost its power.", remedy));
    }

    /// <summary>Corrects what the cluster has of a guest that no monitor looks at here.</summary>
    /// <param name="guest">It does not run on this host.</param>
    /// <param name="reported">The attribute's value, which an earlier driver may have set.</param>
    public void Correct(string guest, string reported)
    {
        lock (_found)
        {
            if (reported != AttributeOf(guest).Value)
            {
                // Only what this driver has published is withdrawn.
                state.Publish(new AttributeChange { Name = AttributeOf(guest).Name, Value = reported });
                state.Publish(AttributeOf(guest));
            }
        }
    }

    public void ExpirePowerCuts()
    {
        foreach (var (key, found) in _found.Where(one => one.Key.Source == ProblemSource.PowerCut))
        {
            if (time.GetElapsedTime(found.Time) > PowerCutShownFor)
            {
                Set(key.Guest, ProblemSource.PowerCut, null);
            }
        }
    }
}
