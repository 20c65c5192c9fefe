using Microkernel.Clients.Tests.Libraries;
using Microkernel.Security.Tests.Cluster;

namespace Microkernel.Clients.Tests.Samples;

/// <summary>A client of samples/clients, made outside of the repository as its page says.</summary>
/// <param name="Command">The program and what comes before its arguments.</param>
/// <param name="Variables">What it needs besides the connection.</param>
internal sealed record Sample(IReadOnlyList<string> Command, IReadOnlyDictionary<string, string> Variables)
{
    private static readonly Dictionary<string, string> Nothing = [];

    private static readonly string CurrentPython = Path.Combine(
        Repository.Root, "tests", "EndToEnd.Tests", "Clients", "Libraries", "python-current");

    /// <summary>Returns the folder of a client's source.</summary>
    public static string Source(string language) => BuiltLibraries.Current.SampleOf(language);

    public static async Task<Sample> MakeAsync(string language, string folder, BuiltLibraries? libraries = null)
    {
        libraries ??= BuiltLibraries.Current;
        var source = libraries.SampleOf(language);
        switch (language)
        {
            case "python":
                Require("/usr/lib/python3/dist-packages/grpc");
                return await InstallAsync("/usr/bin/python3", folder, libraries);
            case "python-current":
                return await InstallAsync(CurrentPython, folder, libraries);
            case "python-current-pure":
                // As where protobuf has no machine code.
                return await InstallAsync(CurrentPython, folder, libraries) with
                {
                    Variables =
                        new Dictionary<string, string> { ["PROTOCOL_BUFFERS_PYTHON_IMPLEMENTATION"] = "python" },
                };
            case "typescript":
                await Shell.RunAsync(folder, $"""
                    cp {source}/*.json {source}/*.ts .
                    npm install --no-audit --no-fund {await libraries.FileAsync("npm")}
                    npm run build
                    """);
                return new Sample(["/usr/bin/env", "node", Path.Combine(folder, "build", "client.js")], Nothing);
            case "go":
                Require(
                    "/usr/bin/go", "/usr/bin/protoc-gen-go", "/usr/bin/protoc-gen-go-grpc",
                    "/usr/share/gocode/src/google.golang.org/grpc");
                await Shell.RunAsync(source, $"./build.sh {folder}");
                return new Sample([Path.Combine(folder, "client")], Nothing);
            default:
                return new Sample(
                    [await libraries.CompileAsync(folder, "client", "Microkernel.Client", source)], Nothing);
        }
    }

    public Task<ProgramRun> RunAsync(IReadOnlyDictionary<string, string> connection, params string[] arguments) =>
        Programs.RunAsync(Command[0], Merge(connection), [.. Command.Skip(1), .. arguments]);

    /// <summary>Runs it until it has printed a line, and ends it.</summary>
    public async Task<string> FirstLineAsync(
        IReadOnlyDictionary<string, string> connection, string log, params string[] arguments)
    {
        await File.WriteAllTextAsync(log, "");
        using var process = Programs.Start(Command[0], log, Merge(connection), [.. Command.Skip(1), .. arguments]);
        try
        {
            await Eventually.TrueAsync(
                async () => (await File.ReadAllTextAsync(log)).Contains('\n', StringComparison.Ordinal)
                    || process.HasExited,
                "a line of the client");
            return await File.ReadAllTextAsync(log);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
        }
    }

    /// <summary>
    /// Without an index, pip fails unless the package accepts the grpcio and protobuf that this Python has.
    /// </summary>
    private static async Task<Sample> InstallAsync(string python, string folder, BuiltLibraries libraries)
    {
        await Shell.RunAsync(folder, $"""
            {python} -m venv --system-site-packages --without-pip env
            env/bin/python -m pip install --no-index {await libraries.FileAsync("python")}
            cp {libraries.SampleOf("python")}/client.py .
            """);
        return new Sample([Path.Combine(folder, "env", "bin", "python"), Path.Combine(folder, "client.py")], Nothing);
    }

    private static void Require(params IEnumerable<string> files) => Assert.SkipUnless(
        files.All(Path.Exists),
        $"not installed: {string.Join(" ", files.Where(file => !Path.Exists(file)))} (make deps)");

    private Dictionary<string, string> Merge(IReadOnlyDictionary<string, string> connection) =>
        new(Variables.Concat(connection));
}
