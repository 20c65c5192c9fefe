using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Model;

namespace Microkernel.Import;

/// <summary>
/// Finds out whether fencing was lost. It goes by the files' text, since a command that cannot be read has no kind.
/// </summary>
internal sealed partial class FencingLoss
{
    private const int NamedMax = 4;

    private readonly HashSet<(string File, int Line)> _lines = [];
    private string? _firstDevice;

    /// <summary>Notes which lines of a file declare fencing, with those that backslashes join to them.</summary>
    public void Read(string file, ReadOnlyMemory<byte> content)
    {
        var lines = Encoding.UTF8.GetString(content.Span).Split('\n');
        var first = 0;
        for (var last = 0; last < lines.Length; last++)
        {
            if (lines[last].TrimEnd().EndsWith('\\'))
            {
                continue;
            }

            var command = string.Join(' ', lines[first..(last + 1)]);
            if (!command.TrimStart().StartsWith('#') && Declaration().Match(command) is { Success: true } found)
            {
                _lines.UnionWith(Enumerable.Range(first + 1, last - first + 1).Select(line => (file, line)));
                _firstDevice ??= found.Groups["command"].Success ? $"{file}:{first + 1}" : null;
            }

            first = last + 1;
        }
    }

    /// <summary>Says in one line what was lost; null where nothing was.</summary>
    public string? Describe(ImportResult result)
    {
        var objects = result.Objects;
        var used = objects.Where(one => one.FencingLevel is not null).SelectMany(one => one.FencingLevel.Devices)
            .Select(step => step.Device).ToHashSet();
        List<string> losses =
        [
            .. result.Report.Where(entry => entry.Severity == ImportSeverity.LeftOut
                    && (_lines.Contains((entry.File, entry.Line)) || Kind().IsMatch(entry.Source + entry.Outcome)))
                .Select(entry => $"something of {entry.File}:{entry.Line} is left out").Distinct(),
            .. objects.Where(one => one.FenceDevice is { Agent: not "arbiter" } && !used.Contains(one.Name()))
                .Select(one => $"{one.Title()} is in no FencingLevel"),
        ];
        if (losses.Count == 0 && _firstDevice is not null && objects.All(one => one.FenceDevice is null))
        {
            losses.Add($"the device of {_firstDevice} is not imported");
        }

        return losses.Count == 0 || !result.Succeeded ? null
            : $"warning: fencing is incomplete: {string.Join(", ", losses.Take(NamedMax))}"
                + (losses.Count > NamedMax ? $", and {losses.Count - NamedMax} more" : string.Empty)
                + ". The resources of a lost node are not recovered until it is fenced.";
    }

    [GeneratedRegex(
        @"(?<command>stonith\s+create\b|\sstonith:\w)|stonith\s+(update|level|sbd)\b|class=.?stonith|^\s*stonith_host"
        + @"|fencing[-_](level|topology)|^\s*Level\s*\d|<(fencedevice|device|method)\s|pcmk_host_|sbd_enabled: *(true|yes)")]
    private static partial Regex Declaration();

    // Ansible's list of primitives has the devices too.
    [GeneratedRegex("FenceDevice|FencingLevel|^pcs stonith|ha_cluster_resource_primitives")]
    private static partial Regex Kind();
}
