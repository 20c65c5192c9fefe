using System.Text.RegularExpressions;
using Microkernel.Drill.Hosts.Paths;
using Microkernel.V1;

namespace Microkernel.Drill.Hosts.Services;

/// <summary>Finds what a unit of systemd needs for its start.</summary>
internal static partial class Units
{
    private static readonly string[] Limits = [Traits.Memory, "TasksMax", "LimitNOFILE", "LimitAS"];

    private static readonly (string Setting, string Root)[] Directories =
    [
        ("RuntimeDirectory", "/run"), ("RuntimeDirectory", "/var/run"), ("StateDirectory", "/var/lib"),
        ("StateDirectory", "/var/lib/private"), ("CacheDirectory", "/var/cache"), ("LogsDirectory", "/var/log"),
    ];

    /// <summary>The properties of a unit; null on a host without systemd.</summary>
    /// <exception cref="IOException">systemd does not answer.</exception>
    public static ILookup<string, string>? Show(string unit)
    {
        if (!Directory.Exists("/run/systemd/system"))
        {
            return null;
        }

        var shown = HostInspector.Run("systemctl", "systemd", "show", "--", unit);
        return shown.ExitCode == 0 ? Pairs(shown.StandardOutput.Split('\n')) : throw new IOException(shown.Output);
    }

    public static HostFact Look(string unit, IReadOnlySet<string> identity)
    {
        var shown = Show(unit);
        var state = shown?["LoadState"].FirstOrDefault();
        if (shown is null || state is null or "not-found")
        {
            return new HostFact();
        }

        // The files count, not what systemd has loaded: it reads them again before the cluster starts the unit.
        var files = Words(shown, "DropInPaths")
            .Union(Files.Entries($"/etc/systemd/system/{shown["Id"].First()}.d", "*.conf"))
            .Where(file => !file.EndsWith("-microkernel.conf", StringComparison.Ordinal))
            .OrderBy(Path.GetFileName, StringComparer.Ordinal).Prepend(shown["FragmentPath"].FirstOrDefault() ?? "")
            .Where(file => file.StartsWith('/')).ToList();
        var written = Pairs(files.SelectMany(file =>
            SettingsText.Lines(Files.Text(file).Replace("\\\n", " ", StringComparison.Ordinal), file)));
        var fact = new HostFact
        {
            Type = "unit",
            Defect = state switch { "loaded" => "", "masked" => "is masked", _ => $"cannot be loaded ({state})" },
            Digest = Traits.Digest([string.Join(
                ' ', files.Where(file => !PathNames.IsVolatile(file)).Select(file => Files.Look(file).Digest))]),
        };
        AddSettings(fact, written, identity);
        AddConditions(fact, shown, written);
        AddNeeds(fact, shown, written);
        AddCommands(fact, shown);
        foreach (var limit in Limits)
        {
            var value = shown[$"{limit}Soft"].Concat(shown[limit]).FirstOrDefault();
            fact.Amounts[limit] = ulong.TryParse(value, out var amount) ? amount : ulong.MaxValue;
        }

        return fact;
    }

    /// <summary>Each setting gets two digests: as it is, and without the host's own name and addresses.</summary>
    private static void AddSettings(HostFact fact, ILookup<string, string> written, IReadOnlySet<string> identity)
    {
        fact.Traits[Traits.Settings] = "";
        foreach (var name in written.Select(one => one.Key).Except(Limits).Where(one => !Harmless().IsMatch(one)))
        {
            var values = Effective(written[name]).Where(one => name != "Environment" || !SettingsText.IsTuning(one))
                .Distinct().ToList();
            if (values.Count > 0)
            {
                fact.Traits[$"{name}="] =
                    $"{Traits.Digest(values)} {Traits.Digest(SettingsText.Statements(values, identity))}";
            }
        }
    }

    private static void AddConditions(HostFact fact, ILookup<string, string> shown, ILookup<string, string> written)
    {
        string[] conditions =
        [
            .. from setting in written
               where Condition().IsMatch(setting.Key)
               from value in Effective(setting)
               where !value.Contains('%')
               select $"{setting.Key}={value}",
        ];
        if (conditions.Length > 0 && HostInspector.Run("systemd-analyze", "systemd", ["condition", .. conditions]) is
            { ExitCode: not 0 } result)
        {
            var failed = conditions.Where(one => result.Output.Contains($"{one} failed", StringComparison.Ordinal));
            if (failed.FirstOrDefault() is { } unmet)
            {
                fact.AddFlaw("condition", $"does not meet {unmet}");
            }
            else
            {
                fact.NotChecked.Add($"the conditions of {shown["Id"].First()}, as systemd-analyze {result.Ending}");
            }
        }

        if (shown["RefuseManualStart"].Contains("yes"))
        {
            fact.AddFlaw("refusal", "has RefuseManualStart=yes");
        }

        if (shown["TimeoutStartUSec"].FirstOrDefault() is { } timeout && Brief().IsMatch(timeout))
        {
            fact.AddFlaw("timeout", $"has only {timeout} to start (TimeoutStartSec=)", Effect.Unspecified);
        }
    }

