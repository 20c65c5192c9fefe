using System.Text.RegularExpressions;

namespace Microkernel.Cli.Help;

/// <summary>The headings under which <c>mkctl help --all</c> lists the commands.</summary>
internal static partial class CommandGroups
{
    public static IReadOnlyList<(string Purpose, string Commands)> All { get; } =
    [
        ("see the state", "status why events get incidents availability plan version"),
        ("change the configuration", "create set edit apply rollback delete rename label diff explain"),
        ("operate resources",
            "move rebalance restart reload enable disable ban unban cleanup refresh manage unmanage cancel job"),
        ("operate nodes", "standby unstandby maintenance node cluster fence"),
        ("manage storage and guests", "pool volume vm drbd md postgres gateway"),
        ("manage drivers and notifications", "driver agent notify acknowledge silence unsilence"),
        ("check and investigate", "doctor drill history logs replay simulate graph log report"),
        ("set up and recover a cluster", "init join leave backup backups restore resume recover"),
        ("control access", "token cert secret audit"),
        ("migrate from another cluster manager", "import migrate export"),
        ("use mkctl", "help context completion"),
    ];

    /// <summary>Sorts the list that ends a help text. System.CommandLine can lay it out, but has no headings.</summary>
    public static string Regroup(string help)
    {
        var parts = help.Split("Commands:\n");
        var entries = Entry().Matches(parts[1]).ToDictionary(entry => entry.Groups[1].Value, entry => entry.Value);
        return parts[0] + string.Concat(
            from each in All
            let listed = each.Commands.Split(' ').Select(command => entries[command])
            select $"Commands to {each.Purpose}:\n{string.Concat(listed)}\n");
    }

    [GeneratedRegex(@"^  (\S+).*\n(   .*\n)*", RegexOptions.Multiline)]
    private static partial Regex Entry();
}
