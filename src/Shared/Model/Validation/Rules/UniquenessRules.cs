using static Microkernel.V1.Object;

namespace Microkernel.Model.Validation.Rules;

/// <summary>Refuses duplicates of what must be unique.</summary>
internal static class UniquenessRules
{
    public static void Check(ObjectSet set, ProblemCollector problems)
    {
        CheckOnce(set.All, o => o.Title(), "metadata.name", (o, _) => $"{o.Title()} is declared twice", problems);
        CheckOnce(
            set.All.Where(o => o.SpecCase is SpecOneofCase.Resource or SpecOneofCase.Group).DistinctBy(o => o.Title()),
            o => o.Name(),
            "metadata.name",
            (_, first) => $"Resources and Groups share their names; {first.Title()} has this one",
            problems);
        CheckOnce(
            set.Of(SpecOneofCase.Node).Where(o => o.Node.Id != 0).DistinctBy(o => o.Name()),
            o => $"{o.Node.Id}",
            "spec.id",
            (_, first) => $"Two nodes have this number, the other is {first.Title()}",
            problems);
        CheckOnce(
            set.Of(SpecOneofCase.FencingLevel).DistinctBy(o => o.Name()),
            o => $"{o.FencingLevel.Level} of node {o.FencingLevel.Node}",
            "spec.level",
            (_, first) => $"The node has this level already, by {first.Title()}",
            problems);
        CheckInstanceNames(set, problems);
        CheckAddresses(set, problems);
        CheckHostAddresses(set, problems);
        if (set.Of(SpecOneofCase.Ring).Skip(Limits.Rings).FirstOrDefault() is { } ninth)
        {
            problems.Add(ninth, "metadata.name", ninth
                .Name(), $"There are more than {Limits.Rings} rings", $"1 to {Limits.Rings}");
        }
    }

    private static void CheckOnce(
        IEnumerable<V1.Object> objects,
        Func<V1.Object, string> keyOf,
        string path,
        Func<V1.Object, V1.Object, string> message,
        ProblemCollector problems)
    {
        var firsts = new Dictionary<string, V1.Object>(StringComparer.Ordinal);
        foreach (var o in objects)
        {
            var key = keyOf(o);
            if (!firsts.TryAdd(key, o))
            {
                problems.Add(o, path, key, message(o, firsts[key]));
            }
        }
    }

    // A name means one resource, whether an agent or an operator uses it.
    private static void CheckInstanceNames(ObjectSet set, ProblemCollector problems)
    {
        var renamed = set.Of(SpecOneofCase.Resource).Where(o => o.InstanceName() != o.Name())
            .DistinctBy(o => o.Name()).ToList();
        CheckOnce(renamed, o => o.InstanceName(), "spec.instanceName", (_, first) =>
            $"{first.Title()} has this one", problems);
        foreach (var o in renamed)
        {
            if (set.Find(SpecOneofCase.Resource, o.InstanceName()) is { } namesake)
            {
                problems.Add(
                    namesake, "metadata.name", namesake.Name(), $"{o.Title()} has this as its instanceName",
                    $"another name; if {o.Name()} is meant, 'mkctl rename {o.Name()} {namesake.Name()}' gives it this one back");
            }
        }
    }

    // A host that boots is known by its address.
    private static void CheckHostAddresses(ObjectSet set, ProblemCollector problems)
    {
        var firsts = new Dictionary<System.Net.IPAddress, V1.Object>();
        foreach (var node in set.Of(SpecOneofCase.Node).DistinctBy(o => o.Name()))
        {
            foreach (var (i, text) in node.Node.Addresses.Index())
            {
                if (Addresses.TryParse(text, out var address) && !firsts.TryAdd(address, node))
                {
                    problems.Add(node, $"spec.addresses[{i}]", text, $"{firsts[address].Title()} has this address");
                }
            }
        }
    }

    // Two rings over one address are one ring: the second would hear nothing that the first does not.
    private static void CheckAddresses(ObjectSet set, ProblemCollector problems)
    {
        var firsts = new Dictionary<string, V1.Object>(StringComparer.Ordinal);
        foreach (var ring in set.Of(SpecOneofCase.Ring))
        {
            for (var i = 0; i < ring.Ring.Addresses.Count; i++)
            {
                var address = ring.Ring.Addresses[i].Address;
                if (!firsts.TryAdd(address, ring) && firsts[address] != ring)
                {
                    problems.Add(
                        ring, $"spec.addresses[{i}].address", address, $"{firsts[address].Title()} has this address");
                }
            }
        }
    }
}
