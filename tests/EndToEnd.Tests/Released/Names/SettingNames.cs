using Microkernel.Core.Configuration;

namespace Microkernel.Released.Tests.Names;

/// <summary>
/// Settings of the core, each in its file, as a flag and in the environment; flags of drivers; fields of the files that
/// operators write for drivers and for <c>mkctl</c>; variables that <c>mkctl</c> reads.
/// </summary>
internal static class SettingNames
{
    public static IEnumerable<string> All() =>
    [
        .. CoreSettings.All.SelectMany(
            setting => new[]
            {
                $"microkerneld.yaml {setting.Name}", $"microkerneld --{setting.Name}", setting.EnvironmentVariable,
            }),
        .. Flags("microkerneld", "Core"),
        .. Flags("every driver", "Sdk/Driver"),
        .. Directory.EnumerateDirectories(Path.Combine(Repository.Root, "src", "Drivers"))
            .Select(Path.GetFileName).SelectMany(driver => Flags($"driver {driver}", $"Drivers/{driver}")),
        .. SourceNames.Find("Core/Host/Drivers/Supervision", @"^\s*\[""([a-z-]+)""\] = \(m, n\)")
            .Select(field => $"drivers.d {field}"),
        .. SourceNames.Find("Cli/Mkctl/Contexts/ContextFile.cs", @"case ""([a-z]+)""")
            .Select(field => $"mkctl/config.yaml {field}"),
        .. SourceNames.Find("Cli/Mkctl", @"""(MKCTL_[A-Z]+)"""),
    ];

    private static IEnumerable<string> Flags(string program, string sources) =>
        SourceNames.Find(sources, @"Option<[^(]+>(?: \w+ = new)?\(""(--[a-z-]+)""")
            .Select(flag => $"{program} {flag}");
}
