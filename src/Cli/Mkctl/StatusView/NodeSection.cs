using Microkernel.Cli.Output;
using Microkernel.Model.Verdicts;
using Microkernel.V1;

namespace Microkernel.Cli.StatusView;

/// <summary>The nodes and their drivers. Where there are many, those that are as they should be share a line.</summary>
internal static class NodeSection
{
    /// <summary>With more nodes than this only those that differ are listed, and no more than this of them.</summary>
    private const int ListedMax = 8;

    private static readonly string[] Wide = ["ID", "VERSION", "FENCING WORKED"];

    /// <summary>Writes the section.</summary>
    public static void Write(StatusPage page, GetStatusResponse status, bool isWide)
    {
        if (status.Nodes.Count == 0)
        {
            return;
        }

        page.WriteTitle("Nodes");
        var table = new TextTable(["NAME", "STATE", "SINCE", "ROLE", "DRIVERS", .. isWide ? Wide : []]);
        var listed = isWide || status.Nodes.Count <= ListedMax
            ? [.. status.Nodes]
            : status.Nodes.Where(node => !IsQuiet(node, status))
                .OrderByDescending(node => State(node, status).Tone == Tone.Bad).Take(ListedMax).ToList();
        foreach (var node in listed)
        {
            var worked = node.FencingWorked is null ? "-" : $"{AgeText.Since(node.FencingWorked, status.Time)} ago";
            Cell[] wide = isWide ? [$"{node.Id}", node.Version, worked] : [];
            table.Add(
            [
                node.Name, State(node, status), AgeText.Since(node.Since, status.Time), Role(node, status),
                Drivers(node), .. wide,
            ]);
            table.AddNote(status.QuorumLost is { } lost && node.Name != status.Node ? $"as of {page.Clock(lost)}"
                : node.State == NodeState.Online ? string.Empty
                : Repetition.Unless(status, "Node", node.Name, node.Reason));
        }

        if (table.Count > 0)
        {
            page.WriteTable(table);
        }

        foreach (var alike in status.Nodes.Except(listed).GroupBy(node => Words(node, status)))
        {
            page.WriteText($"{alike.Count()} {alike.Key}: {NameRanges.Of([.. alike.Select(node => node.Name)])}");
        }
    }

    private static bool IsQuiet(NodeStatus node, GetStatusResponse status) =>
        node is { State: NodeState.Online, Fencing: false, Standby: false, Maintenance: false }
        && Drivers(node).Tone != Tone.Bad && (status.QuorumLost is null || node.Name != status.Node);

    private static string Words(NodeStatus node, GetStatusResponse status) => State(node, status).Text
        + (node.Standby ? ", STANDBY" : "") + (node.Maintenance ? ", MAINTENANCE" : "")
        + (Drivers(node).Tone == Tone.Bad ? ", a driver FAILS" : "");

    private static Cell State(NodeStatus node, GetStatusResponse status) =>
        node.Fencing ? new Cell("being fenced", Tone.Bad)
        : status.QuorumLost is not null && node.Name != status.Node
            ? new Cell($"was {State(node.State).Text}", Tone.Warning)
        : node.Verdict?.Availability switch
        {
            Availability.Degraded or Availability.Unknown when node.State == NodeState.Online =>
                new Cell($"online, {node.Verdict.Availability.Word()}", Tone.Warning),
            Availability.Stopped when node.State == NodeState.Offline => new Cell("offline", Tone.Faint),
            _ => State(node.State),
        };

    private static Cell State(NodeState state) => state switch
    {
        NodeState.Online => new Cell("online", Tone.Good),
        NodeState.Joining => new Cell("joining", Tone.Warning),
        NodeState.Unclean => new Cell("UNCLEAN", Tone.Bad),
        NodeState.Offline => new Cell("offline", Tone.Bad),
        _ => new Cell("unknown", Tone.Warning),
    };

    private static Cell Role(NodeStatus node, GetStatusResponse status)
    {
        var isChosen = node.Voter && status.HasChosenVoters();
        List<string> words = [node.Witness ? "witness" : node.Leader ? "leader" : isChosen ? "voter" : "member"];
        if (node is { Witness: true, Leader: true })
        {
            words.Add("leader");
        }

        if (node.Standby)
        {
            words.Add("STANDBY");
        }

        if (node.Maintenance)
        {
            words.Add("MAINTENANCE");
        }

        return new Cell(string.Join(", ", words), words.Count > 1 && !node.Witness ? Tone.Warning : Tone.Plain);
    }

    private static Cell Drivers(NodeStatus node)
    {
        // During a swap a driver is there twice: the active one says how things stand.
        var drivers = node.Drivers.GroupBy(d => d.Name)
            .Select(g => g.FirstOrDefault(d => d.State == DriverState.Active) ?? g.First()).ToList();
        var text = string.Join(' ', drivers.Select(d => d.State switch
        {
            DriverState.Active => d.Name,
            DriverState.Observer => $"{d.Name}(observer)",
            DriverState.Unreachable => $"{d.Name}(UNREACHABLE)",
            DriverState.Refused => $"{d.Name}(REFUSED)",
            _ => $"{d.Name}(unknown)",
        }));
        return new Cell(text, drivers.All(d => d.State == DriverState.Active) ? Tone.Plain : Tone.Bad);
    }
}
