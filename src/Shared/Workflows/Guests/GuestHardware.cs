using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Checks a new guest against its hosts, and fixes its machine type and CPU to what they all have.</summary>
public static partial class GuestHardware
{
    /// <summary>Families of QEMU's models, the one with the most instructions first.</summary>
    private static readonly string[] Cpus =
    [
        "GraniteRapids", "SapphireRapids", "EPYC-Turin", "EPYC-Genoa", "SierraForest", "Icelake-Server", "Cooperlake",
        "Cascadelake-Server", "Skylake-Server", "EPYC-Milan", "EPYC-Rome", "EPYC", "Skylake-Client", "Broadwell",
        "Haswell", "IvyBridge", "SandyBridge", "Snowridge", "Denverton", "Opteron_G5", "Opteron_G4", "Westmere",
        "Nehalem", "qemu64",
    ];

    /// <summary>What guests need against speculative attacks, and no model includes (QEMU, "CPU models").</summary>
    private static readonly string[] Mitigations =
        ["pcid", "spec-ctrl", "stibp", "ssbd", "md-clear", "ibpb", "amd-stibp", "amd-ssbd", "virt-ssbd"];

    /// <summary>Adds what is chosen to the parameters, and returns whether the hosts run KVM and could tell.</summary>
    /// <param name="guest">Its name.</param>
    /// <param name="parameters">Those that are given stay.</param>
    /// <param name="nodes">Its hosts.</param>
    /// <param name="cluster">Asks them.</param>
    /// <param name="cancellation">Ends that.</param>
    /// <param name="earlier">Its parameters in a backup, whose hardware it keeps if the hosts have that.</param>
    /// <exception cref="MistakeException">A host cannot run it.</exception>
    public static async Task<bool> FixAsync(
        string guest, Dictionary<string, string> parameters, IEnumerable<string> nodes, IClusterReader cluster,
        CancellationToken cancellation, IReadOnlyDictionary<string, string>? earlier = null)
    {
        var hosts = (await Task.WhenAll(nodes.Select(DescribeAsync))).ToList();
        if (hosts.Exists(host => host.Machines.Count == 0))
        {
            return false;
        }

        var (machines, models) = (Common(host => host.Machines), Common(host => host.CpuModels));
        var features = Mitigations.Intersect(Common(host => host.CpuFeatures)).Select(name => $",+{name}");
        var oldMachine = earlier?.GetValueOrDefault("machine") ?? "";
        var oldModel = earlier?.GetValueOrDefault("cpu-model")?.Split(',')[0] ?? "";
        var isQ35 = oldMachine.Length == 0
            ? parameters.GetValueOrDefault("firmware", "bios") != "bios"
            : oldMachine.Contains("q35", StringComparison.Ordinal);
        parameters["machine"] = machines.Contains(oldMachine) ? oldMachine : NewestMachine(machines, isQ35);
        var model = models.Contains(oldModel) ? oldModel : BestCpu(models);
        parameters.TryAdd("cpu-model", model + string.Concat(features));
        return models.Contains(parameters["cpu-model"].Split(',')[0])
            ? true
            : throw Mistakes.Invalid(
                "cpu_model", parameters["cpu-model"], $"a model that both hosts have, such as {BestCpu(models)}");

        List<string> Common(Func<DescribeGuestHostResponse, IEnumerable<string>> of) =>
            [.. hosts.Select(of).Aggregate(Enumerable.Intersect)];

        async Task<DescribeGuestHostResponse> DescribeAsync(string node)
        {
            var request = new DescribeGuestHostRequest { Node = node, Guest = guest, Parameters = { parameters } };
            var host = await cluster.AskGuestHostAsync(
                (driver, options) => driver.DescribeGuestHostAsync(request, options), cancellation);
            var obstacle = host?.Obstacle ?? "";
            return obstacle.Length == 0
                ? host ?? new()
                : throw Mistakes.Refused("", $"{node} could not run {guest}: {obstacle}", "Fix that and repeat.");
        }
    }

    /// <summary>Turns a driver's refusal into a mistake in the recipe's field, if it names a parameter.</summary>
    public static MistakeException MistakeOf(string refusal)
    {
        if (ParameterRefusal().Match(refusal) is not { Success: true } match)
        {
            return Mistakes.Failed("", refusal);
        }

        var name = match.Groups[1].Value;
        var field = name is "address" or "gateway" or "dns" or "vlan" ? $"network.{name}" : name.Replace('-', '_');
        return Mistakes.Invalid(field, match.Groups[2].Value, match.Groups[3].Value);
    }

    private static string NewestMachine(List<string> machines, bool isQ35) =>
        machines.Select(name => VersionedMachine().Match(name))
            .Where(match => match.Groups[1].Value == (isQ35 ? "q35" : "i440fx"))
            .MaxBy(match => Version.Parse(match.Groups[2].Value))?.Value
        ?? throw Mistakes.Refused("", "The hosts have no machine type in common", "Install the same QEMU on both.");

    /// <summary>A microcode update can take TSX away, and a guest whose model has it would no longer start.</summary>
    private static string BestCpu(List<string> models) =>
        Cpus.SelectMany(family => (string[])["-noTSX-IBRS", "-noTSX", "-IBRS", "-IBPB", ""], string.Concat)
            .FirstOrDefault(models.Contains, Cpus[^1]);

    [GeneratedRegex(@"^pc-(i440fx|q35)-(?:rhel)?([0-9]{1,4}(?:\.[0-9]{1,4}){1,2})\z")]
    private static partial Regex VersionedMachine();

    [GeneratedRegex("""^parameters\["([a-z-]+)"\]: got "(.*)", expected (.*)""")]
    private static partial Regex ParameterRefusal();
}
