using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Primitives, groups, clones and promotable clones.</summary>
internal static class CibResources
{
    private static readonly string[] Kinds = ["primitive", "group", "clone", "master", "master_slave", "bundle"];
    private static readonly HashSet<string> Nothing = [];

    public static void Import(CibScope cib)
    {
        var elements = cib.In("resources").ToList();
        foreach (var template in elements.Where(e => e.Name == "template" && e.Find("id") is not null))
        {
            template.TakeWhole();
            cib.Templates[template.Find("id")!.Value] = template;
            cib.Context.Say(Mapped, template, "copied into each resource that uses this template");
        }

        foreach (var element in elements.Where(e => Kinds.Contains(e.Name)))
        {
            Import(element, cib);
        }
    }

    private static void Import(SourceElement element, CibScope cib)
    {
        if (element.Find("id") is not { Value.Length: > 0 } id)
        {
            element.TakeWhole();
            cib.Context.Say(LeftOut, element, "it has no id");
            return;
        }

        cib.Tops.Add(id.Value);
        switch (element.Name)
        {
            case "primitive":
                CibPrimitive.Import(element, cib);
                break;
            case "group":
                ImportGroup(element, cib, isCloned: false);
                break;
            case "bundle":
                cib.Context.Saved?.Bundles.Add(id.Value);
                element.TakeWhole();
                cib.Context.Say(NoCounterpart, element, UnsupportedCibSettings.OfElement("bundle")!);
                break;
            default:
                ImportClone(element, cib);
                break;
        }
    }

    private static (ObjectDraft? Draft, IReadOnlySet<string> Said) ImportGroup(
        SourceElement element, CibScope cib, bool isCloned)
    {
        element.IsHandled = true;
        var id = element.Take("id")!;
        var name = cib.Claim("Group", id);
        var drafts = new List<(ObjectDraft Draft, string Id)>();
        var disks = new List<(ObjectDraft Disk, int Place)>();
        foreach (var member in element.Children.Where(c => c.Name == "primitive").ToList())
        {
            if (CibPrimitive.Import(member, cib) is not { } draft)
            {
                continue;
            }

            if (cib.Find(member.Find("id")?.Value, member) is { IsPromoted: true })
            {
                disks.Add((draft, drafts.Count));
            }
            else
            {
                drafts.Add((draft, member.Find("id")!.Value));
            }
        }

        if (drafts.Count == 0)
        {
            cib.Context.Say(NoCounterpart, element,
                "none of the group's members can be imported, and a Group needs members");
            disks.ForEach(d => cib.Refer(id, d.Disk.Object.Name(), isPromoted: true));
            return (disks.Count > 0 ? disks[0].Disk : null, Nothing);
        }

        var pairs = NvPairs.Read(element, "meta_attributes", cib.Context);
        var spec = new GroupSpec();
        spec.Members.AddRange(drafts.Select(d => d.Draft.Object.Name()));
        if (!isCloned && CibLooseGroup.Is(pairs))
        {
            CibLooseGroup.Import(element, id, pairs, [.. drafts], cib);
            ReportRest(element, cib);
            return (null, Nothing);
        }

        var group = cib.Context.Add(new V1.Object { Group = spec }, name, element);
        cib.Refer(id, name);
        cib.Context.Say(Mapped, element, $"Group/{name}");
        CibMeta.ApplyAround(pairs, group, null, Nothing, cib);
        ReportRest(element, cib);
        disks.ForEach(d => PromotedDisk.PutBefore(d.Disk, group, d.Place > 0, element, cib.Context));
        return (group, pairs.Select(CibMeta.NameOf).ToHashSet(StringComparer.Ordinal));
    }

    private static void ImportClone(SourceElement element, CibScope cib)
    {
        element.IsHandled = true;
        var id = element.Take("id")!;
        var inner = element.Children.FirstOrDefault(c => c.Name is "primitive" or "group");
        var (draft, said) = inner?.Name == "group" && inner.Find("id") is not null
            ? ImportGroup(inner, cib, isCloned: true)
            : (inner is null ? null : CibPrimitive.Import(inner, cib), Nothing);
        if (draft is null)
        {
            element.TakeWhole();
            cib.Context.Say(
                inner is null ? LeftOut : NoCounterpart, element,
                inner is null ? "there is nothing in it" : "what is in it has no counterpart as a resource");
            return;
        }

        var clone = new CloneSpec { Interleave = false };
        if (draft.Object.Group is { } group)
        {
            group.Clone_ = clone;
        }
        else
        {
            draft.Object.Resource.Clone_ = clone;
        }

        cib.Refer(id, draft.Object.Name());
        cib.Context.Saved?.Names.TryAdd(id, [draft.Object.Name()]);
        var pairs = NvPairs.Read(element, "meta_attributes", cib.Context)
            .Concat(NvPairs.Read(element, "instance_attributes", cib.Context)).ToList();
        if (element.Name != "clone" || pairs.Any(p => p.Name == "promotable" && CibValues.Flag(p.Value) == true))
        {
            clone.Promotable = new PromotableSpec();
        }

        CibMeta.ApplyAround(pairs, draft, clone, said, cib);
        SetDefaults(clone, draft, cib);
        cib.Context.Say(
            Mapped, element, $"{draft.Object.Title()} is a {(clone.Promotable is null ? "clone" : "promotable clone")};"
                + $" constraints that name {id} name it");
        draft.Comment($"{element.File.ShortName}:{element.Line}: it was known as {id}.");
        if (element.Find("description") is { } description)
        {
            cib.Context.Say(Mapped, description, "a comment of the manifest");
        }
    }

    // What Pacemaker does where nothing is said, and this cluster does not.
    private static void SetDefaults(CloneSpec clone, ObjectDraft draft, CibScope cib)
    {
        if (clone.HasInterleave && clone.Interleave)
        {
            clone.ClearInterleave();
        }
        else
        {
            draft.Comment("spec.clone.interleave", "Pacemaker's default");
        }

        // Only those of OCF agents can tell their instances apart, and only such have several on a node.
        clone.GloballyUnique &= (draft.Object.Group?.Members ?? [draft.Object.Name()]).All(
            m => cib.Resources[m].Draft.Object.Resource.Agent.Split(':')[0] is not ("lsb" or "systemd" or "service"
                or "upstart"));
        if (!clone.GloballyUnique && clone.NodeMax > 1)
        {
            clone.ClearNodeMax();
        }

        if (clone is { HasMax: true, GloballyUnique: true, HasNodeMax: false })
        {
            clone.NodeMax = 1;
        }

        if (cib.Cluster.Object.Cluster.HasStickiness)
        {
            return;
        }

        if (draft.Object.Group is { HasStickiness: false } group)
        {
            group.Stickiness = 1;
            draft.Comment("spec.stickiness", "Pacemaker's default for clones");
        }
        else if (draft.Object.Resource is { HasStickiness: false } resource)
        {
            resource.Stickiness = 1;
            draft.Comment("spec.stickiness", "Pacemaker's default for clones");
        }
    }

    private static void ReportRest(SourceElement element, CibScope cib)
    {
        if (element.Find("description") is { } description)
        {
            cib.Context.Say(Mapped, description, "a comment of the manifest");
        }

        foreach (var pair in NvPairs.Read(element, "instance_attributes", cib.Context))
        {
            cib.Context.Say(NoCounterpart, pair.Element, "only primitives have parameters; set it on each member");
        }
    }
}
