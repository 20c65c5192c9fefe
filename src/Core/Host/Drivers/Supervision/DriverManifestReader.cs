using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Core.Configuration;
using Microkernel.Model;
using YamlDotNet.RepresentationModel;

namespace Microkernel.Core.Drivers.Supervision;

/// <summary>Reads driver manifests, a YAML file each.</summary>
internal static partial class DriverManifestReader
{
    private static readonly Dictionary<string, Func<DriverManifest, YamlNode, DriverManifest>> Fields = new()
    {
        ["program"] = (m, n) => m with { Program = AbsolutePath(n) },
        ["arguments"] = (m, n) => m with { Arguments = [.. List(n).Select(Text)] },
        ["environment"] = (m, n) =>
            m with { Environment = Map(n).ToDictionary(pair => pair.Key, pair => Text(pair.Value)) },
        ["restart-min"] = (m, n) => m with { RestartMin = Time(n) },
        ["restart-max"] = (m, n) => m with { RestartMax = Time(n) },
        ["unresponsive"] = (m, n) => m with { Unresponsive = Time(n) },
        ["swap"] = (m, n) => m with { SwapsByItself = Swap(n) },
        ["memory-max"] = (m, n) => m with { MemoryBytesMax = ByteSize.Parse(Text(n)) },
        ["processors-max"] = (m, n) => m with { ProcessorsMax = Number(n) },
        ["processes-max"] = (m, n) => m with { ProcessesMax = (int)Number(n) },
    };

    /// <summary>Reads one manifest.</summary>
    /// <exception cref="DriverManifestException">It cannot be used.</exception>
    public static DriverManifest Read(string path)
    {
        var name = Path.GetFileNameWithoutExtension(path);
        if (!DriverName().IsMatch(name))
        {
            throw new DriverManifestException($"{path}: expected a file name of lower case letters, digits and dashes");
        }

        var file = Open(path);
        try
        {
            return Read(name, path, file.Parse(message => new DriverManifestException(message)));
        }
        catch (DriverManifestException) when (file.FindPasteMistake() is { } mistake)
        {
            throw new DriverManifestException(mistake);
        }
    }

    private static DriverManifest Read(string name, string path, YamlMappingNode root)
    {
        var manifest = new DriverManifest { Name = name, Program = "" };
        foreach (var (field, node) in Map(root))
        {
            if (!Fields.TryGetValue(field, out var set))
            {
                throw new DriverManifestException(
                    $"{path}:{node.Start.Line}: unknown field '{field}'; known are {string.Join(", ", Fields.Keys)}");
            }

            try
            {
                manifest = set(manifest, node);
            }
            catch (FormatException e)
            {
                throw new DriverManifestException($"{path}:{node.Start.Line}: {field} = '{node}': {e.Message}");
            }
        }
        if (manifest.Program.Length == 0)
        {
            throw new DriverManifestException($"{path}: program is missing: expected the absolute path of the "
                + $"driver's program");
        }

        if (manifest.RestartMax < manifest.RestartMin)
        {
            throw new DriverManifestException($"{path}: restart-max: expected at least restart-min");
        }

        return manifest;
    }

    private static YamlFile Open(string path)
    {
        try
        {
            return new YamlFile(path, File.ReadAllText(path));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new DriverManifestException($"cannot read {path}: {e.Message}");
        }
    }

    private static Dictionary<string, YamlNode> Map(YamlNode node) => node is YamlMappingNode map
        ? map.Children.ToDictionary(pair => pair.Key.ToString(), pair => pair.Value)
        : throw new FormatException("expected 'name: value' lines");

    private static IEnumerable<YamlNode> List(YamlNode node) => node is YamlSequenceNode list
        ? list.Children
        : throw new FormatException("expected a list");

    private static string Text(YamlNode node) => node is YamlScalarNode { Value: { } value } && !value.Contains('\0')
        ? value
        : throw new FormatException("expected a text");

    private static string AbsolutePath(YamlNode node) => Path.IsPathRooted(Text(node))
        ? Text(node)
        : throw new FormatException("expected an absolute path");

    private static TimeSpan Time(YamlNode node) =>
        DurationText.TryParse(Text(node), out var time) && time >= TimeSpan.FromMilliseconds(10)
            && time <= TimeSpan.FromHours(1)
            ? time
            : throw new FormatException("expected 10ms to 1h, such as 500ms or 30s");

    private static bool Swap(YamlNode node) => Text(node) switch
    {
        "automatic" => true,
        "manual" => false,
        _ => throw new FormatException("expected automatic or manual"),
    };

    private static double Number(YamlNode node) =>
        double.TryParse(Text(node), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number) &&
        number is > 0 and <= 1e6
            ? number
            : throw new FormatException("expected a number above 0");

    [GeneratedRegex("^[a-z0-9][a-z0-9-]{0,62}$")]
    private static partial Regex DriverName();
}
