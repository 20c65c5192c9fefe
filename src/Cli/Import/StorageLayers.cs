using System.Globalization;
using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>What volume groups and guests lie on, by LVM's backup files and by guests' definitions.</summary>
internal sealed partial class StorageLayers
{
    /// <summary>By the folder of a volume group in /dev, or the path of a definition.</summary>
    private readonly Dictionary<string, List<string>> _devices = [];

    public static SourceElement ReadVolumeGroup(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Assignments);
        var groups = VolumeGroupPattern().Matches(SourceText.Decode(content)).SelectMany(match => match.Groups.Values);
        foreach (var group in groups.Where(group => group is { Success: true, Name: not "0" }))
        {
            root.Add(new SourceAttribute(root, group.Name, group.Value, 1, 1));
        }

        return root.Find("name") is null ? throw new DamagedSourceException("It has no volume group", 1, 1) : root;
    }

    /// <summary>Of each volume group the newest state counts: LVM's archive has the earlier ones.</summary>
    public void AddVolumeGroups(IEnumerable<SourceElement> roots, ImportContext context)
    {
        foreach (var states in roots.GroupBy(root => root.Take("id")))
        {
            var newest = states.MaxBy(root => long.Parse(root.Take("seqno") ?? "0", CultureInfo.InvariantCulture))!;
            Add($"/dev/{newest.Take("name")}", newest.Attributes.Where(a => a.Name == "device").Select(a => a.Value));
            context.Say(ImportSeverity.Mapped, newest.File, 1, 1, string.Empty, "the disks of a volume group");
            states.ToList().ForEach(root => root.TakeWhole());
        }
    }

    public void Add(string above, IEnumerable<string> devices) =>
        _devices[above] = [.. _devices.GetValueOrDefault(above, []), .. devices];

    /// <summary>Returns the paths that a resource names, and all devices below them.</summary>
    public IEnumerable<string> Below(ResourceSpec user) => Reachable.From(
        [.. user.Parameters.Values, .. GroupsOf(user).Select(group => $"/dev/{group}")],
        path => _devices.GetValueOrDefault(WholeOf(path), []));

    /// <summary>Returns the missing file that would tell what a volume group or a guest lies on, if any.</summary>
    public string? MissingFor(ResourceSpec user) =>
        GroupsOf(user).FirstOrDefault() is { } group
            ? _devices.ContainsKey($"/dev/{group}") ? null : $"/etc/lvm/backup/{group}"
            : BootOrdering.Guests.Contains(user.Agent)
                ? ValuesOf(user, "config", "xmfile").FirstOrDefault(path => !_devices.ContainsKey(path))
                : null;

    private static IEnumerable<string> GroupsOf(ResourceSpec user) =>
        ValuesOf(user, "vgname", "volgrpname").Select(group => Path.GetFileName(group));

    private static IEnumerable<string> ValuesOf(ResourceSpec user, params string[] parameters) =>
        parameters.Select(user.Parameters.GetValueOrDefault).OfType<string>();

    /// <summary>Takes a logical volume to its group's folder. The device mapper doubles a name's dashes.</summary>
    private static string WholeOf(string path) => path.Split('/') switch
    {
        ["", "dev", "mapper", var name] => $"/dev/{name.Replace("--", "/").Split('-')[0].Replace('/', '-')}",
        ["", "dev", var group, _] => $"/dev/{group}",
        _ => path,
    };

    [GeneratedRegex(
        """^(?<name>[\w+.-]+) \{\s*id = "(?<id>[^"\n]+)"\s*seqno = (?<seqno>[0-9]{1,18})"""
            + """|^[ \t]*device = "(?<device>[^"\n]+)""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex VolumeGroupPattern();
}
