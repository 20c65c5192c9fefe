using System.Text.RegularExpressions;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds the resources that this host starts by itself when it boots.</summary>
/// <param name="units">The units of this host.</param>
/// <param name="etc">Its folder of settings.</param>
internal sealed partial class BootCheck(UnitFiles units, string etc = "/etc") : IHostCheck
{
    private const string RunLevels = "S2345";

    public TimeSpan Interval => TimeSpan.FromSeconds(10);

    public bool Concerns(string agent) => agent.Split(':') switch
    {
        ["systemd" or "service" or "lsb", ..] => true,
        ["ocf", _, "Filesystem" or "VirtualDomain" or "Xen" or "pgsql" or "pgsqlms"] => true,
        ["ocf", _, var type] => PackagedService.ByAgent.ContainsKey(type),
        _ => false,
    };

    public ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken) =>
        new(new HostFindings(BootRemedy: RemedyFor(resource)));

    /// <summary>Returns the units through which this host could start the same as a resource's OCF agent.</summary>
    public IEnumerable<string> UnitsBeside(CheckedResource resource)
    {
        var given = new ParameterReader(resource.Parameters, node: "");
        string?[] names = resource.Agent.Split(':') switch
        {
            _ when resource.IsPlainClone => [],
            ["ocf", "heartbeat", "Filesystem"] => [Fstab.UnitOf(given.Text("directory") ?? "")],
            ["ocf", "heartbeat", "pgsql" or "pgsqlms"] => [DatabaseOf(given) is { } found ? UnitOf(found) : null],
            ["ocf", "heartbeat", var type] =>
                [.. PackagedService.ByAgent.GetValueOrDefault(type)?.NamesFor(given) ?? []],
            _ => [],
        };
        return names.OfType<string>().Select(units.FullName).OfType<string>();
    }

    /// <summary>Returns how to keep this host from starting a resource at boot; null if it does not.</summary>
    public string? RemedyFor(CheckedResource resource) => resource.Agent.Split(':', 2) switch
    {
        ["systemd", var name] => OfUnit(name),
        ["service", var name] when !File.Exists($"{etc}/init.d/{name}") => OfUnit(name),
        _ when resource.IsPlainClone => null,
        ["ocf", var name] => OfAgent(name.Split(':')[^1], new ParameterReader(resource.Parameters, node: "")),
        [_, var script] => OfService(script.Replace($"{etc}/init.d/", "", StringComparison.Ordinal)),
        _ => null,
    };

    private string? OfAgent(string type, ParameterReader given) => type switch
    {
        "Filesystem" => Fstab.Remedy($"{etc}/fstab", given.Text("device") ?? "", given.Text("directory") ?? ""),
        "VirtualDomain" => new GuestAutostart(etc).LibvirtRemedy(GuestOf(given.Text("config") ?? "")),
        "Xen" => new GuestAutostart(etc).XenRemedy(given.Text("xmfile") ?? ""),
        "pgsql" or "pgsqlms" => DatabaseOf(given) is { } database ? OfPostgres(database) : null,
        _ => PackagedService.ByAgent[type].NamesFor(given).Select(OfService).FirstOrDefault(one => one is not null),
    };

    private string? OfUnit(string name) => units.FullName(name) switch
    {
        null => null,
        var unit when units.IsEnabled(unit) => $"systemctl disable {unit}",
        var unit => units.GeneratorRemedy(unit),
    };

    /// <summary>A service is a unit, an init script, or both.</summary>
    private string? OfService(string name)
    {
        var unit = units.FullName(name);
        if (unit is not null && units.IsNative(unit))
        {
            return units.IsMasked(unit) ? null : OfUnit(name);
        }

        // A container has the links too, but no init that follows them.
        var hasInit = unit is not null || File.Exists($"{etc}/inittab");
        var isLinked = RunLevels.Select(level => $"{etc}/rc{level}.d").Where(Directory.Exists)
            .SelectMany(Directory.EnumerateFiles)
            .Any(link => Path.GetFileName(link) is ['S', _, _, .. var script] && script == name);
        return hasInit && isLinked ? $"update-rc.d {name} disable" : null;
    }

    /// <summary>Returns the folder of Debian's settings for the database of an agent.</summary>
    private DirectoryInfo? DatabaseOf(ParameterReader given)
    {
        var data = (given.Text("datadir") ?? given.Text("pgdata") ?? "").TrimEnd('/');
        var root = new DirectoryInfo($"{etc}/postgresql");
        return (root.Exists ? root.GetDirectories() : []).SelectMany(version => version.GetDirectories())
            .FirstOrDefault(one => Find(DataDirectory(), $"{one.FullName}/postgresql.conf") == data);
    }

    private static string UnitOf(DirectoryInfo database) =>
        $"postgresql@{database.Parent!.Name}-{database.Name}.service";

    /// <summary>Debian's service starts each database whose start.conf says "auto" (pg_createcluster(1)).</summary>
    private string? OfPostgres(DirectoryInfo database)
    {
        var unit = UnitOf(database);
        if (units.IsEnabled(unit))
        {
            return $"systemctl disable {unit}";
        }

        var mode = $"{database.FullName}/start.conf";
        var isAutomatic = Find(FirstWord(), mode) is null or "auto";
        return isAutomatic && OfService("postgresql") is not null ? $"echo manual > {mode}" : null;
    }

    /// <summary>The definition may be on storage that another node has now.</summary>
    private static string GuestOf(string file) => Find(GuestName(), file) ?? Path.GetFileNameWithoutExtension(file);

    private static string? Find(Regex pattern, string file) =>
        File.Exists(file) && pattern.Match(File.ReadAllText(file)) is { Success: true } match
            ? match.Groups[1].Value
            : null;

    [GeneratedRegex(@"^\s*data_directory\s*=?\s*'([^']+?)/?'", RegexOptions.Multiline)]
    private static partial Regex DataDirectory();

    [GeneratedRegex(@"^\s*(\w+)", RegexOptions.Multiline)]
    private static partial Regex FirstWord();

    [GeneratedRegex("<name>([^<]+)</name>")]
    private static partial Regex GuestName();
}
