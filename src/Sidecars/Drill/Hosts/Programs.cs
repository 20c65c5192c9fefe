using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Driver;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts;

/// <summary>
/// Finds the programs that an init script or a unit starts. Both stay behind when their package is removed.
/// </summary>
internal static partial class Programs
{
    /// <summary>The option of <c>systemctl show</c> whose output <see cref="OfUnit"/> reads.</summary>
    public const string UnitProperties = "--property=LoadState,FragmentPath,DropInPaths,ExecStartPre,ExecStart";

    /// <summary>Its programs are the paths that it assigns to variables, as <c>DAEMON=/usr/sbin/nginx</c>.</summary>
    public static HostFact OfScript(string path)
    {
        var fact = Files.Look(path);
        if (fact.Digest.Length > 0)
        {
            fact.Programs.Add(
                Assignment().Matches(File.ReadAllText(path)).Select(match => match.Groups[1].Value).Distinct());
        }

        return fact;
    }

    /// <summary>
    /// Its programs are those of the commands that must succeed, and the paths among their arguments, as a script's.
    /// </summary>
    public static HostFact OfUnit(string shown)
    {
        var properties = shown.Split('\n').Select(line => line.Split('=', 2)).Where(pair => pair.Length == 2)
            .ToLookup(pair => pair[0], pair => pair[1]);
        var state = properties["LoadState"].FirstOrDefault() ?? "not-found";
        if (state == "not-found")
        {
            return new HostFact();
        }

        // Drop-ins below /run are the cluster's own, on the node that runs the unit.
        var digests = properties["FragmentPath"].Concat(properties["DropInPaths"].SelectMany(paths => paths.Split(' ')))
            .Where(file => file.StartsWith('/') && !file.StartsWith("/run/", StringComparison.Ordinal))
            .Select(file => Files.Look(file).Digest);
        var fact = new HostFact
        {
            Type = "unit",
            Defect = state switch { "loaded" => "", "masked" => "is masked", _ => $"cannot be loaded ({state})" },
            Digest = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(' ', digests)))),
        };
        foreach (var command in RequiredCommand().Matches(shown).Select(match => match.Groups))
        {
            var program = command[1].Value.StartsWith('/') ? command[1].Value : ToolEnvironment.Find(command[1].Value);
            fact.Programs.Add(command[2].Value.Split(' ', '=').Where(word => word.StartsWith('/')).Prepend(program)
                .OfType<string>().Except([.. fact.Programs]));
        }
        return fact;
    }

    [GeneratedRegex("""^[ \t]*\w+=["']?(/[\w/.+-]+)["']?[ \t]*$""", RegexOptions.Multiline)]
    private static partial Regex Assignment();

    [GeneratedRegex(@"^ExecStart(?:Pre)?=\{ path=(\S+) ; argv\[\]=(.*) ; ignore_errors=no ", RegexOptions.Multiline)]
    private static partial Regex RequiredCommand();
}
