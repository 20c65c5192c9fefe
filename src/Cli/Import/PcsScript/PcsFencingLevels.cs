using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary><c>stonith level</c></summary>
internal static class PcsFencingLevels
{
    /// <summary><c>add LEVEL TARGET DEVICE ... [id=ID]</c></summary>
    public static void Add(PcsCall call, PcsCib cib)
    {
        var (index, target) = (call.Name("a level"), call.Next("a node"));
        var devices = string.Join(',', DevicesOf([call.Name("a fence device"), .. call.Rest()])
            .Where(word => !word.StartsWith("id=", StringComparison.Ordinal)));
        var level = cib.New("fencing-level", call.Place, $"level {index.Text} of {target.Text}",
            [("index", index.Text), ("devices", devices), .. TargetOf(target)]);
        level.Add(call.Comments);
        Topology(cib).Add(level);
    }

    /// <summary>
    /// <c>remove LEVEL [target TARGET] [stonith DEVICE ...]</c>, and <c>clear</c> without the level; the keywords are
    /// new in pcs 0.10.
    /// </summary>
    public static void Remove(PcsCall call, PcsCib cib, bool hasIndex)
    {
        var index = hasIndex ? call.Name("a level").Text : null;
        call.TryTake("target");
        var isDevice = call.Peek is null or "stonith" || cib.Find(call.Peek.Split(',')[0], "primitive") is not null;
        var target = isDevice ? [] : TargetOf(call.Next("a node"));
        call.TryTake("stonith");
        var devices = string.Join(',', DevicesOf(call.Rest()));
        Topology(cib).Children.Where(level => (index is null || level.Find("index")!.Value == index)
            && target.All(part => level.Find(part.Name)?.Value == part.Value)
            && (devices.Length == 0 || level.Find("devices")?.Value == devices)).ToList().ForEach(cib.Remove);
    }

    /// <summary>Takes deleted devices out of their levels; a level without devices goes.</summary>
    public static void RemoveDevices(ICollection<string> ids, PcsCib cib)
    {
        foreach (var level in Topology(cib).Children.ToList())
        {
            var left = string.Join(',', level.Find("devices")?.Value.Split(',').Where(id => !ids.Contains(id)) ?? []);
            level.RemoveAttribute("devices");
            PcsCib.Add(level, [new PcsPair("devices", left, new ShellWord(left, level.Line, level.Column))]);
            if (left.Length == 0)
            {
                cib.Remove(level);
            }
        }
    }

    private static SourceElement Topology(PcsCib cib) => cib.Child(cib.Configuration, "fencing-topology");

    private static IEnumerable<string> DevicesOf(List<ShellWord> words) =>
        words.SelectMany(word => word.Text.Split(',', StringSplitOptions.RemoveEmptyEntries));

    private static (string Name, string? Value)[] TargetOf(ShellWord target) => target.Text.Split('%', 2) switch
    {
        ["regexp", var pattern] => [("target-pattern", pattern)],
        ["attrib", var pair] when pair.Split('=', 2) is [var name, var value] =>
            [("target-attribute", name), ("target-value", value)],
        ["node" or "", var node] => [("target", node)],
        [var node] => [("target", node)],
        _ => throw target.Wrong("Expected a node, regexp%PATTERN or attrib%NAME=VALUE"),
    };
}
