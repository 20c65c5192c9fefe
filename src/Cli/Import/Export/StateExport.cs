using System.Globalization;
using System.Xml.Linq;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import.Export;

/// <summary>
/// What a running cluster sees, as Pacemaker keeps it: a history of operations for each resource on each node.
/// </summary>
internal static class StateExport
{
    // Who ordered an operation, by a transition that never was.
    private const string Orderer = "00000000-0000-0000-0000-000000000000";

    // PCMK_OCF_* and PCMK_EXEC_* of Pacemaker's agents.h and results.h.
    private const int Ok = 0, Failure = 1, NotRunning = 7, NotYetKnown = 193;

    /// <summary>Writes the state.</summary>
    /// <param name="scope">The configuration.</param>
    /// <param name="resources">Its resources as they are written.</param>
    /// <param name="seen">What the cluster sees.</param>
    public static XElement ToXml(ExportScope scope, XElement resources, GetStatusResponse seen)
    {
        var status = new XElement("status");
        var nodes = seen.Nodes.ToDictionary(n => n.Name);
        var instances = seen.Resources.SelectMany(
            r => r.Instances.Select(i => (Id: ExportScope.IdOf(r.Name), Instance: i)))
            .ToLookup(i => (i.Id, i.Instance.Node), i => i.Instance);
        var devicesAt = NodesExport.Members(scope).Select(m => m.Node.Metadata.Name)
            .FirstOrDefault(n => nodes.GetValueOrDefault(n)?.IsOnline() == true);
        foreach (var (member, id) in NodesExport.Members(scope))
        {
            var name = member.Metadata.Name;
            // A node that was never heard has no state.
            if (nodes.GetValueOrDefault(name) is not { State: not NodeState.Unknown } node)
            {
                continue;
            }

            var isOff = node.State == NodeState.Offline;
            var histories = resources.Descendants("primitive")
                .SelectMany(p => HistoriesOf(p, name, name == devicesAt, instances));
            status.Add(NodesExport.State(
                id, name, isThere: node.IsPresent(), isExpected: !isOff,
                AttributesOf(member, node, seen), isOff ? null : histories, scope));
        }

        return status;
    }

    private static IEnumerable<(string Name, string? Value)> AttributesOf(
        V1.Object declared, NodeStatus node, GetStatusResponse seen)
    {
        var told = node.Attributes.Where(a => declared.Node.Attributes.GetValueOrDefault(a.Key) != a.Value)
            .OrderBy(a => a.Key, StringComparer.Ordinal).Select(a => (a.Key, (string?)a.Value));
        var scores = seen.Resources.SelectMany(r => r.Instances)
            .Where(i => i.Node == node.Name && i.HasPromotionScore)
            .Select(i => ($"master-{ExportScope.IdOf(i.Name)}", (string?)Nv.Score(i.PromotionScore)));
        var failures = seen.Resources.SelectMany(r => r.Failures.Where(f => f.Node == node.Name).SelectMany(
            f => new (string, string?)[]
            {
                ($"fail-count-{ExportScope.IdOf(r.Name)}#{f.Operation}_0", Text(f.Count)),
                ($"last-failure-{ExportScope.IdOf(r.Name)}#{f.Operation}_0", Text(f.Time?.Seconds ?? 0)),
            }));
        return [.. told.Where(a => !a.Key.StartsWith("promotion:", StringComparison.Ordinal)), .. scores, .. failures];
    }

    private static IEnumerable<XElement> HistoriesOf(
        XElement primitive, string node, bool hasDevices, ILookup<(string Id, string Node), InstanceStatus> instances)
    {
        var id = primitive.Attribute("id")!.Value;
        if (primitive.Attribute("class")!.Value == "stonith")
        {
            // Here a device is used from any node; there it has to run somewhere.
            yield return History(primitive, id, [(hasDevices ? "start" : "monitor", hasDevices ? Ok : NotRunning)]);
            yield break;
        }

        if (!instances.Contains((id, node)))
        {
            yield return History(primitive, id, [("monitor", NotRunning)]);
        }

        foreach (var instance in instances[(id, node)])
        {
            yield return History(primitive, ExportScope.IdOf(instance.Name), OperationsOf(instance));
        }
    }

    private static IEnumerable<(string Task, int Code)> OperationsOf(InstanceStatus instance)
    {
        if (instance.State != RunState.Starting)
        {
            yield return ("start", Ok);
        }

        if (instance.Promoted)
        {
            yield return ("promote", Ok);
        }

        (string, int)? last = instance.State switch
        {
            RunState.Starting => ("start", NotYetKnown),
            RunState.Stopping => ("stop", NotYetKnown),
            RunState.Promoting => ("promote", NotYetKnown),
            RunState.Demoting => ("demote", NotYetKnown),
            RunState.Failed => ("monitor", Failure),
            _ => null,
        };
        if (last is { } operation)
        {
            yield return operation;
        }
    }

    private static XElement History(XElement primitive, string id, IEnumerable<(string Task, int Code)> operations) =>
        new(
            "lrm_resource",
            new XAttribute("id", id),
            primitive.Attribute("class"),
            primitive.Attribute("provider"),
            primitive.Attribute("type"),
            operations.Select((o, i) => Operation(id, o.Task, o.Code, i + 1)));

    private static XElement Operation(string resource, string task, int code, int number)
    {
        // A look at what is not to run expects that it does not.
        var key = $"{number}:0:{(code == NotRunning ? NotRunning : Ok)}:{Orderer}";
        var status = code == NotYetKnown ? -1 : 0;
        return new XElement(
            "lrm_rsc_op",
            new XAttribute("id", $"{resource}_{task}_0"),
            new XAttribute("operation_key", $"{resource}_{task}_0"),
            new XAttribute("operation", task),
            new XAttribute("crm_feature_set", CibExport.FeatureSet),
            new XAttribute("transition-key", key),
            new XAttribute("transition-magic", $"{status}:{code};{key}"),
            new XAttribute("call-id", status < 0 ? -1 : number),
            new XAttribute("rc-code", code),
            new XAttribute("op-status", status),
            new XAttribute("interval", 0));
    }

    private static string Text(IFormattable value) => value.ToString(null, CultureInfo.InvariantCulture);
}
