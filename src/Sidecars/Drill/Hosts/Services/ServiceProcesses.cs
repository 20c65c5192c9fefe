using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>The lasting processes of a resource on this host.</summary>
/// <param name="All">The processes, the oldest first.</param>
/// <param name="Began">When its start began, in the ticks of <see cref="HostProcess.Now"/>.</param>
/// <param name="User">The user that its unit starts it as; null without a unit.</param>
internal sealed record ServiceProcesses(IReadOnlyList<HostProcess> All, long Began, string? User)
{
    private const int ProcessesMax = 32;

    /// <summary>A child of another name that begins later than this serves a single request.</summary>
    private const long StartTicks = 10 * HostProcess.TicksPerSecond;

    private const string InstanceVariable = "OCF_RESOURCE_INSTANCE=";

    public static ServiceProcesses Find(HostQuestion question, string ocfFolder)
    {
        var notes = new ResourceNotes(Path.Combine(ocfFolder, "daemons"));
        var agent = question.Arguments[0].Split(':', 2);
        // Under systemd an init script hands its work to the unit of its name.
        var unit = agent is ["systemd" or "service" or "lsb", var name] ? Units.Show(Path.GetFileName(name)) : null;
        var group = unit?["ControlGroup"].FirstOrDefault() ?? "";
        var noted = Note(notes, question.Name);
        var roots = group.Length > 0
            ? ((string[])["", "/unified", "/systemd"])
                .SelectMany(root => Listed(Files.OfKernel($"/sys/fs/cgroup{root}{group}/cgroup.procs").Split('\n')))
                .ToList()
            : [.. Listed(question.Arguments.Skip(1).Select(file => Files.Text(file).Split('\n')[0]))];
        if (roots.Count == 0)
        {
            // The driver guesses by the time of the start, so a process that it gives to two resources is in doubt.
            roots.AddRange(noted.Daemons.Where(daemon => daemon.HasInEnvironment(InstanceVariable)
                ? daemon.HasInEnvironment($"{InstanceVariable}{question.Name}\0")
                : daemon.Name.StartsWith(agent[^1].Split(':', '/')[^1], StringComparison.OrdinalIgnoreCase)
                    || (daemon.Key.Start <= noted.Until && !notes.Resources.Any(other => other != question.Name
                        && Note(notes, other).Daemons.Exists(one => one.Key == daemon.Key)))));
        }

        var all = WithChildren([.. roots.Where(one => !roots.Exists(other => other.Key.Id == one.Parent))]);
        var first = all.Select(process => process.Key.Start).FirstOrDefault();
        if (group.Length > 0 && long.TryParse(unit!["InactiveExitTimestampMonotonic"].FirstOrDefault(), out var micros))
        {
            var user = unit["DynamicUser"].Contains("yes") ? null : unit["User"].FirstOrDefault() ?? "";
            return new(all, Math.Min(first, micros / (1_000_000 / HostProcess.TicksPerSecond)), user);
        }

        return new(all, noted.From > 0 ? Math.Min(first, noted.From) : first - HostProcess.TicksPerSecond, null);
    }

    private static List<HostProcess> WithChildren(List<HostProcess> found)
    {
        var children = (found.Count == 0 ? [] : HostProcess.All()).ToLookup(process => process.Parent);
        for (var next = 0; next < found.Count && found.Count < ProcessesMax; next++)
        {
            var parent = found[next];
            found.AddRange(children[parent.Key.Id]
                .Where(child => child.Name == parent.Name || child.Key.Start - parent.Key.Start < StartTicks));
        }

        return [.. found.DistinctBy(process => process.Key).OrderBy(process => process.Key.Start).Take(ProcessesMax)];
    }

    private static IEnumerable<HostProcess> Listed(IEnumerable<string> ids) =>
        ids.Select(text => int.TryParse(text, out var id) && id > 1 ? HostProcess.Find(id) : null)
            .OfType<HostProcess>();

    /// <summary>A note of the ocf driver is pairs of numbers: the period of the start, then each daemon.</summary>
    private static (long From, long Until, List<HostProcess> Daemons) Note(ResourceNotes notes, string resource)
    {
        var pairs = (notes.Find(resource) ?? "").Split(' ')
            .Select(word => long.TryParse(word, out var number) ? number : 0).Chunk(2).ToList();
        var daemons =
            from pair in pairs.Skip(1)
            let process = HostProcess.Find((int)pair[0])
            where process?.Key.Start == pair[^1]
            select process;
        return (pairs[0][0], pairs[0][^1], [.. daemons]);
    }
}
