using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Has well-known servers test their own configuration, which starts nothing.</summary>
internal static partial class ConfigurationTests
{
    /// <summary>For each server, the option that tests, and those that say where its configuration is.</summary>
    private static readonly Dictionary<string, (string Test, string[] Kept)> Servers = new()
    {
        ["nginx"] = ("-t", ["-c", "-p"]),
        ["haproxy"] = ("-c", ["-f"]),
        ["lighttpd"] = ("-tt", ["-f", "-m"]),
        ["httpd"] = ("-t", ["-f", "-d"]),
        ["apache2"] = ("-t", ["-f", "-d"]),
    };

    public static bool Knows(string program) =>
        program.StartsWith('/') && Servers.ContainsKey(Path.GetFileName(program));

    /// <summary>The test for a running process; null if its program has none.</summary>
    public static HostQuestion? For(string program, IReadOnlyList<string> words, string user) => !Knows(program)
        ? null
        : new() { Kind = Kind.ConfigurationTest, Name = program, User = user, Arguments = { Kept(program, words) } };

    public static HostFact Run(HostQuestion question, Account? user)
    {
        var fact = new HostFact { Type = "test" };
        var name = Path.GetFileName(question.Name);
        // Debian's Apache gets the variables of its configuration from this wrapper.
        var program = name == "apache2" ? $"{question.Name}ctl" : question.Name;
        if (user is null || !File.Exists(program))
        {
            return fact;
        }

        var result = user.Run([program, Servers[name].Test, .. Kept(question.Name, question.Arguments)]);
        if (result.ExitCode != 0)
        {
            var lines = result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            var reason = Array.Find(lines, Error().IsMatch) ?? lines.LastOrDefault() ?? result.Ending;
            fact.Defect = Quoted().Replace(
                Stamp().Replace(reason, ""),
                quoted => quoted.Groups["host"].Success || quoted.Value[1] == '/' ? quoted.Value : "\"…\"");
        }

        return fact;
    }

    private static IEnumerable<string> Kept(string program, IReadOnlyList<string> words) => words.Zip(words.Skip(1))
        .Where(pair => Servers[Path.GetFileName(program)].Kept.Contains(pair.First))
        .SelectMany(pair => (string[])[pair.First, pair.Second]);

    [GeneratedRegex(@"\[(emerg|ALERT)\]|[Ss]yntax error")]
    private static partial Regex Error();

    /// <summary>Times and process ids would make each drill's finding a new one.</summary>
    [GeneratedRegex(@"^.*?\[(emerg|ALERT)\][\s\d#():]*|^[\d/ :-]{19,}")]
    private static partial Regex Stamp();

    /// <summary>What a server quotes from its configuration may be a secret.</summary>
    [GeneratedRegex("(?<host>upstream \"[\\w.-]+(:\\d+)?\")|\"[^\"]*\"|'[^']*'")]
    private static partial Regex Quoted();
}
