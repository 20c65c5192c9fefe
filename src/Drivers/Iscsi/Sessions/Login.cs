using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Iscsi.Sessions;

/// <summary>A login that shall be, with the sessions that there are.</summary>
/// <param name="resource">Name of the resource.</param>
/// <param name="spec">What is declared.</param>
/// <param name="tree">The sessions of this host.</param>
/// <param name="started">Has a note of each optional login that was started, by its target.</param>
internal sealed class Login(string resource, SessionSpec spec, SessionTree tree, ResourceNotes started) : IDisposable
{
    // Who logs in and who logs out take turns: no login may come after the resource was stopped.
    private readonly SemaphoreSlim _turn = new(1);
    private bool _isOver;

    public SessionSpec Spec => spec;

    public IReadOnlyList<Session> Sessions => tree.Of(spec.Target);

    /// <summary>Portals without a session.</summary>
    public IEnumerable<Portal> Missing => spec.Portals.Except(Sessions.Select(session => session.Portal));

    /// <summary>Whether I/O goes through at a portal.</summary>
    public bool IsUp(Portal portal) => Sessions.Any(session => session.Portal == portal && session.IsUp);

    /// <summary>Logs in or out, unless the resource was stopped meanwhile.</summary>
    public async Task ChangeAsync(Func<Task> change, bool isLast, CancellationToken deadline)
    {
        await _turn.WaitAsync(deadline);
        try
        {
            if (_isOver && !isLast)
            {
                return;
            }

            _isOver |= isLast;
            await change();
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Says what the sessions amount to.</summary>
    public ResourceResult Look()
    {
        var sessions = Sessions;
        var result = Judge(sessions);
        // What uses an optional target reports its loss, as an array does of a leg.
        var problem = spec.IsOptional || result.State == ResourceState.Stopped || result.Reason.Length == 0
            ? null
            : new ResourceProblem(
                "MK-ISCSI-SESSION-LOST", $"{resource}: {result.Reason}.",
                "Check the network to the portal, and the target. On the host: iscsiadm -m session -P 1")
            { IsCritical = !sessions.Any(session => session.IsUp) };
        return result with { Attributes = [ResourceProblem.Attribute(resource, problem)] };
    }

    public void Dispose() => _turn.Dispose();

    private ResourceResult Judge(IReadOnlyList<Session> sessions)
    {
        if (sessions.Count == 0 && !(spec.IsOptional && started.Find(spec.Target) is not null))
        {
            return new ResourceResult(
                Outcome.NotRunning, ResourceState.Stopped, $"there is no session with {spec.Target}");
        }

        var down =
            spec.Portals.Except(sessions.Where(session => session.IsUp).Select(session => session.Portal)).ToList();
        if (down.Count == 0)
        {
            return new ResourceResult(Outcome.Ok, ResourceState.Started);
        }

        var reason = $"{spec.Portals.Count - down.Count} of {spec.Portals.Count} portals of {spec.Target} work: "
            + $"no session at {string.Join(", ", down)}";
        // While a session may come back the disks wait for it; that is no reason to take the resource away.
        return spec.IsOptional || sessions.Any(session => session.IsUp || session.IsRecovering)
            ? new ResourceResult(Outcome.Ok, ResourceState.Started, reason)
            : new ResourceResult(
                Outcome.Failed, ResourceState.Failed, $"{reason}, and open-iscsi has given up waiting");
    }
}