    private static void AddNeeds(HostFact fact, ILookup<string, string> shown, ILookup<string, string> written)
    {
        if (!shown["DynamicUser"].Contains("yes"))
        {
            fact.Traits[Traits.User] = Words(shown, "User").FirstOrDefault(name => name != "root") ?? "";
            foreach (var (setting, kind) in (IEnumerable<(string, Kind)>)
                [("User", Kind.User), ("Group", Kind.Group), ("SupplementaryGroups", Kind.Group)])
            {
                Words(shown, setting).FindAll(name => !uint.TryParse(name, out _))
                    .ForEach(name => fact.AddNeed(Evidence.Used, kind, name));
            }
        }

        var user = fact.Trait(Traits.User);
        foreach (var file in shown["EnvironmentFiles"])
        {
            var isOptional = file.EndsWith("=yes)", StringComparison.Ordinal);
            fact.AddPath(isOptional ? Evidence.Named : Evidence.Used, Use.Configuration, file.Split(" (")[0], "");
        }

        foreach (var folder in Words(shown, "WorkingDirectory", "RootDirectory", "ReadWritePaths", "ReadOnlyPaths"))
        {
            fact.AddPath(Evidence.Used, Use.Data, folder, user);
        }

        Words(written, "Environment", "LoadCredential", "BindPaths", "BindReadOnlyPaths", "PIDFile")
            .ForEach(new Mentions(fact, user).AddOfLine);
        fact.Provides.Add(
            Directories.SelectMany(one => Words(shown, one.Setting).Select(name => $"{one.Root}/{name}")));
        fact.Provides.Add(Words(written, "RequiresMountsFor").Select(path => Files.Look(path).MountPoint)
            .Where(point => point.Length > 1));
        var required = Words(written, "Requires", "Requisite", "BindsTo");
        foreach (var other in required.Union(Words(written, "Wants")).Where(name => Startable().IsMatch(name)))
        {
            fact.AddNeed(required.Contains(other) ? Evidence.Used : Evidence.Named, Kind.Unit, other);
            fact.Traits[Traits.StartsOthers] = other;
        }

        fact.Provides.Add(shown["Where"]);
    }

    private static void AddCommands(HostFact fact, ILookup<string, string> shown)
    {
        var user = fact.Trait(Traits.User);
        foreach (var step in (string[])["ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost"])
        {
            foreach (var parts in shown[step].Select(one => Command().Match(one).Groups).Where(one => one[0].Success))
            {
                var program = parts[1].Value.StartsWith('/') ? parts[1].Value : ToolEnvironment.Find(parts[1].Value);
                var words = parts[2].Value.Split(' ', '=', ';');
                var paths = words.Skip(1).Where(word => word.StartsWith('/')).ToList();
                if (step == "ExecStartPre"
                    && words.Any(word => Path.GetFileName(word) is "mkdir" or "install" or "chown"))
                {
                    fact.Provides.Add(paths.Where(path => !PathNames.IsCommon(path)));
                }

                if (step == "ExecStartPre" || Files.Text(program ?? "").Contains("mkdir", StringComparison.Ordinal))
                {
                    fact.Traits[Traits.Prepares] = step;
                }

                if (parts[3].Value == "no" && program is not null)
                {
                    fact.Programs.Add(paths.Prepend(program).Except([.. fact.Programs]));
                    fact.AddPath(Evidence.Used, Use.Program, program, user);
                    paths.ForEach(new Mentions(fact, user).AddOfLine);
                }
            }
        }
    }

    /// <summary>An empty assignment takes back the earlier ones.</summary>
    private static IEnumerable<string> Effective(IEnumerable<string> values) =>
        values.Reverse().TakeWhile(value => value.Length > 0).Reverse();

    private static List<string> Words(ILookup<string, string> settings, params string[] names) =>
        [.. names.SelectMany(name => Effective(settings[name])).SelectMany(value => value.Split(' '))];

    public static ILookup<string, string> Pairs(IEnumerable<string> lines) => lines
        .Select(line => line.Split('=', 2, StringSplitOptions.TrimEntries)).Where(pair => pair.Length == 2)
        .ToLookup(pair => pair[0], pair => pair[1]);

    [GeneratedRegex(@"^\{ path=(\S+) ; argv\[\]=(.*) ; ignore_errors=(\w+) ")]
    private static partial Regex Command();

    /// <summary>Settings that do not decide a start, or whose effect is checked instead.</summary>
    [GeneratedRegex(
        "^(Description|Documentation|After|Before|Wants|WantedBy|Alias|Nice|OOMScoreAdjust|ExecReload|LimitCORE|(Restart|Timeout|StartLimit|Syslog|LogLevel|LogRate|IOSched|Condition|Assert|X-).*|.*(Accounting|Weight))$")]
    private static partial Regex Harmless();

    [GeneratedRegex("^(Condition|Assert)")]
    private static partial Regex Condition();

    [GeneratedRegex(@"^[^%]+\.(service|socket|mount)$")]
    private static partial Regex Startable();

    [GeneratedRegex(@"^([\d.]+[mu]s|[12]s)$")]
    private static partial Regex Brief();
}
