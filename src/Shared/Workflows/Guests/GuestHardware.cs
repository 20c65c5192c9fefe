using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Checks a new guest against its hosts, and fixes its hardware to what they all have.</summary>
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
        string guest, Dictionary<string, string> parameters, IReadOnlyList<string> nodes, IClusterReader cluster,
        CancellationToken cancellation, IReadOnlyDictionary<string, string>? earlier = null)
    {
        var hosts = await DescribeAsync(parameters);
        if (hosts.Select(host => host.Obstacle).Zip(nodes).FirstOrDefault(one => one.First.Length > 0)
            is ({ } obstacle, { } lacking))
        {
            throw Mistakes.Refused("", $"{lacking} could not run {guest}: {obstacle}", "Fix that and repeat.");
        }

        if (hosts.Any(host => host.Machines.Count == 0))
        {
            return false;
        }

        var machines = Common(host => host.Machines);
        var oldMachine = earlier?.GetValueOrDefault("machine") ?? "";
        var isQ35 = oldMachine.Length == 0
            ? parameters.GetValueOrDefault("firmware", "bios") != "bios"
            : oldMachine.Contains("q35", StringComparison.Ordinal);
        parameters["machine"] = machines.Contains(oldMachine) ? oldMachine : NewestMachine(machines, isQ35);
        parameters["generation-id"] = $"{Guid.NewGuid()}";
        if (parameters.TryGetValue("cpu-model", out var given))
        {
            return await IsUsableAsync(given)
                ? true
                : throw Mistakes.Invalid(
                    "cpu_model", given, $"a model that both hosts have, such as {await ChooseCpuAsync()}");
        }

        var features = Mitigations.Intersect(Common(host => host.CpuFeatures)).Select(name => $",+{name}");
        parameters["cpu-model"] = await ChooseCpuAsync() + string.Concat(features);
        return true;

        // Hosts of different vendors have no baseline.
        async Task<string> ChooseCpuAsync()
        {
            var old = (earlier?.GetValueOrDefault("cpu-model") ?? "").Split(',')
                .Except(Mitigations.Select(name => $"+{name}"));
            var baselines = hosts.Any(host => host.Cpu.Length == 0)
                ? []
                : await DescribeAsync(parameters, [.. hosts.Select(host => host.Cpu)]);
            foreach (var model in baselines.Select(host => host.CommonCpuModel).Prepend(string.Join(',', old)))
            {
                if (model.Length > 0 && await IsUsableAsync(model))
                {
                    return model;
                }
            }

            return BestCpu(Common(host => host.CpuModels));
        }

        async Task<bool> IsUsableAsync(string model) =>
            (await DescribeAsync(new(parameters) { ["cpu-model"] = model })).All(host => host.Obstacle.Length == 0);

        List<string> Common(Func<DescribeGuestHostResponse, IEnumerable<string>> of) =>
            [.. hosts.Select(of).Aggregate(Enumerable.Intersect)];

        Task<DescribeGuestHostResponse[]> DescribeAsync(Dictionary<string, string> asked, params string[] cpus) =>
            Task.WhenAll(nodes.Select(async node => await cluster.AskGuestHostAsync(
                (driver, options) => driver.DescribeGuestHostAsync(
                    new() { Node = node, Guest = guest, Parameters = { asked }, Cpus = { cpus } }, options),
                cancellation) ?? new()));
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
