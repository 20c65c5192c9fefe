namespace Microkernel.Linux;

/// <summary>The environment that programs get.</summary>
public static class ToolEnvironment
{
    /// <summary>Where agents look for their tools.</summary>
    public const string SearchPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// <summary>A search path, a home, and messages in English.</summary>
    public static IReadOnlyDictionary<string, string> Minimal { get; } = new Dictionary<string, string>
    {
        ["PATH"] = SearchPath,
        ["HOME"] = "/root",
        ["LANG"] = "C",
        ["LC_ALL"] = "C",
    };

    /// <summary>Finds a program where the host has its programs; null when it is not there.</summary>
    public static string? Find(string program) => SearchPath.Split(':')
        .Select(folder => Path.Combine(folder, program)).FirstOrDefault(AgentFiles.IsExecutable);

    /// <summary>Copies the minimal environment, to be added to.</summary>
    public static Dictionary<string, string> Create() => new(Minimal, StringComparer.Ordinal);

    /// <summary>The same, with the place of .NET where this process was told it: for programs of our own.</summary>
    public static Dictionary<string, string> CreateForDotNet()
    {
        var environment = Create();
        if (Environment.GetEnvironmentVariable("DOTNET_ROOT") is { } root)
        {
            environment["DOTNET_ROOT"] = root;
        }

        return environment;
    }
}
