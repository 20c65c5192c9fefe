using Microkernel.Security.Tests.Cluster;

namespace Microkernel.Clients.Tests.Samples;

/// <summary>A client of samples/clients, made as its page says.</summary>
/// <param name="Command">The program and what comes before its arguments.</param>
/// <param name="Variables">What it needs besides the connection.</param>
internal sealed record Sample(IReadOnlyList<string> Command, IReadOnlyDictionary<string, string> Variables)
{
    private static readonly Dictionary<string, string> Nothing = [];

    /// <summary>The client in C#, in its own folder: it runs without ASP.NET Core, which these tests have.</summary>
    private static readonly string Built = Path.Combine(
        AppContext.BaseDirectory, "..", "..", "Microkernel.Samples.Client",
        Path.GetFileName(AppContext.BaseDirectory.TrimEnd('/')), "microkernel-client");

    /// <summary>Returns the folder of a client's source.</summary>
    public static string Source(string language) => Path.Combine(Repository.Root, "samples", "clients", language);

    public static async Task<Sample> MakeAsync(string language, string folder)
    {
        var source = Source(language);
        switch (language)
        {
            case "python":
                Require("/usr/bin/protoc", "/usr/bin/grpc_python_plugin", "/usr/lib/python3/dist-packages/grpc");
                await Shell.RunAsync(source, $"./generate.sh {folder}");
                return new Sample(
                    ["/usr/bin/python3", Path.Combine(source, "client.py")],
                    new Dictionary<string, string> { ["MICROKERNEL_GENERATED"] = folder });
            case "typescript":
                Require("/usr/bin/npm");
                await Shell.RunAsync(folder, $"""
                    cp {source}/*.json {source}/*.ts .
                    export PROTOS={Path.Combine(Repository.Root, "proto")}
                    npm install --no-audit --no-fund
                    npm run generate
                    npm run build
                    """);
                return new Sample(
                    ["/usr/bin/node", Path.Combine(folder, "build", "client.js")],
                    new Dictionary<string, string> { ["PROTOS"] = Path.Combine(Repository.Root, "proto") });
            case "go":
                Require("/usr/bin/go", "/usr/bin/protoc-gen-go", "/usr/bin/protoc-gen-go-grpc", "/usr/share/gocode/src/google.golang.org/grpc");
                await Shell.RunAsync(source, $"./build.sh {folder}");
                return new Sample([Path.Combine(folder, "client")], Nothing);
            default:
                return new Sample([Built], Nothing);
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
                async () => (await File.ReadAllTextAsync(log)).Contains('\n', StringComparison.Ordinal) || process.HasExited,
                "a line of the client");
            return await File.ReadAllTextAsync(log);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync();
        }
    }

    private static void Require(params IEnumerable<string> files) => Assert.SkipUnless(
        files.All(Path.Exists), $"not installed: {string.Join(" ", files.Where(file => !Path.Exists(file)))} (make deps)");

    private Dictionary<string, string> Merge(IReadOnlyDictionary<string, string> connection) => new(Variables.Concat(connection));
}
