using Microkernel.Import.Sources;
using Microkernel.Model;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Iscsi;

/// <summary>Imports saveconfig.json of targetcli: each iSCSI target of the kernel (LIO) becomes a Resource.</summary>
internal static class SaveConfigImporter
{
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file) =>
        JsonTreeReader.Read(content, file.Name);

    public static void Import(IReadOnlyList<SourceElement> roots, ImportContext context)
    {
        var made = new Dictionary<string, (NativeResource Resource, List<string> Nodes)>(StringComparer.Ordinal);
        foreach (var root in roots)
        {
            var disks = root.TakeChildren("storage_objects").ToList()
                .GroupBy(s => $"/backstores/{s.Take("plugin")}/{s.Take("name")}", StringComparer.Ordinal)
                .ToDictionary(s => s.Key, s => s.First(), StringComparer.Ordinal);
            foreach (var target in root.TakeChildren("targets").ToList())
            {
                Import(target, disks, made, context);
                target.TakeWhole();
            }

            foreach (var disk in disks.Values)
            {
                disk.TakeWhole();
            }
        }

        foreach (var (resource, nodes) in made.Values)
        {
            if (nodes.Count > 1)
            {
                _ = resource.Clone;
            }

            resource.Restrict(nodes);
        }
    }

    private static void Import(
        SourceElement target, Dictionary<string, SourceElement> disks,
        Dictionary<string, (NativeResource Resource, List<string> Nodes)> made, ImportContext context)
    {
        var iqn = target.Take("wwn") ?? string.Empty;
        if (target.Take("fabric") != "iscsi")
        {
            context.Say(NoCounterpart, target, $"{iqn}: only targets of iSCSI have a driver");
            return;
        }

        var node = target.File.Host is { } host ? context.Nodes.Mention(host, target).Object.Name() : null;
        if (made.TryGetValue(iqn, out var known))
        {
            known.Nodes.AddRange(node is null ? [] : [node]);
            context.Say(ChangedMeaning, target, $"{iqn}: another host has it too, whose settings are taken");
            return;
        }

        var resource = NativeResource
            .Create(
                NativeResource.Target, iqn.Split(':')[^1] is { Length: > 0 } name ? name : "target", target, context);
        made[iqn] = (resource, node is null ? [] : [node]);
        resource.Set("iqn", iqn);
        resource.Set("implementation", "lio");
        var groups = target.TakeChildren("tpgs").ToList();
        foreach (var group in groups.Take(1))
        {
            ImportGroup(group, disks, resource, context);
        }

        context.Say(groups.Count > 1 ? ChangedMeaning : Mapped, target,
            $"{resource.Title}{(groups.Count > 1 ? ": of its portal groups the first" : string.Empty)}");
    }

    private static void ImportGroup(
        SourceElement group, Dictionary<string, SourceElement> disks, NativeResource resource, ImportContext context)
    {
        foreach (var lun in group.TakeChildren("luns").ToList())
        {
            var index = lun.Take("index") ?? "0";
            if (!disks.TryGetValue(lun.Take("storage_object") ?? string.Empty, out var disk)
                || disk.Find("dev") is not { } device)
            {
                context.Say(LeftOut, lun, $"LUN {index}: the file has no disk for it");
                continue;
            }

            resource.Set($"lun.{index}.device", device.Value);
            Copy(disk, "wwn", $"lun.{index}.serial");
            if (disk.Find("readonly")?.Value == "true")
            {
                resource.Set($"lun.{index}.read-only", "true");
            }

            context.Say(Mapped, lun, $"{resource.Title} parameter lun.{index}.device");
        }

        var portals = group.TakeChildren("portals").Select(PortalOf)
            .Where(p => p != "0.0.0.0:3260" && p != "[::0]:3260")
            .ToList();
        if (portals.Count > 0)
        {
            resource.Set("portals", string.Join(',', portals));
        }

        var initiators = group.TakeChildren("node_acls").ToList();
        if (initiators.Count > 0)
        {
            resource.Set("initiators", string.Join(',', initiators.Select(i => i.Take("node_wwn"))));
        }

        // What an initiator proves is said of each of them; the driver has one word for all.
        var withUser = initiators.Prepend(group).FirstOrDefault(i => i.Find("chap_userid") is { Value.Length: > 0 });
        if (withUser is not null)
        {
            Copy(withUser, "chap_userid", "user");
            Copy(withUser, "chap_password", "password");
            Copy(withUser, "chap_mutual_userid", "mutual-user");
            Copy(withUser, "chap_mutual_password", "mutual-password");
        }

        void Copy(SourceElement from, string key, string parameter)
        {
            if (from.Find(key) is { Value.Length: > 0 } attribute)
            {
                resource.Set(parameter, attribute.Value, attribute);
            }
        }
    }

    private static string PortalOf(SourceElement portal)
    {
        var address = portal.Take("ip_address") ?? string.Empty;
        var whole = address.Contains(':') && !address.StartsWith('[') ? $"[{address}]" : address;
        return $"{whole}:{portal.Take("port")}";
    }
}
