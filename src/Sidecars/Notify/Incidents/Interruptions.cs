using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;

namespace Microkernel.Notify.Incidents;

/// <summary>
/// Remembers when services were stopped. A move is no incident, but if its start fails, the outage began with its stop.
/// Pure.
/// </summary>
internal static class Interruptions
{
    /// <summary>A status may not show a stop yet whose event has arrived.</summary>
    private static readonly TimeSpan StatusLag = TimeSpan.FromSeconds(5);

    /// <summary>Takes an event, after the incidents have.</summary>
    public static void Take(NotifyState state, Event happened, GetStatusResponse status)
    {
        if (happened.Code is not ("OperationStarted" or "OperationSucceeded" or "CheckPassed")
            || status.Resources.FirstOrDefault(one => one.Name == happened.About.Name) is not { } resource)
        {
            return;
        }

        // Instances of a clone come and go with their nodes while the others serve.
        var ends = resource.Cloned ? "demote" : "stop";
        if ((happened.Code, happened.Operation) == ("OperationStarted", ends) && state.Interrupted.Count < Outages.Max)
        {
            state.Interrupted.TryAdd(resource.Name, happened.Time);
        }
        else if (happened.Resumes(resource) && (!resource.Cloned || happened.Operation == "promote"))
        {
            state.Interrupted.Remove(resource.Name);
        }
    }

    /// <summary>Lets the open outages begin with the stops that preceded them.</summary>
    public static void Backdate(NotifyState state, Incident incident)
    {
        foreach (var outage in incident.Facts.Outages.Where(outage => outage.Until is null))
        {
            if (state.Interrupted.TryGetValue(outage.Resource, out var stopped)
                && ((outage.Since ?? incident.Lost) is not { } since || stopped < since))
            {
                outage.Since = stopped;
            }
        }
    }

    /// <summary>Forgets what was stopped for good, and what serves without a start, as after a migration.</summary>
    public static void Forget(NotifyState state, GetStatusResponse status)
    {
        foreach (var (name, stopped) in state.Interrupted.ToList())
        {
            var resource = status.Resources.FirstOrDefault(one => one.Name == name);
            var serves = resource is { State: RunState.Started }
                && resource.Instances.All(instance => instance.Check is null or { State: CheckState.Passing })
                && (!resource.Promotable || resource.Instances.Any(instance => instance.Promoted));
            if (resource is null || resource.EffectiveAvailability() == Availability.Stopped
                || (serves && status.Time.Since(stopped) >= StatusLag))
            {
                state.Interrupted.Remove(name);
            }
        }
    }
}
