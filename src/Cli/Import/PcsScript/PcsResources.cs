using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>Commands that create resources and fence devices, and change their values.</summary>
internal static class PcsResources
{
    private static readonly string[] Keywords =
        ["op", "meta", "clone", "promotable", "master", "group", "bundle", "before",
            "after"];

    private static readonly string[] OfClones =
    [
        "clone-max", "clone-node-max", "clone-min", "notify", "globally-unique", "ordered", "interleave", "master-max",
            "master-node-max",
        "promoted-max", "promoted-node-max",
    ];

    /// <summary><c>resource create</c> and <c>stonith create</c></summary>
    public static void Create(PcsCall call, PcsCib cib, bool isDevice)
    {
        var id = call.Name("a name");
        var (kind, provider, type) = AgentOf(call.Name("an agent"), isDevice);
        var primitive = cib.New(
            "primitive", call.Place, $"{(isDevice ? "stonith" : "resource")} {id.Text}",
            ("id", cib.Unused(id)), ("class", kind), ("provider", provider), ("type", type));
        var parts = ReadParts(call);
        // All that can fail comes before anything changes.
        var (owner, index) = parts.Bundle is { } bundle ? (cib.Get(bundle, "bundle", "bundle"), null)
            : call.Options.TryGetValue("--group", out var group) ? PcsNesting.PlaceInGroup(group, call, cib)
            : (cib.Resources, (int?)null);
        if (parts.CloneId is { } named)
        {
            cib.Unused(named);
        }

        primitive.Add(call.Comments);
        cib.Put(primitive, owner, index);
        cib.Set(primitive, "instance_attributes", parts.Parameters);
        cib.Set(primitive, "meta_attributes", parts.Meta);
        PcsOperations.Create(primitive, parts.Operations, cib);
        var top = parts.CloneKeyword is { } clone
            ? PcsNesting.Wrap(primitive, clone, parts.CloneId, parts.CloneMeta, cib)
            : primitive;
        if (call.Options.TryGetValue("--disabled", out var disabled))
        {
            cib.Set(top, "meta_attributes", [new PcsPair("target-role", "Stopped", disabled)]);
        }

        if (!isDevice && !call.Has("--no-default-ops"))
        {
            cib.WithAgentsOperations.Add(primitive);
        }

        if (parts.CloneKeyword is not null && parts.Meta.Exists(pair => OfClones.Contains(pair.Name)))
        {
            primitive.Oddity =
                "pcs before 0.12 gives what follows meta to the resource, where options of a clone have no effect;"
                    + " if they were the clone's, write them behind clone or promotable without the word meta";
        }
    }

    /// <summary><c>resource update</c> and <c>stonith update</c></summary>
    public static void Update(PcsCall call, PcsCib cib)
    {
        var resource = cib.Resource(call.Name("a resource"));
        var parts = ReadParts(call);
        if (parts.CloneKeyword is not null || parts.Bundle is not null)
        {
            throw call.Place.Wrong("Expected NAME=VALUE, op or meta");
        }

        if (resource.Name != "primitive")
        {
            cib.Set(resource, "meta_attributes", [.. parts.Parameters, .. parts.Meta]);
            return;
        }

        cib.Set(resource, "instance_attributes", parts.Parameters);
        cib.Set(resource, "meta_attributes", parts.Meta);
        parts.Operations.ForEach(operation => PcsOperations.Update(resource, operation, cib));
    }

    /// <summary><c>resource meta</c> and <c>resource utilization</c></summary>
    public static void Set(PcsCall call, PcsCib cib, string set)
    {
        if (call.Peek is not null)
        {
            cib.Set(cib.Resource(call.Name("a resource")), set, call.LastPairs());
        }
    }

    /// <summary>
    /// <c>resource enable</c> and <c>disable</c>. What is enabled is so together with its clone, or with what it
    /// clones.
    /// </summary>
    public static void Enable(PcsCall call, PcsCib cib, bool isEnabled)
    {
        foreach (var resource in Named(call, cib))
        {
            IEnumerable<SourceElement> all = !isEnabled ? [resource]
                : PcsNesting.IsClone(resource) ? [resource, .. PcsNesting.Members(resource)]
                : PcsNesting.IsClone(resource.Parent!) ? [resource, resource.Parent!] : [resource];
            SetMeta(all, "target-role", isEnabled ? string.Empty : "Stopped", call, cib);
        }
    }

