using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>Commands that put resources into groups and clones, take them out, and delete them.</summary>
internal static class PcsNesting
{
    private static readonly string[] References = ["rsc", "with-rsc", "first", "then"];

    public static bool IsClone(SourceElement element) => element.Name is "clone" or "master";

    public static List<SourceElement> Members(SourceElement owner) =>
        [.. owner.Children.Where(child => child.Name is "primitive" or "group")];

    public static IEnumerable<SourceElement> WithAllIn(SourceElement resource) =>
        Members(resource).SelectMany(WithAllIn).Prepend(resource);

    /// <summary>
    /// Returns a group, which is made if there is none, and the place in it that --before or --after names.
    /// </summary>
    public static (SourceElement Group, int? Index) PlaceInGroup(ShellWord name, PcsCall call, PcsCib cib)
    {
        var group = cib.Find(name.Text, "group");
        if (call.Options.TryGetValue("--before", out var neighbour)
            || call.Options.TryGetValue("--after", out neighbour))
        {
            var index = group?.Children.ToList().FindIndex(member => PcsCib.IdOf(member) == neighbour.Text) ?? -1;
            return index < 0 ? throw neighbour.Wrong($"{neighbour.Text} is not in the group {name.Text}")
                : (group!, call.Has("--before") ? index : index + 1);
        }

        if (group is null)
        {
            cib.Put(group = cib.New("group", name, $"group {name.Text}", ("id", cib.Unused(name))), cib.Resources);
        }

        return (group, null);
    }

    /// <summary><c>resource group add GROUP RESOURCE ...</c></summary>
    public static void AddToGroup(PcsCall call, PcsCib cib)
    {
        var name = call.Name("a group");
        List<ShellWord> ids = [call.Name("a resource"), .. call.Names()];
        var known = ids.FindAll(id => cib.Find(id.Text, "primitive") is not null);

        // Where a member was left out, the others still belong together.
        var members = (cib.LacksResources && known.Count > 0 ? known : ids)
            .ConvertAll(id => cib.Get(id, "resource", "primitive"));
        call.End();
        if (members.Find(member => member.Parent!.Name is not ("resources" or "group")) is { } wrapped)
        {
            throw call.Place.Wrong($"{PcsCib.IdOf(wrapped)} is in {wrapped.Parent!.Title}, so pcs refuses the command");
        }

        var (group, index) = PlaceInGroup(name, call, cib);
        group.Add(call.Comments);
        if (members.Count < ids.Count)
        {
            var lost = string.Join(", ", ids.Except(known).Select(id => id.Text));
            group.Oddity = $"it lacks {lost}, which was left out; the other members would start without it";
        }

        var follower = index is { } at
            ? group.Children.Skip(at).FirstOrDefault(child => !members.Contains(child))
            : null;
        foreach (var member in members)
        {
            var old = member.Parent!;
            old.Remove(member);
            cib.Put(member, group, follower is null ? null : group.Children.ToList().IndexOf(follower));
            DeleteIfEmpty(old, cib);
        }
    }

    /// <summary><c>resource ungroup GROUP [RESOURCE ...]</c></summary>
    public static void Ungroup(PcsCall call, PcsCib cib)
    {
        var group = cib.Get(call.Name("a group"), "group", "group");
        var named = call.Names().ConvertAll(name => Members(group).Find(member => PcsCib.IdOf(member) == name.Text)
            ?? throw name.Wrong($"{name.Text} is not in the group"));
        if (named.Count == 0 && IsClone(group.Parent!) && Members(group).Count > 1)
        {
            throw call.Place.Wrong("The group is cloned, so pcs refuses the command");
        }

        var owner = IsClone(group.Parent!) && Members(group).Count == 1 ? group.Parent! : cib.Resources;
        (named.Count > 0 ? named : Members(group)).ForEach(member => cib.Put(member, owner));
        DeleteIfEmpty(group, cib);
    }

