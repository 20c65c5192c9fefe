using System.Globalization;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;
using static Microkernel.Import.ImportSeverity;

namespace Microkernel.Import.Cib;

/// <summary>Nodes: standby, maintenance, attributes and what they have for resources to use.</summary>
internal static class CibNodes
{
    public static void Import(CibScope cib)
    {
        foreach (var element in cib.In("nodes").Where(e => e.Name == "node" && !CibRemoteNodes.Takes(e, cib)))
        {
            var id = element.Take("id");
            var name = element.Take("uname") ?? id;
            if (string.IsNullOrEmpty(name))
            {
                element.TakeWhole();
                cib.Context.Say(LeftOut, element, "the node has no name");
                continue;
            }

            var draft = cib.Context.Nodes.Declare(name, element);
            cib.ListsNodes |= element.Style == SourceStyle.Xml;
            if (cib.IsReplayed)
            {
                foreach (var attribute in element.Attributes)
                {
                    draft.Object.Metadata.Annotations[attribute.Key] = attribute.Value;
                }
            }

            cib.Context.Say(Mapped, element, $"{draft.Object.Title()}");
            // Numbers of corosync; Heartbeat's are UUIDs.
            if (int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
            {
                cib.Context.Nodes.Number(draft, number);
            }

            if (element.Find("type") is { } type)
            {
                cib.Context.Say(Mapped, type, "a member");
            }

            foreach (var pair in NvPairs.Read(element, "instance_attributes", cib.Context))
            {
                ImportAttribute(pair, draft, cib.Context);
            }

            foreach (var pair in NvPairs.Read(element, "utilization", cib.Context))
            {
                CibPrimitive.ImportUtilization(pair, draft.Object.Node.Utilization, draft, cib);
            }
        }
    }

    /// <summary>Takes an attribute of a node.</summary>
    public static void ImportAttribute(NvPair pair, ObjectDraft draft, ImportContext context)
    {
        var node = draft.Object.Node;
        switch (pair.Name, CibValues.Flag(pair.Value))
        {
            case ("standby", { } standby):
                node.Standby = standby;
                context.Say(Mapped, pair.Element, $"{draft.Object.Title()} standby {(standby ? "true" : "false")}");
                break;
            case ("maintenance", { } maintenance):
                node.Maintenance = maintenance;
                context.Say(Mapped, pair.Element, $"{draft.Object.Title()} maintenance");
                break;
            default:
                node.Attributes[pair.Name] = pair.Value;
                context.Say(Mapped, pair.Element, $"{draft.Object.Title()} attribute {pair.Name}");
                break;
        }
    }
}
