using System.Collections.Concurrent;

namespace Microkernel.Clients.Tests.Libraries;

/// <summary>The packages of <c>make libraries</c> in a checkout, each kind built once for all tests.</summary>
internal sealed class BuiltLibraries(string checkout)
{
    private readonly ConcurrentDictionary<string, Lazy<Task<string>>> _built = [];

    public static BuiltLibraries Current { get; } = new(Repository.Root);

    private string Folder => Path.Combine(checkout, "artifacts", "libraries");

    /// <summary>Returns the folder of a sample client's source.</summary>
    public string SampleOf(string language) => Path.Combine(checkout, "samples", "clients", language);

    /// <summary>Returns the file of the package for <c>python</c> or <c>npm</c>.</summary>
    public async Task<string> FileAsync(string kind) =>
        Path.Combine(checkout, (await BuildAsync(kind)).Trim());

    /// <summary>Makes a program of C# files and one of our packages, as the manual says; returns the program.</summary>
    /// <param name="folder">An empty folder outside of the repository.</param>
    /// <param name="name">Name of the program.</param>
    /// <param name="package">The package.</param>
    /// <param name="sources">The folder with the files.</param>
    public async Task<string> CompileAsync(string folder, string name, string package, string sources)
    {
        await BuildAsync("nuget");
        await File.WriteAllTextAsync(
            Path.Combine(folder, "nuget.config"),
            Manual.Block("api/clients.md", "xml")
                .Replace("/srv/microkernel/libraries", Folder, StringComparison.Ordinal));
        // The user's own cache would keep the first package of this version for ever.
        await Shell.RunAsync(folder, $"""
            export NUGET_PACKAGES={folder}/cache DOTNET_CLI_TELEMETRY_OPTOUT=1
            dotnet new console --name {name} --no-restore --no-update-check
            cd {name}
            dotnet add package {package} --version $({checkout}/packaging/version) --no-restore
            cp {sources}/*.cs .
            dotnet publish --output out --disable-build-servers
            """);
        return Path.Combine(folder, name, "out", name);
    }

    private Task<string> BuildAsync(string kind) =>
        _built.GetOrAdd(
            kind, _ => new(() => Shell.RunAsync(checkout, $"packaging/build-libraries {kind}"))).Value;
}
