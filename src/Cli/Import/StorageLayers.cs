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
        foreach (var match in VolumeGroupPattern().Matches(SourceText.Decode(content)).AsEnumerable())
        {
            if (match.Groups["name"].Success)
            {
                root.Add(new SourceElement(match.Groups["name"].Value, 1, 1, SourceStyle.Assignments));
            }

            foreach (var field in match.Groups.Values.Where(field => field is { Success: true, Name: not "0" }))
            {
                if (root.Children is [.., var group])
                {
                    group.Add(new SourceAttribute(group, field.Name, field.Value, 1, 1));
                }
            }
        }

        return root.Children.Count == 0 ? throw new DamagedSourceException("It has no volume group", 1, 1) : root;
    }

    /// <summary>Of each volume group the newest state counts. LVM's archive has earlier ones, named *.vg.</summary>
    public void AddVolumeGroups(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var all = roots.SelectMany(root => root.Children).ToLookup(group => group.Name);
        foreach (var namesakes in all)
        {
            var backups = namesakes.Where(group => Path.GetExtension(group.Parent!.File.Name) != ".vg").ToList();
            var newest = (backups.Count > 0 ? backups : [.. namesakes]).GroupBy(group => group.Take("id")).Select(
                states => states.MaxBy(group => long.Parse(group.Take("seqno")!, CultureInfo.InvariantCulture))!);
            var devices = newest.SelectMany(group => group.Attributes).Where(field => field.Name == "device");
            Add($"/dev/{namesakes.Key}", devices.Select(field => field.Value));
        }

        foreach (var root in roots)
        {
            root.TakeWhole();
            context.Say(ImportSeverity.Mapped, root.File, 1, 1, string.Empty, "the disks of a volume group");
        }
    }

    /// <summary>Returns the path of a guest's definition; null for any other resource.</summary>
    public static string? DefinitionOf(ResourceSpec? user) =>
        user is not null && BootOrdering.Guests.Contains(user.Agent)
            ? ValuesOf(user, "config", "xmfile").FirstOrDefault()
            : null;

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
            : DefinitionOf(user) is { } path && !_devices.ContainsKey(path) ? path : null;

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
