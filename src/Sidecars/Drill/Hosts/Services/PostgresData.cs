using System.Text.RegularExpressions;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Finds PostgreSQL's data on this host by its files, so that a stopped server counts too.</summary>
internal static partial class PostgresData
{
    private const ulong PortDefault = 5432;

    /// <summary>FirstNormalObjectId: what initdb creates has lower numbers, and files are named by them.</summary>
    private const uint FirstUserObject = 16384;

    /// <summary>Returns the port of each data directory that holds more than initdb has put there.</summary>
    /// <param name="named">Further directories, which the cluster's resources name.</param>
    /// <param name="root">Precedes the usual places.</param>
    public static HostFact Look(IEnumerable<string> named, string root = "")
    {
        // Debian keeps the settings apart from the data.
        var settingsOf = new Dictionary<string, string>();
        foreach (var folder in Below($"{root}/etc/postgresql").Where(folder => !WasAdopted(folder)))
        {
            if (Setting("data_directory", folder, folder) is { } data)
            {
                settingsOf[data.TrimEnd('/')] = folder;
            }
        }

        var found = Below($"{root}/var/lib/postgresql").Concat(Below($"{root}/var/lib/pgsql"))
            .Concat(OfRunningServers(root)).Where(IsData);
        foreach (var data in found.Concat(named))
        {
            settingsOf.TryAdd(data.TrimEnd('/'), data);
        }

        var fact = new HostFact { Type = "postgres" };
        // Data that is named but missing may be on a disk that is not mounted.
        foreach (var (data, folder) in settingsOf.DistinctBy(one => Files.Resolve(one.Key))
            .Where(one => !IsData(one.Key) || IsUsed(one.Key)))
        {
            fact.Amounts[data] = ulong.TryParse(Setting("port", folder, data), out var port) ? port : PortDefault;
        }

        return fact;
    }

    private static IEnumerable<string> Below(string folder) =>
        Files.Entries(folder).SelectMany(entry => Files.Entries(entry).Prepend(entry));

    private static IEnumerable<string> OfRunningServers(string root) => Directory.EnumerateDirectories($"{root}/proc")
        .Where(process => Files.OfKernel($"{process}/comm") is "postgres" or "postmaster")
        .Select(process => Files.LinkTarget($"{process}/cwd")).OfType<string>();

    /// <summary>src/Sidecars/EtcdGateway/Member/adoption.py leaves this note.</summary>
    private static bool WasAdopted(string folder) =>
        Files.Text($"{folder}/start.conf").StartsWith("# Its data has moved to ", StringComparison.Ordinal);

    private static bool IsData(string folder) =>
        File.Exists($"{folder}/PG_VERSION") && Directory.Exists($"{folder}/base");

    private static bool IsUsed(string data) => Directory
        .EnumerateFileSystemEntries($"{data}/base", "*", SearchOption.AllDirectories)
        .Concat(Files.Entries($"{data}/pg_tblspc"))
        .Any(entry => uint.TryParse(Path.GetFileName(entry), out var number) && number >= FirstUserObject);

    private static string? Setting(string name, string folder, string data) => Files
        .Entries($"{folder}/conf.d", "*.conf").Prepend($"{folder}/postgresql.conf")
        .Append($"{data}/postgresql.auto.conf").SelectMany(file => Assignment().Matches(Files.Text(file)))
        .LastOrDefault(line => line.Groups["name"].Value == name)?.Groups["value"].Value;

    [GeneratedRegex(@"^[ \t]*(?<name>\w+)[ \t=]+('(?<value>[^'\n]*)'|(?<value>[^\s#]+))", RegexOptions.Multiline)]
    private static partial Regex Assignment();
}
