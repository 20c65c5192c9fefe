using Microkernel.Cli;
using Microkernel.Cli.Terminals;
using Microkernel.Linux;

namespace Microkernel.ThinMkctl;

/// <summary>Runs the everyday commands of mkctl, and becomes the full program for everything else.</summary>
internal static class Program
{
    /// <summary>Where the full program is, seen from this one: after a build, and once installed.</summary>
    private static readonly string[] FullPaths = ["full/mkctl", "../lib/microkernel/mkctl"];

    private static async Task<int> Main(string[] args)
    {
        var terminal = Terminal.OfProcess();
        if (MkctlApplication.ParseThin(args, terminal) is { } parsed)
        {
            MkctlApplication.SkipUnneededAuthorities(args);
            return await MkctlApplication.RunAsync(parsed, args, terminal, CancellationToken.None);
        }

        var folder = Path.GetDirectoryName(Environment.ProcessPath)!;
        var paths = Array.ConvertAll(FullPaths, path => Path.GetFullPath(path, folder));
        var full = Array.Find(paths, File.Exists) ?? paths[^1];
        var reason = ProgramReplacement.Execute(full, args);
        await terminal.Error.WriteLineAsync($"error: This command needs {full}: {reason}.");
        await terminal.Error.WriteLineAsync(
            "next: Install the package mkctl. To copy a single file to a host, take /usr/lib/microkernel/mkctl.");
        return ExitCodes.Failed;
    }
}
