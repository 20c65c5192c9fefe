using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// Makes systemd ask before it starts a stopped unit, as a timer or a dependency does even if the unit is disabled.
/// Each start asks <see cref="StartPolicy"/> again, because a driver is not told when a stopped resource is deleted or
/// left to an operator.
/// </summary>
/// <remarks>
/// A separate unit asks. An ExecCondition= would run as root with the service's environment, which its user may be able
/// to edit, and a refusal would run ExecStopPost=. An assertion would fail the scripts of the service's package.
/// </remarks>
/// <param name="folder">Folder of units that last until the next boot.</param>
/// <param name="questions">Answers.</param>
/// <param name="listed">The units that also wait at a boot.</param>
internal sealed class StartGuard(string folder, StartQuestions questions, GuardedUnits listed)
{
    private const string Template = "microkernel-guard@";

    /// <summary>The units that the cluster has started through this instance of the driver. Also a lock.</summary>
    private readonly HashSet<string> _started = [];

    /// <summary>Whether a unit is one of those that ask.</summary>
    public static bool IsOwn(string unit) => unit.StartsWith(Template, StringComparison.Ordinal);

    /// <summary>Guards a unit and its parts, if possible; returns whether systemd has yet to read that.</summary>
    public bool Write(IReadOnlyList<UnitState> withParts)
    {
        if (withParts[0].Load != "loaded" || !questions.TryListen())
        {
            return false;
        }

        var name = withParts[0].Name;
        var unguarded = StartedTogether(withParts).Where(unit => !HasRead(unit, name)).ToList();
        try
        {
            unguarded.ForEach(unit => Write(unit, name));
            return unguarded.Count > 0;
        }
        catch (IOException)
        {
            // A full file system must not fail a stop or a probe. The unit is still watched.
            return false;
        }
    }

    /// <summary>The same outside an operation, when the cluster may start the unit at any moment.</summary>
    public bool WriteUnlessStarted(IReadOnlyList<UnitState> withParts)
    {
        lock (_started)
        {
            return withParts[0].IsAtRest && !_started.Contains(withParts[0].Name) && Write(withParts);
        }
    }

    /// <summary>Removes the guard of a unit and its parts; returns whether systemd still applies it.</summary>
    public bool Remove(IReadOnlyList<UnitState> withParts)
    {
        var name = withParts[0].Name;
        lock (_started)
        {
            _started.Add(name);
        }

        if (listed.Has(name) && !listed.IsReleased(name))
        {
            listed.Release(name);
        }

        var written = withParts.Select(unit => PathOf(unit, name)).Where(File.Exists).ToList();
        written.ForEach(File.Delete);
        return written.Count > 0 || withParts.Any(unit => HasRead(unit, name));
    }

    /// <summary>systemd starts what a unit wants even if it skips the unit, such as postgresql.service.</summary>
    public static IEnumerable<UnitState> StartedTogether(IReadOnlyList<UnitState> withParts) =>
        withParts.Where((part, index) => index == 0 || withParts.Any(unit => unit.Wanted.Contains(part.Name)));

    /// <summary>The drill ignores drop-ins with this ending when it compares hosts.</summary>
    private static string DropInOf(string name) => $"zzz-guard-{name}-microkernel.conf";

    private static bool HasRead(UnitState unit, string name) =>
        unit.DropIns.Any(path => Path.GetFileName(path) == DropInOf(name));

    private void Write(UnitState unit, string name)
    {
        WholeFile.Write(Path.Combine(folder, Template + UnitFiles.Service), $"""
            [Unit]
            Description=Microkernel's check whether %i may start on this node
            DefaultDependencies=no
            StartLimitIntervalSec=0

            [Service]
            Type=oneshot
            SyslogIdentifier=microkernel-guard
            LogExtraFields=OBJECT_SYSTEMD_UNIT=%i
            ExecStart=-/bin/sh "{questions.ScriptPath}" %i

            """);
        var path = PathOf(unit, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        // A mount must fail, because what requires a skipped one would write into the bare mount point.
        var check = Path.GetExtension(unit.Name) == ".mount" ? "Assert" : "Condition";
        WholeFile.Write(path, $"""
            [Unit]
            Wants={Template}{name}.service
            After={Template}{name}.service
            {check}PathExists=!{questions.RefusalOf(name)}

            """);
    }

    private string PathOf(UnitState unit, string name) => Path.Combine(folder, unit.Name + ".d", DropInOf(name));
}
