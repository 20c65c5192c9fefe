using System.Text.RegularExpressions;

namespace Microkernel.Drivers.Ocf;

/// <summary>Finds the units that this host has, as systemd does (systemd.unit(5), "Unit File Load Path").</summary>
/// <param name="folder">Folder of units that last until the next boot; there only while systemd runs the host.</param>
internal sealed partial class UnitFiles(string folder)
{
    /// <summary>How names of services end; units that are named without an ending are services.</summary>
    public const string Service = ".service";

    /// <summary>How names of targets end.</summary>
    public const string Target = ".target";

    private const string Local = "/etc/systemd/system";

    private static readonly string[] Kinds = [Service, ".socket", ".mount", ".timer", ".path", Target];

    private static readonly string[] Folders =
    [
        Local, "/run/systemd/transient", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system",
        "/lib/systemd/system",
    ];

    private static readonly string[] Generators = ["generator.early", "generator", "generator.late"];

    /// <summary>The names of all units that can be run as they are, services without their ending.</summary>
    public IEnumerable<string> List() => Search
        .SelectMany(place => Kinds.SelectMany(kind => Directory.EnumerateFiles(place, "*" + kind)))
        .Select(path => Path.GetFileName(path))
        // Of a template any number of units can be made.
        .Where(unit => Name().IsMatch(unit) && !unit.Contains("@.", StringComparison.Ordinal))
        .Select(unit => unit.EndsWith(Service, StringComparison.Ordinal) ? unit[..^Service.Length] : unit)
        .Distinct(StringComparer.Ordinal);

    /// <summary>Gets the full name of a unit; null when it is not a name, or systemd does not run this host.</summary>
    public string? FullName(string name)
    {
        var unit = Kinds.Any(kind => name.EndsWith(kind, StringComparison.Ordinal)) ? name : name + Service;
        return Name().IsMatch(unit) && !unit.Contains("@.", StringComparison.Ordinal) && Search.Any() ? unit : null;
    }

    /// <summary>Gets the unit that stands for an init script (systemd-sysv-generator(8)).</summary>
    public string? OfScript(string path) =>
        FullName(Path.GetExtension(path) == ".sh" ? Path.GetFileNameWithoutExtension(path) : Path.GetFileName(path));

    /// <summary>Whether a unit or its template has a file. Generated ones have none while systemd reloads.</summary>
    public bool Has(string unit) =>
        Search.Any(place => Exists(place, unit) || Exists(place, Instance().Replace(unit, "@")));

    /// <summary>Whether a unit has a file that no generator made. systemd then ignores an init script.</summary>
    public bool IsNative(string unit) => Search.Except(Generated).Any(place => Exists(place, unit));

    public bool IsMasked(string unit) =>
        Search.Any(place => new FileInfo(Path.Combine(place, unit)).LinkTarget == "/dev/null");

    /// <summary>Whether `systemctl enable` has hung a unit on another one.</summary>
    public bool IsEnabled(string unit) => IsLinked(unit, [Local, folder], "*");

    /// <summary>Returns how to keep a generator from starting a unit at boot; null when none does.</summary>
    public string? GeneratorRemedy(string unit) => !IsLinked(unit, Generated, $"*{Target}.*") ? null
        : unit.EndsWith(".mount", StringComparison.Ordinal)
            ? $"give {unit} the option noauto in /etc/fstab, then systemctl daemon-reload"
            : $"remove WantedBy= from the source of {unit}, or disable its init script, then systemctl daemon-reload";

    private IEnumerable<string> Generated => Generators.Select(name => Path.GetFullPath($"../{name}", folder));

    private IEnumerable<string> Search =>
        Directory.Exists(folder) ? Folders.Prepend(folder).Concat(Generated).Where(Directory.Exists) : [];

    private static bool IsLinked(string unit, IEnumerable<string> places, string pattern)
    {
        try
        {
            return places.Where(Directory.Exists).SelectMany(place => Directory.EnumerateDirectories(place, pattern))
                .Any(links => Path.GetExtension(links) is ".wants" or ".requires" && Exists(links, unit));
        }
        catch (DirectoryNotFoundException)
        {
            // A reload has just removed what the generators made.
            return false;
        }
    }

    // A masked unit is a link to /dev/null.
    private static bool Exists(string place, string unit) => File.Exists(Path.Combine(place, unit));

    [GeneratedRegex(@"^[A-Za-z0-9_\\][A-Za-z0-9:_.\\@-]{0,254}\z")]
    private static partial Regex Name();

    [GeneratedRegex(@"@.+(?=\.[a-z]+\z)")]
    private static partial Regex Instance();
}
