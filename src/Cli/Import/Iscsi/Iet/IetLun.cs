using System.Globalization;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>A line <c>Lun NUMBER NAME=VALUE,...</c> of ietd.conf.</summary>
internal sealed record IetLun(SourceAttribute Source, int Number, IReadOnlyDictionary<string, string> Settings)
{
    public const int NumberMax = 255;

    private static readonly string[] Names = ["Path", "Type", "ScsiId", "ScsiSN", "IOMode", "BlockSize"];

    public string Path => Settings["Path"];

    public bool IsDevice => Path.StartsWith("/dev/", StringComparison.Ordinal);

    public string? Serial => Settings.GetValueOrDefault("ScsiSN");

    public string? ScsiId => Settings.GetValueOrDefault("ScsiId");

    public bool IsReadOnly => Settings.GetValueOrDefault("IOMode") == "ro";

    /// <summary>Gets the bytes of a block; null for the usual 512.</summary>
    public string? BlockSize => Settings.GetValueOrDefault("BlockSize") is not "512" and var size ? size : null;

    /// <summary>Returns the LUNs of a target that can be exported, and reports the others.</summary>
    public static List<IetLun> Read(SourceElement target, ImportContext context)
    {
        var luns = new List<IetLun>();
        foreach (var line in target.Attributes.Where(attribute => attribute.Name == "Lun"))
        {
            var (number, list) = IetReader.Split(line.Value);
            var (settings, odd) = Parse(list);
            var lun = new IetLun(
                line, int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var read) ? read : -1,
                settings);
            if ((odd ?? lun.WhyNot(luns)) is { } why)
            {
                context.Say(LeftOut, line, $"{why}; initiators will not see this LUN");
                continue;
            }

            luns.Add(lun);
        }

        return luns;
    }

    private static (Dictionary<string, string> Settings, string? Odd) Parse(string list)
    {
        var settings = new Dictionary<string, string>();
        var pairs = list.Replace('\t', ' ').Split(" #")[0]
            .Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        string? odd = null;
        foreach (var pair in pairs.Select(pair => pair.Split('=', 2, StringSplitOptions.TrimEntries)))
        {
            var name = Array.Find(Names, known => known.Equals(pair[0], StringComparison.OrdinalIgnoreCase));
            if (name is null || pair is not [_, [_, ..] value] || value.Split(' ').Skip(1).Any(w => w.Contains('=')))
            {
                odd = $"expected {string.Join("=, ", Names)}=, with commas between";
                continue;
            }

            settings.TryAdd(name, name is "Type" or "IOMode" ? value.ToLowerInvariant() : value);
        }

        // Such a LUN has settings of its own, and no disk.
        return (settings, settings.GetValueOrDefault("Type") == "nullio" ? "nullio stores nothing" : odd);
    }

    private string? WhyNot(List<IetLun> earlier) =>
        Number is < 0 or > NumberMax ? $"expected a number from 0 to {NumberMax}"
        : earlier.Find(lun => lun.Number == Number) is { } first ? $"line {first.Source.Line} has this number already"
        : Settings.GetValueOrDefault("Path") is not ['/', ..] ? "expected Path= with an absolute path"
        : Settings.GetValueOrDefault("Type") is not (null or "fileio" or "blockio") ? "expected Type=fileio or blockio"
        : Settings.GetValueOrDefault("IOMode") is not (null or "ro" or "wt" or "wb") ? "expected IOMode=ro, wt or wb"
        : BlockSize is not (null or "1024" or "2048" or "4096") ? "expected BlockSize=512, 1024, 2048 or 4096"
        : null;
}
