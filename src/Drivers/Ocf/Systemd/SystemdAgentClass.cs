using Microkernel.Driver;
using Tmds.DBus.Protocol;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Agents "systemd:NAME", the units of this host: services, and with their endings sockets, mounts, timers, paths and
/// targets.
/// </summary>
internal sealed class SystemdAgentClass : IAgentClass<IResourceAgent>, IDisposable
{
    private static readonly TimeSpan QuestionPatience = TimeSpan.FromSeconds(2);

    private readonly UnitFiles _files;
    private readonly SystemdBus _bus;
    private readonly UnitOverride _override;
    private readonly FailureWatch _watch;
    private readonly StartPolicy _policy;
    private readonly PausedTriggers _triggers;
    private readonly StartQuestions _questions;
    private readonly StartGuard _guard;

    /// <param name="folder">Folder of units that last until the next boot.</param>
    /// <param name="bus">Where systemd is found.</param>
    /// <param name="watch">Watches the units that run.</param>
    /// <param name="state">The driver's own folder, which is emptied when the host boots.</param>
    /// <param name="session">Knows this node and its core.</param>
    /// <param name="etc">The host's folder of settings.</param>
    public SystemdAgentClass(
        string folder, SystemdBus bus, FailureWatch watch, string state, IDriverSession session, string etc = "/etc")
    {
        if (!Path.IsPathRooted(folder))
        {
            throw new ArgumentException($"--systemd-dir: got \"{folder}\", expected an absolute path");
        }

        (_files, _bus, _override, _watch) = (new UnitFiles(folder), bus, new UnitOverride(folder), watch);
        var listed = new GuardedUnits(
            $"{etc}/microkernel/guarded-units", $"{etc}/systemd/system/multi-user.target.wants/microkerneld.service",
            Path.Combine(state, "released"));
        _policy = new StartPolicy(session, bus, _files, listed);
        _triggers = new PausedTriggers(Path.Combine(state, "paused"), bus);
        _questions = new StartQuestions(Path.Combine(state, "starts"), session, _policy, _triggers, listed);
        _guard = new StartGuard(folder, _questions, listed);
        if (Directory.Exists(folder))
        {
            session.Activated += new GuardKeeper(session, bus, _policy, _guard, listed, new(_files, etc)).Begin;
        }
    }

    public string Name => "systemd";

    public IEnumerable<string> List() => _files.List().Select(unit => $"{Name}:{unit}");

    public IResourceAgent? Find(string agent) =>
        _files.FullName(agent[(agent.IndexOf(':', StringComparison.Ordinal) + 1)..]) is { } unit
        && (_files.Has(unit) || !IsUnknownToSystemd(unit))
            ? new SystemdAgent(agent, UnitOf(unit), _watch)
            : null;

    /// <summary>Returns the unit through which systemd would run an init script; null without systemd.</summary>
    public SystemdUnit? OfScript(string path) => _files.OfScript(path) is { } unit ? UnitOf(unit) : null;

    public void Dispose() => _questions.Dispose();

    private SystemdUnit UnitOf(string name) => new(name, _bus, _override, _guard, _policy, _triggers, _files);

    /// <summary>
    /// A missing file proves nothing: each reload removes the generated units and makes them again. systemd answers
    /// only after that, and without an answer the operation itself finds out.
    /// </summary>
    private bool IsUnknownToSystemd(string unit)
    {
        using var patience = new CancellationTokenSource(QuestionPatience);
        try
        {
            return _bus.ReadAsync(unit, patience.Token).GetAwaiter().GetResult()
                is { Load: "not-found", IsAtRest: true };
        }
        catch (DBusExceptionBase e)
        {
            return !SystemdBus.IsAbsence(e);
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