    /// <summary>
    /// <c>resource manage</c> and <c>unmanage</c>. The latter marks primitives alone; the former clears all around
    /// them.
    /// </summary>
    public static void Manage(PcsCall call, PcsCib cib, bool isManaged)
    {
        foreach (var resource in Named(call, cib))
        {
            var inside = PcsNesting.WithAllIn(resource).ToList();
            var primitives = inside.FindAll(element => element.Name == "primitive");
            var around = new[] { resource.Parent, resource.Parent!.Parent }.OfType<SourceElement>().Where(cib.Has);
            SetMeta(isManaged ? inside.Concat(around) : primitives, "is-managed", isManaged
                ? string.Empty
                : "false", call, cib);
            if (call.Has("--monitor"))
            {
                primitives.ForEach(primitive => PcsOperations.EnableMonitors(primitive, isManaged, call.Place, cib));
            }
        }
    }

    /// <summary><c>resource bundle create</c>: its name is kept for what refers to it.</summary>
    public static void CreateBundle(PcsCall call, PcsCib cib)
    {
        var id = cib.Unused(call.Name("a name"));
        cib.Put(cib.New("bundle", call.Place, $"bundle {id}", ("id", id)), cib.Resources);
    }

    private static void SetMeta(
        IEnumerable<SourceElement> resources, string name, string value, PcsCall call, PcsCib cib) =>
        resources.ToList()
            .ForEach(resource => cib.Set(resource, "meta_attributes", [new PcsPair(name, value, call.Place)]));

    // Resources, and those of tags.
    private static List<SourceElement> Named(PcsCall call, PcsCib cib)
    {
        var names = call.Names();
        call.End();
        return
        [
            .. names.SelectMany(name => cib.Find(name.Text, "tag")?.Children.Select(member =>
                name with { Text = PcsCib.IdOf(member)! }) ?? [name])
                .Select(cib.Resource),
        ];
    }

    // pcs looks a name without a class up among the installed agents; nearly all such are Heartbeat's.
    private static (string Class, string? Provider, string Type) AgentOf(ShellWord agent, bool isDevice) =>
        agent.Text.Replace("::", ":", StringComparison.Ordinal).Split(':', 2) switch
        {
            [var type] when isDevice => ("stonith", null, type),
            [var type] => ("ocf", type is "ping" or "controld" or "remote" or "HealthCPU" or "HealthSMART"
                or "attribute" or "ifspeed" ? "pacemaker" : "heartbeat", type),
            ["ocf", var rest] => rest.Split(':') is [var provider, var type]
                ? ("ocf", provider, type)
                : throw agent.Wrong("Expected ocf:PROVIDER:TYPE"),
            var parts => (parts[0], null, parts[1]),
        };

    private static Parts ReadParts(PcsCall call)
    {
        // Manuals have the word "params" of the crm shell here now and then, and old versions of pcs let it pass.
        call.TryTake("params");
        var parts = new Parts(call.Pairs());
        while (call.Peek is not null)
        {
            var keyword = Keywords.Contains(call.Peek) ? call.Next("a keyword")
                : throw call.Wrong("NAME=VALUE, op, meta, clone or promotable");
            switch (keyword.Text)
            {
                case "op":
                    parts.Operations.AddRange(PcsOperations.Read(call, Keywords));
                    break;
                case "meta":
                    (parts.CloneKeyword is not null && call.Has("--future") ? parts.CloneMeta : parts.Meta)
                        .AddRange(call.Pairs());
                    break;
                case "group" or "before" or "after":
                    call.Options[$"--{keyword.Text}"] = call.Name("a name");
                    break;
                case "bundle":
                    parts.Bundle = call.Name("a bundle");
                    break;
                default:
                    parts.CloneKeyword = keyword;
                    parts.CloneId = call.IsAtName && !Keywords.Contains(call.Peek) ? call.Name("a name") : null;
                    parts.CloneMeta.AddRange(call.Pairs());
                    break;
            }
        }

        // The forms of pcs 0.9, whose manuals write the clone's options behind meta.
        if (parts.CloneKeyword?.Text == "master" || call.Has("--clone"))
        {
            parts.CloneMeta.AddRange(parts.Meta.Where(pair => OfClones.Contains(pair.Name)));
            parts.Meta.RemoveAll(pair => OfClones.Contains(pair.Name));
        }

        return parts.CloneKeyword is { } clone && (call.Has("--group") || parts.Bundle is not null)
            ? throw clone.Wrong("Expected only one of clone, promotable, bundle and --group") : parts;
    }

    /// <summary>What follows the name of a resource.</summary>
    private sealed record Parts(List<PcsPair> Parameters)
    {
        public List<PcsOperation> Operations { get; } = [];

        public List<PcsPair> Meta { get; } = [];

        public List<PcsPair> CloneMeta { get; } = [];

        public ShellWord? CloneKeyword { get; set; }

        public ShellWord? CloneId { get; set; }

        public ShellWord? Bundle { get; set; }
    }
}