    /// <summary>
    /// <c>resource clone</c> and <c>promotable</c>: <c>RESOURCE [CLONE] [NAME=VALUE ...]</c>; <c>master</c> has the
    /// clone first.
    /// </summary>
    public static void Clone(PcsCall call, PcsCib cib, string keyword)
    {
        var first = call.Name("a resource");
        var second = call.IsAtName && call.Peek != "meta" ? call.Name("a name") : (ShellWord?)null;
        var (name, id) = keyword == "master" && second is { } inner ? (inner, first) : (first, second);
        var pairs = call.Pairs();
        call.TryTake("meta");
        pairs.AddRange(call.LastPairs());
        var resource = cib.Get(name, "resource or group", "primitive", "group");
        if (resource.Parent is { Name: "group" } group && Members(group).Count > 1 && group.Parent == cib.Resources)
        {
            cib.Put(resource, cib.Resources);
        }

        if (resource.Parent != cib.Resources)
        {
            throw name.Wrong($"{name.Text} is in {resource.Parent!.Title}, so pcs refuses the command");
        }

        Wrap(resource, call.Place with { Text = keyword }, id, pairs, cib).Add(call.Comments);
    }

    /// <summary>Puts a resource or group into a new clone of the kind that a keyword names.</summary>
    public static SourceElement Wrap(
        SourceElement resource, ShellWord keyword, ShellWord? name, List<PcsPair> meta, PcsCib cib)
    {
        var kind = keyword.Text == "master" ? "master" : "clone";
        var id = name is { } given ? cib.Unused(given) : cib.NewId($"{PcsCib.IdOf(resource)}-{kind}");
        var clone = cib.New(kind, keyword, $"{keyword.Text} {id}", ("id", id));
        cib.Put(clone, cib.Resources);
        cib.Put(resource, clone);
        cib.Set(clone, "meta_attributes", keyword.Text == "promotable"
            ? [.. meta, new PcsPair("promotable", "true", keyword)] : meta);
        return clone;
    }

    /// <summary><c>resource unclone</c>: of the clone, or of what is in it.</summary>
    public static void Unclone(PcsCall call, PcsCib cib)
    {
        var name = call.Name("a resource");
        var resource = cib.Resource(name);
        var clone = new[] { resource, resource.Parent, resource.Parent!.Parent }.FirstOrDefault(around =>
            around is not null && IsClone(around))
            ?? throw name.Wrong($"{name.Text} is not cloned");
        // A member of a cloned group leaves it alone.
        var inner = resource.Parent.Name == "group" && Members(resource.Parent).Count > 1
            ? resource
            : Members(clone)[0];
        cib.Put(inner, cib.Resources);
        DeleteIfEmpty(clone, cib);
    }

    /// <summary><c>resource delete</c> and <c>stonith delete</c></summary>
    public static void Delete(PcsCall call, PcsCib cib) =>
        call.Names().ConvertAll(cib.Resource).ForEach(resource => Delete(resource, cib));

    /// <summary>
    /// Takes resources out of constraints' sets; a set that is empty then goes, and so does a constraint without sets.
    /// </summary>
    public static void RemoveFromSets(IEnumerable<SourceElement> constraints, ICollection<string> ids, PcsCib cib)
    {
        foreach (var set in constraints.SelectMany(constraint =>
            constraint.Children.Where(child => child.Name == "resource_set")).ToList())
        {
            set.Children.Where(member => ids.Contains(PcsCib.IdOf(member)!)).ToList().ForEach(set.Remove);
            if (set.Children.Count == 0)
            {
                cib.Remove(set.Parent!.Children.Count == 1 ? set.Parent : set);
            }
        }
    }

    /// <summary>Tells whether a constraint without sets names one of some resources.</summary>
    public static bool Names(SourceElement constraint, ICollection<string> ids) =>
        References.Any(reference => constraint.Find(reference) is { } named && ids.Contains(named.Value));

    private static void DeleteIfEmpty(SourceElement owner, PcsCib cib)
    {
        if (owner.Name is "group" or "clone" or "master" && cib.Has(owner) && Members(owner).Count == 0)
        {
            Delete(owner, cib);
        }
    }

    // What names it goes with it.
    private static void Delete(SourceElement resource, PcsCib cib)
    {
        var ids = WithAllIn(resource).Select(element => PcsCib.IdOf(element)!).ToHashSet(StringComparer.Ordinal);
        cib.Remove(resource);
        cib.Constraints.Children.Where(constraint => Names(constraint, ids)).ToList().ForEach(cib.Remove);
        RemoveFromSets(cib.Constraints.Children, ids, cib);
        foreach (var tag in cib.Child(cib.Configuration, "tags").Children)
        {
            tag.Children.Where(member => ids.Contains(PcsCib.IdOf(member)!)).ToList().ForEach(tag.Remove);
        }

        PcsFencingLevels.RemoveDevices(ids, cib);
        DeleteIfEmpty(resource.Parent!, cib);
    }
}
