using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Finds a core or driver that runs now, but that systemd would not start after a fencing.</summary>
internal static class OwnUnits
{
    private static readonly HostTool Systemctl = new("systemctl", "systemd", HostInspector.Patience);

    public static async Task<IEnumerable<Problem>> ProblemsAsync(string node, CancellationToken ct)
    {
        if (!Directory.Exists("/run/systemd/system") || Systemctl.Problem is not null)
        {
            return [];
        }

        var shown = await Systemctl.TryRunAsync(
            ct, "show", "--property=Id,ActiveState,UnitFileState", "microkerneld.service", "microkernel-driver-*");
        return [.. Judge(node, shown.StandardOutput), .. await ReplacedLibraries.ProblemsAsync(node, Systemctl, ct)];
    }

    /// <param name="node">This node.</param>
    /// <param name="shown">The output of <c>systemctl show</c>, with a paragraph for each unit.</param>
    public static IEnumerable<Problem> Judge(string node, string shown) =>
        from paragraph in shown.Split("\n\n")
        let unit = Units.Pairs(paragraph.Split('\n'))
        let state = unit["UnitFileState"].FirstOrDefault()
        where unit["ActiveState"].Contains("active") && state is "disabled" or "masked" or "enabled-runtime"
        from name in unit["Id"]
        let unmask = state == "masked" ? $"systemctl unmask {name}; " : ""
        select new Problem
        {
            About = new ObjectReference { Kind = "Node", Name = node },
            Message = $"{name} is not enabled on {node}, so it would be missing after a reboot or a fencing.",
            Remedy = $"On {node}: {unmask}systemctl enable {name}",
        };
}
