using System.CommandLine;

namespace Microkernel.Cli.CommandLine;

/// <summary>Finds our command for words that people know from pcs, the crm shell, systemctl and kubectl.</summary>
internal static class FamiliarCommands
{
    /// <summary>Other tools put these before the verb.</summary>
    private static readonly string[] Nouns = ["resource", "service", "group", "node", "cluster", "vm"];

    private static readonly Dictionary<string, string> Phrases = new()
    {
        ["resource create"] = "create resource",
        ["resource delete"] = "delete resource",
        ["resource list"] = "get resources",
        ["resource config"] = "get resources",
        ["vm create"] = "create vm",
        ["node list"] = "get nodes",
        ["node stop"] = "node down",
        ["node start"] = "node up",
        ["node delete"] = "node remove",
        ["node maintenance"] = "maintenance on",
        ["node unmaintenance"] = "maintenance off",
        ["cluster setup"] = "init",
        ["property set"] = "set cluster",
        ["stonith create"] = "create fence-device",
        ["stonith fence"] = "fence",
        ["stonith confirm"] = "fence confirm",
        ["stonith history"] = "fence history",
    };

    private static readonly Dictionary<string, string> Verbs = new()
    {
        ["stop"] = "disable",
        ["start"] = "enable",
        ["migrate"] = "move",
        ["relocate"] = "move",
        ["failover"] = "move",
        ["clear"] = "unban",
        ["drain"] = "standby",
        ["online"] = "unstandby",
        ["uncordon"] = "unstandby",
        ["update"] = "set",
        ["list"] = "get",
        ["show"] = "get",
        ["describe"] = "get",
    };

    /// <summary>Returns the words of our command; null where none is known.</summary>
    /// <param name="words">What was typed, from the first word after <c>mkctl</c>.</param>
    /// <param name="root">Our commands.</param>
    public static string? Find(IReadOnlyList<string> words, Command root)
    {
        if (Phrases.TryGetValue(string.Join(' ', words.Take(2)), out var phrase))
        {
            return phrase;
        }

        if (words is not [var noun, var verb, ..] || !Nouns.Contains(noun))
        {
            return Verbs.GetValueOrDefault(words[0]);
        }

        return Verbs.GetValueOrDefault(verb) ?? root.Subcommands.FirstOrDefault(one => one.Name == verb)?.Name;
    }
}
