using System.Globalization;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>One primitive.</summary>
internal static class CibPrimitive
{
    private const int UtilizationMax = int.MaxValue;

    /// <summary>Makes the resource, or the fence device; null for the latter, and when there is nothing to
    /// make.</summary>
    public static ObjectDraft? Import(SourceElement element, CibScope cib)
    {
        element.IsHandled = true;
        if (element.Take("id") is not { Length: > 0 } id)
        {
            element.TakeWhole();
            cib.Context.Say(LeftOut, element, "it has no id");
            return null;
        }

        var template = TemplateOf(element, cib);
        if (template is not null)
        {
            cib.Tag(element.Take("template")!, id);
        }

        var agent = new CibSubject(Said("class"), Said("provider"), Said("type") ?? string.Empty);
        if (agent.Class == "stonith" && !cib.IsReplayed)
        {
            CibStonith.Import(element, id, agent.Type!, template, cib);
            return null;
        }

        var parameters = Pairs(element, template, "instance_attributes", cib);
        if (!cib.IsReplayed && CibRemoteNodes.Takes(element, id, agent, cib))
        {
            return null;
        }

        var (name, spec) = (cib.Claim("Resource", id), new ResourceSpec());
        var draft = cib.Context.Add(new V1.Object { Resource = spec }, name, element);
        cib.Refer(id, name);
        if (name != id)
        {
            cib.Context.Say(
                ChangedMeaning, element, element.Title,
                $"the name {id} is taken or invalid here, so it is now {name}",
                draft);
        }

        if (cib.IsReplayed)
        {
            spec.Agent = string.Join(
                ':', new[] { agent.Class, agent.Provider, agent.Type }.Where(p => !string.IsNullOrEmpty(p)));
            parameters.ForEach(p => spec.Parameters[p.Name] = p.Value);
        }
        else if (CibDrbd.Takes(agent.Class, agent.Type))
        {
            CibDrbd.Import(element, id, parameters, draft, cib);
        }
        else
        {
            CibAgents.Set(agent.Class, agent.Provider, agent.Type!, element, draft, parameters, cib);
            ImportParameters(parameters, draft, cib);
            CibDrbd.Note(draft, cib.Context);
        }

        CibOperations.Import([element, .. template is null ? [] : new[] { template }], agent, draft, cib);
        CibMeta.ApplyOwn(Pairs(element, template, "meta_attributes", cib), agent, draft, cib);
        foreach (var pair in Pairs(element, template, "utilization", cib))
        {
            ImportUtilization(pair, spec.Utilization, draft, cib);
        }

        if (element.Find("description") is { } description)
        {
            draft.Comment(description.Value);
            cib.Context.Say(Mapped, description, "a comment of the manifest");
        }

        cib.Context.Say(Mapped, element, $"{draft.Object.Title()}, {spec.Agent}");
        return draft;

        string? Said(string attribute) => element.Take(attribute) ?? template?.Find(attribute)?.Value;
    }

    /// <summary>Takes what a resource needs, or a node has.</summary>
    public static void ImportUtilization(
        NvPair pair, IDictionary<string, int> utilization, ObjectDraft draft, CibScope cib)
    {
        if (int.TryParse(pair.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var amount))
        {
            utilization[pair.Name] = amount;
            cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} utilization {pair.Name}");
        }
        else
        {
            CibValues.Wrong(pair, $"a whole number from 0 to {UtilizationMax}", cib.Context);
        }
    }

    /// <summary>Reads a set of a primitive over that of its template.</summary>
    public static List<NvPair> Pairs(SourceElement element, SourceElement? template, string set, CibScope cib)
    {
        var own = NvPairs.Read(element, set, cib.Context).ToList();
        var has = own.Select(p => p.Name).ToHashSet(StringComparer.Ordinal);
        return template is null ? own
            : [.. own, .. NvPairs.Read(template, set, cib.Context).Where(p => !has.Contains(p.Name))];
    }

    private static SourceElement? TemplateOf(SourceElement element, CibScope cib)
    {
        if (element.Find("template") is not { } named)
        {
            return null;
        }

        if (cib.Templates.TryGetValue(named.Value, out var template))
        {
            cib.Context.Say(Mapped, named, $"written out from line {template.Line}");
            return template;
        }

        cib.Context.Say(LeftOut, named, "there is no such template");
        return null;
    }

    private static void ImportParameters(List<NvPair> parameters, ObjectDraft draft, CibScope cib)
    {
        V1.Object? secrets = null;
        var spec = draft.Object.Resource;
        foreach (var pair in parameters)
        {
            if (!CibSecrets.Is(pair.Name, pair.Value))
            {
                spec.Parameters[pair.Name] = pair.Value;
                cib.Context.Say(Mapped, pair.Element, $"{draft.Object.Title()} parameter {pair.Name}");
                continue;
            }

            secrets = CibSecrets.Keep(pair, pair.Name, spec.SecretParameters, secrets, draft, cib.Context);
        }
    }
}
