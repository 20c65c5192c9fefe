using Microkernel.Import.Cib;
using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary><c>constraint location</c> and <c>constraint rule add</c></summary>
internal static class PcsLocations
{
    private const string Infinity = "INFINITY";

    private static readonly string[] RuleOptions = ["id", "role", "score", "score-attribute", "constraint-id",
        "resource-discovery"];

    /// <summary><c>RESOURCE prefers|avoids NODE[=SCORE] ...</c>, or <c>RESOURCE rule [OPTIONS] EXPRESSION</c></summary>
    public static void Create(PcsCall call, PcsCib cib)
    {
        var resource = ResourceOf(call.Next("a resource"));
        var how = call.TryTakeOneOf("prefers", "avoids", "rule") ?? throw call.Wrong("prefers, avoids or rule");
        if (how == "rule")
        {
            var (rule, options) = ReadRule(call);
            var id = options.Find(pair => pair.Name == "constraint-id") is { } named
                ? cib.Unused(named.Place with { Text = named.Value }) : cib.NewId($"location-{resource.Value}");
            var location = cib.New("rsc_location", call.Place, $"location {id}", ("id", id), resource);
            PcsCib.Add(location, options.Where(pair => pair.Name == "resource-discovery"));
            location.Add(rule);
            cib.AddConstraint(location, call);
            Attach(rule, options, location, cib);
            return;
        }

        var nodes = new[] { call.Next("a node") }.Concat(call.Rest())
            .Select(word => word.Text.Split('=', 2) is [var node, var score]
            ? (Node: node, Score: Score(word with { Text = score })) : (Node: word.Text, Score: Infinity)).ToList();
        foreach (var (node, given) in nodes)
        {
            var score = how == "prefers" ? given : given is ['-', .. var positive] ? positive
                : $"-{given.TrimStart('+')}";
            Add($"location-{resource.Value}-{node}-{score}", resource, node, score, [], call, cib);
        }
    }

    /// <summary><c>add ID RESOURCE NODE SCORE [resource-discovery=HOW]</c></summary>
    public static void Add(PcsCall call, PcsCib cib)
    {
        var (id, resource, node) = (call.Name("a name"), ResourceOf(call.Next("a resource")), call.Name("a node"));
        var score = call.IsAtName ? Score(call.Name("a score")) : null;
        var options = call.LastPairs();
        score ??= options.Find(pair => pair.Name == "score")?.Value ?? Infinity;
        if (cib.Find(id.Text, "rsc_location") is { } old)
        {
            cib.Remove(old);
        }

        Add(cib.Unused(id), resource, node.Text, score, options.FindAll(pair => pair.Name != "score"), call, cib);
    }

    /// <summary><c>rule add CONSTRAINT [OPTIONS] EXPRESSION</c></summary>
    public static void AddRule(PcsCall call, PcsCib cib)
    {
        var location = cib.Get(call.Name("a constraint"), "location", "rsc_location");
        var (rule, options) = ReadRule(call);
        location.RemoveAttribute("node");
        location.RemoveAttribute("score");
        Attach(rule, options, location, cib);
    }

    /// <summary>Reads the rest of a command as an expression; since pcs 0.12 it is one argument.</summary>
    public static SourceElement ReadExpression(PcsCall call)
    {
        var words = call.Rest();
        return PcsRule.Read(
            words is [var one] ? PcsRule.Cut(one.Text) : words.Select(word => word.Text), words.Count > 0
                ? words[0] : call.Place);
    }

    /// <summary>Returns a word that is a score.</summary>
    /// <exception cref="DamagedSourceException">It is none.</exception>
    public static string Score(ShellWord word) =>
        CibValues.Score(word.Text) is null
            ? throw word.Wrong($"\"{word.Text}\": expected a score, a whole number or INFINITY") : word.Text;

    private static (SourceElement Rule, List<PcsPair> Options) ReadRule(PcsCall call)
    {
        var options = new List<PcsPair>();
        while (call.Peek?.Split('=', 2) is [var name, var value] && RuleOptions.Contains(name))
        {
            options.Add(new PcsPair(name, value, call.Next("an option")));
        }

        var rule = ReadExpression(call);
        var hasWorth = options.Exists(pair => pair.Name is "score" or "score-attribute");
        PcsCib.Add(rule, options.Where(pair => pair.Name is "role" or "score" or "score-attribute")
            .Concat(hasWorth ? [] : [new PcsPair("score", Infinity, call.Place)]));
        return (rule, options);
    }

    private static void Attach(SourceElement rule, List<PcsPair> options, SourceElement location, PcsCib cib)
    {
        var id = options.Find(pair => pair.Name == "id")?.Value ?? cib.NewId($"{PcsCib.IdOf(location)}-rule");
        PcsCib.Add(rule, [new PcsPair("id", id, new ShellWord(id, rule.Line, rule.Column))]);
        rule.File = cib.File;
        cib.Put(rule, location);
    }

    // It takes the place of one for the same resource and node.
    private static void Add(
        string id, (string Name, string? Value) resource, string node, string score, List<PcsPair> options,
        PcsCall call,
            PcsCib cib)
    {
        cib.Constraints.Children.Where(old => old.Find("node")?.Value == node
            && old.Find(resource.Name)?.Value == resource.Value)
            .ToList().ForEach(cib.Remove);
        id = cib.NewId(id);
        var location = cib.New("rsc_location", call.Place, $"location {id}", ("id", id), resource, ("node", node),
            ("score", score));
        PcsCib.Add(location, options);
        cib.AddConstraint(location, call);
    }

    private static (string Name, string? Value) ResourceOf(ShellWord word) => word.Text.Split('%', 2) switch
    {
        ["regexp", var pattern] => ("rsc-pattern", pattern),
        ["resource" or "", var id] => ("rsc", id),
        [var id] => ("rsc", id),
        _ => throw word.Wrong("Expected a resource, resource%NAME or regexp%PATTERN"),
    };
}
