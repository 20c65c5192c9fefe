using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>Commands for properties, defaults, nodes, tags and alerts.</summary>
internal static class PcsSettings
{
    private const string Meta = "meta_attributes";

    /// <summary>
    /// <c>property set NAME=VALUE ...</c> and <c>unset NAME ...</c>; with <c>--node</c> they were attributes of that
    /// node.
    /// </summary>
    public static void Properties(PcsCall call, PcsCib cib, bool sets)
    {
        var pairs = sets
            ? call.LastPairs()
            : call.Names().ConvertAll(name => new PcsPair(name.Text, string.Empty, name));
        if (call.Options.TryGetValue("--node", out var node))
        {
            cib.Set(Node(node, cib), "instance_attributes", pairs);
        }
        else
        {
            cib.Set(cib.Child(cib.Configuration, "crm_config"), "cluster_property_set", pairs);
        }
    }

    /// <summary>
    /// <c>resource defaults</c> and <c>resource op defaults</c>: <c>[update] NAME=VALUE ...</c>, or <c>set ...</c>
    /// </summary>
    public static void Defaults(PcsCall call, PcsCib cib, string name)
    {
        var section = cib.Child(cib.Configuration, name);
        if (call.TryTake("set create"))
        {
            var options = call.Pairs();
            var pairs = call.TryTake("meta") ? call.Pairs() : [];
            var rule = call.TryTake("rule") ? PcsLocations.ReadExpression(call) : null;
            call.End();
            var id = options.Find(pair => pair.Name == "id") is { } given
                ? cib.Unused(given.Place with { Text = given.Value }) : cib.NewId($"{name}-{Meta}");
            var set = cib.New(Meta, call.Place, $"defaults {id}", ("id", id));
            PcsCib.Add(set, options.Where(pair => pair.Name != "id"));
            cib.Put(set, section);
            cib.Set(set, pairs);
            if (rule is not null)
            {
                set.Add(rule);
            }
        }
        else if (call.TryTake("set update"))
        {
            var set = cib.Get(call.Name("a set"), "set of defaults", Meta);
            call.TryTake("meta");
            cib.Set(set, call.LastPairs());
        }
        else if (call.TryTake("set delete") || call.TryTake("set remove"))
        {
            call.Names().ConvertAll(id => cib.Get(id, "set of defaults", Meta)).ForEach(cib.Remove);
        }
        else if (call.TryTake("update") || call.IsAtPair)
        {
            var pairs = call.LastPairs();
            if (section.Children.Count == 0)
            {
                cib.Put(cib.New(Meta, call.Place, "defaults", ("id", cib.NewId($"{name}-{Meta}"))), section);
            }

            cib.Set(section.Children is [var only] ? only
                : throw call.Place.Wrong("There are several sets of defaults, so pcs refuses the command"), pairs);
        }
    }

    /// <summary><c>node attribute</c> and <c>node utilization</c>: <c>NODE NAME=VALUE ...</c></summary>
    public static void SetOfNode(PcsCall call, PcsCib cib, string set)
    {
        if (call.Left.Skip(1).Any())
        {
            var (name, pairs) = (call.Name("a node"), call.LastPairs());
            cib.Set(Node(name, cib), set, pairs);
        }
    }

    /// <summary><c>node standby</c>, <c>maintenance</c> and their opposites: <c>NODE ...</c> or <c>--all</c></summary>
    public static void Switch(PcsCall call, PcsCib cib, string attribute, bool isOn)
    {
        var named = call.Names().ConvertAll(name => Node(name, cib));
        var nodes = call.Has("--all") ? [.. cib.Child(cib.Configuration, "nodes").Children]
            : named.Count > 0 ? named
            : throw call.Place.Wrong("It is about the node that runs the script; name that node");
        nodes.ForEach(node => cib.Set(node, "instance_attributes",
            [new PcsPair(attribute, isOn ? "on" : string.Empty, call.Place)]));
    }

    /// <summary>Returns the element of a node, which is made if there is none.</summary>
    public static SourceElement Node(ShellWord name, PcsCib cib)
    {
        var nodes = cib.Child(cib.Configuration, "nodes");
        if (nodes.Children.FirstOrDefault(node => node.Find("uname")?.Value == name.Text) is not { } found)
        {
            nodes.Add(found = cib.New("node", name, $"node {name.Text}", ("uname", name.Text)));
        }

        return found;
    }

    /// <summary><c>tag create TAG RESOURCE ...</c></summary>
    public static void CreateTag(PcsCall call, PcsCib cib)
    {
        var id = cib.Unused(call.Name("a name"));
        var tag = cib.New("tag", call.Place, $"tag {id}", ("id", id));
        call.Names().ForEach(name => tag.Add(cib.New("obj_ref", name, name.Text, ("id", name.Text))));
        cib.Put(tag, cib.Child(cib.Configuration, "tags"));
    }

    /// <summary>
    /// <c>alert create</c> and <c>alert recipient add ALERT</c>: <c>NAME=VALUE ... [options ...] [meta ...]</c>
    /// </summary>
    public static void CreateAlert(PcsCall call, PcsCib cib, string kind)
    {
        var alert = kind == "recipient" ? cib.Get(call.Name("an alert"), "alert", "alert") : null;
        var pairs = call.Pairs();
        var id = pairs.Find(pair => pair.Name == "id")?.Value
            ?? cib.NewId(alert is null ? kind : $"{PcsCib.IdOf(alert)}-{kind}");
        var element = cib.New(kind, call.Place, $"{kind} {id}", ("id", id));
        PcsCib.Add(element, pairs.Where(pair => pair.Name != "id"));
        while (call.TryTakeOneOf("options", "meta") is { } set)
        {
            cib.Set(element, set == "meta" ? Meta : "instance_attributes", call.Pairs());
        }

        call.End();
        cib.Put(element, alert ?? cib.Child(cib.Configuration, "alerts"));
        element.IsHandled = element.Parent!.IsHandled = false;
    }
}
