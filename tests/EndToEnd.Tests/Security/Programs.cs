using System.Diagnostics;

namespace Microkernel.Security.Tests.Cluster;

/// <summary>Runs the real programs.</summary>
public static class Programs
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    /// <summary>Starts a program that continues; its output goes to a file.</summary>
    public static Process Start(string program, string log, params string[] arguments) =>
        Start(program, log, new Dictionary<string, string>(), arguments);

    /// <summary>Starts a program that continues, with further environment variables.</summary>
    public static Process Start(
        string program, string log, IReadOnlyDictionary<string, string> variables, params string[] arguments)
    {
        // The shell appends to the file: a pipe would have to be read.
        var start = new ProcessStartInfo("/bin/sh", ["-c", "log=$1; shift; exec \"$@\" >>\"$log\" 2>&1", "sh", log,
            Find(program), .. arguments]);
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        return Subprocess.Start(start);
    }

    /// <summary>Runs a program to its end.</summary>
    public static async Task<ProgramRun> RunAsync(
        string program, IReadOnlyDictionary<string, string> variables, params string[] arguments)
    {
        var start = new ProcessStartInfo(Find(program), arguments);
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        var ended = await Subprocess.RunAsync(start, Timeout);
        return new ProgramRun(ended.ExitCode, ended.Output, ended.Error);
    }

    private static string Find(string program) =>
        program == "etcdctl" || Path.IsPathRooted(program) ? program : TestedProgram.PathOf(program);
}

/// <summary>What a program ended with.</summary>
public sealed record ProgramRun(int ExitCode, string Output, string Error)
{
    public ProgramRun Succeeded()
    {
        Assert.True(ExitCode == 0, $"exit code {ExitCode}: {Output} {Error}");
        return this;
    }
}
