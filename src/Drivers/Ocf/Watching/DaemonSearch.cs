using System.Globalization;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>Guesses which processes of this host are the daemons of a resource.</summary>
/// <remarks>
/// Agents do not say, and many daemons lose their environment and session. But each has init as its parent, whether its
/// agent left it behind or systemd, libvirt or a container engine started it, and it began while the agent ran. Workers
/// are left to their daemon.
/// </remarks>
/// <param name="resource">Name of the resource.</param>
/// <param name="others">When the last change of each other resource ran.</param>
internal sealed class DaemonSearch(string resource, IReadOnlyList<Period> others)
{
    /// <summary>
    /// A daemon that was put into the background may fork for the last time so long after its agent has ended.
    /// </summary>
    private const long LateTicks = 5 * HostProcess.TicksPerSecond;

    /// <summary>The kernel keeps so much of a name.</summary>
    private const int NameLengthMax = 15;

    private const string OfMonitor = "OCF_RESKEY_CRM_meta_name=monitor\0";

    private readonly uint _mark = ResourceMark.Of(resource);
    private readonly Lazy<List<HostProcess>> _orphans = new(ListOrphans);

    /// <summary>Finds the daemons of a resource, the most likely first.</summary>
    /// <param name="change">When it was started, or otherwise changed.</param>
    /// <param name="known">What an earlier search found.</param>
    /// <param name="operation">Has its agent and parameters.</param>
    public List<HostProcess> Daemons(Period change, IEnumerable<ProcessKey> known, ResourceOperation operation)
    {
        List<HostProcess> found =
        [
            .. known.Select(key => HostProcess.Find(key.Id) is { } process && process.Key == key ? process : null)
                .OfType<HostProcess>(),
            .. operation.Parameters.Values.Where(IsPidFile).Select(parameter => NamedIn(parameter.Value))
                .OfType<HostProcess>(),
        ];
        if (change != Period.Never)
        {
            found.AddRange([
                .. _orphans.Value.Where(orphan => change.Contains(orphan.Key.Start) && !IsOfAnother(orphan)),
                .. Unclaimed(new Period(change.Until + 1, change.Until + LateTicks))]);
        }

        if (found.Count > 0)
        {
            return found;
        }

        // Somebody else started it: "lsb:nginx" runs nginx, and "ocf:heartbeat:apache" apache2.
        var name = operation.Agent.Split(':', '/')[^1];
        name = name[..Math.Min(name.Length, NameLengthMax)];
        return _orphans.Value.FindAll(
            orphan => orphan.Name.StartsWith(name, StringComparison.OrdinalIgnoreCase) && !IsOfAnother(orphan));
    }

    /// <summary>Finds what has taken the place of daemons that ended while their resource runs on.</summary>
    public List<HostProcess> Successors(List<HostProcess> ended)
    {
        var namesakes = _orphans.Value.FindAll(
            orphan => ended.Exists(old => old.Name == orphan.Name && old.Key.Start <= orphan.Key.Start)
                && !IsOfAnother(orphan));
        return namesakes.Count > 0 ? namesakes : [.. Unclaimed(new Period(HostProcess.Now - LateTicks, long.MaxValue))];
    }

    private IEnumerable<HostProcess> Unclaimed(Period period) => _orphans.Value.Where(
        orphan => period.Contains(orphan.Key.Start) && !others.Any(other => other.Contains(orphan.Key.Start))
            && !IsOfAnother(orphan));

    private bool IsOfAnother(HostProcess process) => ResourceMark.Of(process) is { } owner && owner != _mark;

    private static bool IsPidFile(KeyValuePair<string, string> parameter) =>
        parameter.Key.Contains("pid", StringComparison.OrdinalIgnoreCase) && parameter.Value.StartsWith('/');

    private static HostProcess? NamedIn(string pidFile)
    {
        try
        {
            // A pipe or a device has no length, and to read one may never end.
            return new FileInfo(pidFile).Length is > 0 and < 4096
                && int.TryParse(File.ReadLines(pidFile).FirstOrDefault(), CultureInfo.InvariantCulture, out var id)
                ? HostProcess.Find(id)
                : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>
    /// Lists the children of init, and of the driver's other ancestors: one of them may collect orphans in its place.
    /// </summary>
    private static List<HostProcess> ListOrphans()
    {
        HashSet<int> ancestors = [1, Environment.ProcessId];
        for (var process = HostProcess.Find(Environment.ProcessId); process is { Parent: > 1 }
            && ancestors.Add(process.Parent);)
        {
            process = HostProcess.Find(process.Parent);
        }

        return
        [
            .. HostProcess.All()
                .Where(process => ancestors.Contains(process.Parent) && !ancestors.Contains(process.Key.Id))
                // The driver's own children are agents, unless it is the first process of a container.
                .Where(process => process.Parent != Environment.ProcessId || process.Parent == 1)
                // The end of what a monitor leaves behind would cause the next monitor, and so on for ever.
                .Where(process => !process.HasInEnvironment(OfMonitor))
                .OrderBy(process => process.Key.Start),
        ];
    }
}
