using System.Text.RegularExpressions;
using Microkernel.Model;

namespace Microkernel.Cli.Bootstrap;

/// <summary>Finds the settings that a host keeps when it joins its cluster again, as under a new name.</summary>
internal static class LocalSettings
{
    /// <summary>These belong to the former membership and its keys.</summary>
    private static readonly string[] Identity =
        ["cluster-token", "boot-token-file", "pki-dir", "tls-cert", "tls-key", "tls-ca", "insecure"];

    /// <summary>Returns those entries, each marked as kept; none if the file was for another cluster.</summary>
    /// <param name="former">The text of the former file.</param>
    /// <param name="next">The text that the join has generated.</param>
    /// <param name="addresses">Where the others will call this host, each as <c>host:port</c>.</param>
    public static IEnumerable<string> Kept(string former, string next, IReadOnlyList<string> addresses)
    {
        var before = Entries(former.Replace(SettingsFile.KeptMark, "", StringComparison.Ordinal));
        var after = Entries(next);
        if (!before.TryGetValue("cluster", out var cluster) || ValueOf(cluster) != ValueOf(after["cluster"]))
        {
            return [];
        }

        return from entry in before
               where !after.ContainsKey(entry.Key) && !Identity.Contains(entry.Key)
               where entry.Key != "listen" || addresses.All(address => Accepts(ValueOf(entry.Value), address))
               select SettingsFile.KeptMark + entry.Value.Value;
    }

    private static bool Accepts(string listen, string address)
    {
        var port = address[(address.LastIndexOf(':') + 1)..];
        return listen == address || listen == $"[::]:{port}"
            || (listen == $"0.0.0.0:{port}" && !address.StartsWith('['));
    }

    private static Dictionary<string, Match> Entries(string text) =>
        SettingsFile.Entries(text).GroupBy(entry => entry.Groups["name"].Value)
            .ToDictionary(same => same.Key, same => same.Last());

    private static string ValueOf(Match entry) => entry.Groups["value"].Value.Split(" #")[0].Trim().Trim('\'', '"');
}
