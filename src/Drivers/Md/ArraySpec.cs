using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Md;

/// <summary>An array as it is declared.</summary>
/// <param name="Name">The kernel's name of it, as "md0".</param>
/// <param name="Level">1 or 5.</param>
/// <param name="Legs">By node, sorted: the name of an iSCSI target, or the path of a disk.</param>
/// <param name="TakesEmptyDisks">Whether empty disks are made a new array, or take the place of a leg.</param>
/// <param name="FileSystem">Type of the file system that a new array gets; null for none.</param>
internal sealed partial record ArraySpec(
    string Name, uint Level, SortedDictionary<string, string> Legs, bool TakesEmptyDisks = false,
    string? FileSystem = null)
{
    public const int LegsMax = 16;

    private const string Prefix = "on.", Suffix = ".leg";

    public string Device => $"/dev/{Name}";

    /// <exception cref="AgentArgumentException">A parameter is missing or wrong.</exception>
    public static ArraySpec Read(AgentParameters parameters)
    {
        var given = new ParameterReader(parameters, node: "");
        var device = DevicePath().Match(given.Required("device"));
        if (!device.Success)
        {
            throw given.Wrong("device", "/dev/md0 to /dev/md127, or /dev/md_NAME with at most 28 characters of a name");
        }

        if (given.Text("leg") is not null)
        {
            throw given.Wrong("leg", "one for each node, as on.NODE.leg");
        }

        given.Required("level");
        var level = given.OneOf("level", "1", "5") == "1" ? 1u : 5u;
        var legs = ReadLegs(parameters);
        if (level == 1 ? legs.Count != 2 : legs.Count is < 3 or > LegsMax)
        {
            throw new AgentArgumentException(
                "parameters[\"on.NODE.leg\"]",
                $"got {legs.Count} legs, expected {(level == 1 ? "2" : $"3 to {LegsMax}")} for level {level}");
        }

        return new ArraySpec(
            device.Groups[1].Value, level, legs, given.OneOf("initialize", "never", "if-empty") == "if-empty",
            given.OneOf("file-system", "none", "ext4", "xfs") is not "none" and var type ? type : null);
    }

    private static SortedDictionary<string, string> ReadLegs(AgentParameters parameters)
    {
        var legs = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var name in parameters.Values.Keys.Where(name => name.Length > Prefix.Length + Suffix.Length
            && name.StartsWith(Prefix, StringComparison.Ordinal) && name.EndsWith(Suffix, StringComparison.Ordinal)))
        {
            var node = name[Prefix.Length..^Suffix.Length];
            var given = new ParameterReader(parameters, node);
            var leg = given.Required("leg");
            if (!LegName().IsMatch(leg))
            {
                throw given.Wrong("leg", "the name of an iSCSI target, or the path of a disk below /dev");
            }

            if (legs.ContainsValue(leg))
            {
                throw given.Wrong("leg", "a disk that is no other node's leg");
            }

            legs[node] = leg;
        }

        return legs;
    }

    [GeneratedRegex(@"\A/dev/(md(?:[1-9]?[0-9]|1[01][0-9]|12[0-7]|_[A-Za-z0-9._-]{1,28}))\z")]
    private static partial Regex DevicePath();

    [GeneratedRegex(@"\A(?:/dev/|iqn\.|eui\.|naa\.)\S+\z")]
    private static partial Regex LegName();
}
