using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Domains;

/// <summary>
/// Virtual machines that a file of Xen or libvirt describes: a Resource that starts it from that file.
/// </summary>
internal static partial class DomainImporter
{
    public static SourceElement ReadXen(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Assignments) { IsHandled = true };
        var lines = SourceText.Decode(content).Split('\n');
        var name = lines.Select(l => l.Split('=', 2))
            .FirstOrDefault(p => p.Length == 2 && p[0].Trim() == "name")?[1].Trim(' ', '\t', '\r', '"', '\'', ';');
        root.Add(new SourceAttribute(root, "name", name ?? Path.GetFileNameWithoutExtension(file.Name), 1, 1));
        foreach (var disk in lines.SelectMany(line => XenDiskPattern().Matches(line.Split('#')[0])))
        {
            root.Add(new SourceAttribute(root, "dev", disk.Value.Replace("drbd:", "/dev/drbd/by-res/"), 1, 1));
        }

        return root;
    }

    public static void ImportXen(IReadOnlyList<SourceElement> roots, ImportContext context) =>
        Import(roots, context, (_, path) => ("xen:domain", [("config", path)]), root => root.Take("name"));

    public static void ImportLibvirt(IReadOnlyList<SourceElement> roots, ImportContext context) => Import(
        roots, context,
        (root, path) => ("ocf:heartbeat:VirtualDomain",
            [("config", path), ("hypervisor", root.Find("type")?.Value == "xen" ? "xen:///system" : "qemu:///system")]),
        root => root.Children.FirstOrDefault(c => c.Name == "name")?.Text.Trim());

    private static void Import(
        IReadOnlyList<SourceElement> roots, ImportContext context,
        Func<SourceElement, string, (string Agent, (string Name, string Value)[] Parameters)> describe,
        Func<SourceElement, string?> nameOf)
    {
        var old = context.Drafts.ToList();
        foreach (var same in roots.GroupBy(r => PathOf(r.File)))
        {
            var root = same.First();
            var name = nameOf(root) is { Length: > 0 } said ? said : Path.GetFileNameWithoutExtension(same.Key);
            same.ToList().ForEach(r => r.TakeWhole());
            // A copy of the file does not say in which folder its original is.
            var runs = old.Find(d => d.Object.Resource?.Parameters.Values.Contains(same.Key) == true)
                ?? old.Find(d => Path.GetFileName(StorageLayers.DefinitionOf(d.Object.Resource)) == root.File.Name);
            var path = StorageLayers.DefinitionOf(runs?.Object.Resource) ?? same.Key;
            context.Layers.Add(path, same.SelectMany(DevicesIn));
            if (runs is not null)
            {
                context.Say(Mapped, root, name, $"{runs.Object.Resource.Agent} starts it from this file");
                continue;
            }

            var (agent, parameters) = describe(root, same.Key);
            var resource = NativeResource.Create(agent, name, root, context);
            foreach (var (parameter, value) in parameters)
            {
                resource.Set(parameter, value);
            }

            context.Say(
                ChangedMeaning, root, name,
                $"{resource.Title}, {agent}: the cluster starts it on one node; disable its autostart on the hosts, "
                + $"and make sure that {same.Key} and its disks are on each node",
                resource.Draft);
        }
    }

    private static IEnumerable<string> DevicesIn(SourceElement element) =>
        element.Attributes.Where(a => a.Name is "dev" or "file").Select(a => a.Value)
            .Concat(element.Children.SelectMany(DevicesIn));

    [GeneratedRegex(@"(/dev/|\bdrbd:)[\w+./:-]+")]
    private static partial Regex XenDiskPattern();

    // Where the file is on its host.
    private static string PathOf(SourceFile file)
    {
        var name = file.Host is { } host && file.ShortName.StartsWith(host + "/", StringComparison.Ordinal)
            ? file.ShortName[(host.Length + 1)..] : file.ShortName;
        return file.Path.StartsWith("/etc/", StringComparison.Ordinal) ? file.Path
            : name.StartsWith("etc/", StringComparison.Ordinal) ? $"/{name}"
                : $"/etc/{(file.Name.EndsWith(".xml", StringComparison.Ordinal) ? "libvirt/qemu" : "xen")}/{file.Name}";
    }
}
