using System.Text.RegularExpressions;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>rsc_location: where resources like to run, by node or by rules.</summary>
internal static class CibLocations
{
    public static void Import(CibScope cib)
    {
        foreach (var element in cib.In("constraints").Where(e => e.Name == "rsc_location").ToList())
        {
            if (!IsTemporary(element, cib))
            {
                Import(element, cib);
            }
        }
    }

    // What the old manager left for a moment and would have taken away itself, or an operator. For ever it would keep a
    // resource where it was that day.
    private static bool IsTemporary(SourceElement element, CibScope cib)
    {
        var id = element.Find("id")?.Value ?? string.Empty;
        var why = id.StartsWith("drbd-fence-by-handler-", StringComparison.Ordinal)
            ? "DRBD's handler crm-fence-peer created it while the peer was outdated; DRBD itself refuses to promote "
            + "an outdated disk"
            : id.StartsWith("cli-ban-", StringComparison.Ordinal)
                || id.StartsWith("cli-prefer-", StringComparison.Ordinal)
                || id.StartsWith("cli-standby-", StringComparison.Ordinal)
                ? "crm_resource (--move, --ban) created it as a temporary constraint; to make it permanent, "
                + "declare a Location" : null;
        if (why is null || cib.IsReplayed)
        {
            return false;
        }

        element.TakeWhole();
        cib.Context.Say(NoCounterpart, element, $"temporary: {why}");
        return true;
    }

    private static void Import(SourceElement element, CibScope cib)
    {
        var id = element.Take("id") ?? "location";
        var resources = ResourcesOf(element, cib);
        var several = resources.Count > 1;
        foreach (var (resource, match, setRole) in resources)
        {
            var spec = new LocationSpec
            {
                Role = CibValues.RoleOf(element.Take("role") ?? setRole),
                Discovery = (element.Take("resource-discovery") ?? string.Empty) switch
                {
                    "never" => ResourceDiscovery.Never,
                    "exclusive" => ResourceDiscovery.Exclusive,
                    _ => ResourceDiscovery.Unspecified,
                },
            };
            if (!SetWorth(element, spec, match, cib))
            {
                return;
            }

            if (cib.Find(resource, element) is not { } found)
            {
                continue;
            }

            spec.Resource = found.Name;
            if (found.IsPromoted && spec.Role == Role.Unspecified && spec.Score > Scores.MinusInfinity)
            {
                spec.Role = Role.Promoted;
            }

            var name = cib.Claim("Location", several ? $"{id}-{found.Name}" : id);
            cib.Context.Add(new V1.Object { Location = spec }, name, element);
            cib.Context.Say(Mapped, element, $"Location/{name}");
        }
    }

    private static List<(string Id, Match? Match, string? Role)> ResourcesOf(SourceElement element, CibScope cib)
    {
        if (element.Take("rsc") is { } resource)
        {
            return [.. cib.Expand(resource).Select(id => (id, (Match?)null, (string?)null))];
        }

        if (element.Take("rsc-pattern") is { } pattern)
        {
            var isNot = pattern.StartsWith('!');
            var matching = cib.Tops.Select(id => (Id: id, Match: SafePattern.Match(isNot ? pattern[1..] : pattern, id)))
                .Where(m => m.Match is not null != isNot).Select(m => (m.Id, m.Match, (string?)null)).ToList();
            cib.Context.Say(
                ChangedMeaning, element, element.Title, matching.Count == 0 ? "no resource matches now"
                    : $"a Location for each resource that matches now: {string.Join(", ", matching.Select(m => m.Id))}");
            return matching;
        }

        // Each member gets the score, whatever the set says of their order.
        var sets = element.TakeChildren("resource_set").ToList();
        sets.ForEach(set => NvPairs.Ignore(set, "id", "sequential", "require-all"));
        return
        [
            .. sets.SelectMany(
                s => s.TakeChildren("resource_ref").ToList().SelectMany(r => cib.Expand(r.Take("id")))
                    .Select(id => (id, (Match?)null, s.Take("role")))),
        ];
    }

    private static bool SetWorth(SourceElement element, LocationSpec spec, Match? match, CibScope cib)
    {
        var rules = element.TakeChildren("rule").ToList();
        if (rules.Count > 0)
        {
            NvPairs.Ignore(element, "score");
            return rules.All(rule => CibRules.Add(rule, spec, match, cib));
        }

        var score = CibValues.Score(element.Take("score"));
        if (element.Take("node") is not { Length: > 0 } node || score is null)
        {
            element.TakeWhole();
            cib.Context.Say(LeftOut, element, "expected a node and a score, or rules");
            return false;
        }

        if (CibRemoteNodes.IsAbout(node, element, cib))
        {
            return false;
        }

        if (score == 0 && spec.Discovery == ResourceDiscovery.Unspecified)
        {
            // Where nodes must be named for a resource to run at all, 0 does name one.
            if (cib.Cluster.Object.Cluster is not { HasSymmetric: true, Symmetric: false })
            {
                element.TakeWhole();
                cib.Context.Say(NoCounterpart, element, "a score of 0 says nothing");
                return false;
            }

            spec.Discovery = ResourceDiscovery.Always;
        }

        spec.Node = cib.Context.Nodes.Mention(node, element).Object.Name();
        spec.Score = score.Value;
        return true;
    }
}
