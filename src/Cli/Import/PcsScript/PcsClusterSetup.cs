using System.Globalization;
using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.PcsScript;

/// <summary>
/// <c>cluster setup</c> and <c>cluster node add</c>: the sections of the corosync.conf that they write.
/// </summary>
internal static class PcsClusterSetup
{
    private static readonly string[] Keywords = ["transport", "link", "compression", "crypto", "totem", "quorum"];
    private static readonly string[] OldOfQuorum = ["wait_for_all", "auto_tie_breaker", "last_man_standing",
        "last_man_standing_window"];
    private static readonly string[] OldOfTotem = ["transport", "token", "token_coefficient", "join", "consensus",
        "miss_count_const", "fail_recv_const"];

    /// <summary>
    /// <c>NAME (NODE [addr=ADDRESS ...]) ... [transport ...] [totem ...] [quorum ...]</c>; until pcs 0.9 <c>--name NAME
    /// NODE[,ADDRESS] ...</c>
    /// </summary>
    public static void Setup(PcsCall call, PcsCib cib)
    {
        var name = call.Options.TryGetValue("--name", out var given) ? given : call.Name("the name of the cluster");
        var (root, totem, quorum, nodes) = (New("corosync.conf"), New("totem"), New("quorum"), New("nodelist"));
        PcsCib.Add(totem, [new PcsPair("cluster_name", name.Text, name), .. Old(OldOfTotem)]);
        PcsCib.Add(quorum, Old(OldOfQuorum));
        while (call.Peek is not null && !Keywords.Contains(call.Peek))
        {
            nodes.Add(ReadNode(call, cib));
        }

        for (var links = 0; call.Peek is not null;)
        {
            switch (call.TryTakeOneOf(Keywords) ?? throw call.Wrong(string.Join(", ", Keywords)))
            {
                case "transport":
                    var transport = call.Name("knet, udp or udpu");
                    PcsCib.Add(totem, [new PcsPair("transport", transport.Text, transport), .. call.Pairs()]);
                    break;
                case "link":
                    var link = New("interface");
                    PcsCib.Add(
                        link, [new PcsPair("linknumber", (links++).ToString(CultureInfo.InvariantCulture), call.Place),
                            .. call.Pairs()]);
                    totem.Add(link);
                    break;
                case var section:
                    PcsCib.Add(section == "quorum" ? quorum : totem,
                        call.Pairs()
                            .Select(pair => section == "crypto" ? pair with { Name = $"crypto_{pair.Name}" } : pair));
                    break;
            }
        }

        Array.ForEach([totem, quorum, nodes], root.Add);
        root.Add(call.Comments);
        cib.Corosync = root;
        CountNodes(call.Place, cib);

        SourceElement New(string section) => cib.New(section, call.Place, "pcs cluster setup");

        IEnumerable<PcsPair> Old(string[] options) => options.Where(option => call.Has($"--{option}"))
            .Select(option => new PcsPair(option, call.Options[$"--{option}"].Text, call.Place));
    }

    /// <summary><c>NODE [addr=ADDRESS ...]</c></summary>
    public static void AddNode(PcsCall call, PcsCib cib)
    {
        var node = ReadNode(call, cib);
        if (cib.Corosync is { } root)
        {
            cib.Child(root, "nodelist").Add(node);
            CountNodes(call.Place, cib);
        }
    }

    // Without an address, the name is that of the first ring.
    private static SourceElement ReadNode(PcsCall call, PcsCib cib)
    {
        var word = call.Name("a node");
        var parts = word.Text.Split(',');
        var addresses = call.Pairs().Where(pair => pair.Name == "addr").Select(pair => pair.Value).ToList();
        PcsSettings.Node(word with { Text = parts[0] }, cib);
        return cib.New(
            "node", word, $"node {parts[0]}",
            [("name", parts[0]), .. (addresses.Count > 0 ? addresses : [.. parts])
                .Select((address, ring) => ($"ring{ring}_addr", (string?)address))]);
    }

    private static void CountNodes(ShellWord place, PcsCib cib)
    {
        var quorum = cib.Child(cib.Corosync!, "quorum");
        var isTwo = cib.Child(cib.Corosync!, "nodelist").Children.Count == 2
            && quorum.Find("auto_tie_breaker")?.Value != "1";
        quorum.RemoveAttribute("two_node");
        PcsCib.Add(quorum, [new PcsPair("two_node", isTwo ? "1" : string.Empty, place)]);
    }
}
