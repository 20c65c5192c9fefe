using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Finds which of the units that needrestart leaves alone still use a library from before an update.</summary>
internal static partial class ReplacedLibraries
{
    public const string Code = "MK-OLD-LIBRARIES";

    private const int NamedMax = 3;

    public static async Task<IEnumerable<Problem>> ProblemsAsync(string node, HostTool systemctl, CancellationToken ct)
    {
        var managed = Directory.GetDirectories("/run/systemd/system", "*.service.d")
            .Where(folder => File.Exists($"{folder}/zzz-microkernel.conf"))
            .Select(folder => Path.GetFileNameWithoutExtension(folder));
        var shown = await systemctl.TryRunAsync(
            ct, ["show", "--property=Id,MainPID", .. managed, "microkernel*.service"]);
        return Judge(node, shown.StandardOutput, process => Files.OfKernel($"/proc/{process}/maps"));
    }

    /// <param name="node">This node.</param>
    /// <param name="shown">The output of <c>systemctl show</c>, with a paragraph for each unit.</param>
    /// <param name="mapsOf">Reads proc_pid_maps(5) of a process.</param>
    public static IEnumerable<Problem> Judge(string node, string shown, Func<string, string> mapsOf)
    {
        var units = shown.Split("\n\n").Select(paragraph => Units.Pairs(paragraph.Split('\n')))
            .Where(unit => unit["MainPID"].Any(process => process != "0" && Replaced().IsMatch(mapsOf(process))))
            .SelectMany(unit => unit["Id"]).Distinct().ToList();
        if (units.Count > 0)
        {
            var more = units.Count > NamedMax ? $" and {units.Count - NamedMax} more" : "";
            yield return new Problem
            {
                Code = Code,
                About = new ObjectReference { Kind = "Node", Name = node },
                Message = $"Services on {node} still use libraries that an update has replaced: "
                    + $"{string.Join(", ", units.Take(NamedMax))}{more}.",
                Remedy = "Drain and reboot each host in turn with 'mkctl node patch -- true'.",
            };
        }
    }

    [GeneratedRegex(@" (/usr)?/lib\S+\.so\S* \(deleted\)")]
    private static partial Regex Replaced();
}
