using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Cli.Terminals;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.Model.Validation;

namespace Microkernel.Cli.Manifests;

/// <summary>Reads manifests from files, folders and standard input; finds what is wrong before any is sent.</summary>
internal static class ManifestFiles
{
    private const string StandardInput = "-";
    private static readonly string[] Extensions = [".yaml", ".yml", ".json"];

    /// <summary>Reads and checks everything that <c>-f</c> names.</summary>
    /// <param name="session">The command's session, for standard input.</param>
    /// <param name="paths">Files, folders or <c>-</c>.</param>
    /// <exception cref="CommandFailure">A file is missing or not understood; all that is wrong is listed.</exception>
    public static IReadOnlyList<Manifest> Read(CommandSession session, IEnumerable<string> paths)
    {
        var manifests = new List<Manifest>();
        var problems = new List<string>();
        foreach (var file in paths.SelectMany(Expand))
        {
            try
            {
                manifests.AddRange(ReadFile(session, file));
            }
            catch (ManifestException e)
            {
                problems.AddRange(e.Problems.Select(p => p.ToString()));
            }
        }

        // The cluster may hold what an earlier version accepted, and only the cluster knows whether it does.
        problems.AddRange(SavedManifests.AreOfAll(manifests) ? [] : manifests.SelectMany(Check));
        problems.AddRange(manifests.GroupBy(m => m.Object.Title()).SelectMany(Repeated));
        if (problems.Count > 0)
        {
            throw new CommandFailure(
                ExitCodes.Refused, $"{Count(problems.Count, "problem")} in the manifests; nothing was sent.",
                "Fix the lines named above and apply again.", problems);
        }

        CheckTogether(manifests);
        return manifests.Count > 0
            ? manifests
            : throw new CommandFailure(ExitCodes.Usage, $"-f: {string.Join(", ", paths)}: there is no object in it.");
    }

    /// <summary>Refuses what one request has no room for: several files may be too much where each is not.</summary>
    private static void CheckTogether(List<Manifest> manifests)
    {
        const string Next = "Apply them in parts, beginning with the objects that others refer to.";
        if (manifests.Count > ManifestLimits.ObjectsMax)
        {
            throw new CommandFailure(
                ExitCodes.Refused,
                $"There are {manifests.Count} objects; one apply takes at most {ManifestLimits.ObjectsMax}.", Next);
        }

        var bytes = new V1.ApplyRequest { Objects = { manifests.Select(m => m.Object) } }.CalculateSize();
        if (bytes > ManifestLimits.BytesMax)
        {
            var largest = manifests.MaxBy(m => m.Object.CalculateSize())!;
            throw new CommandFailure(
                ExitCodes.Refused,
                $"The objects have {bytes} bytes; one apply takes at most {ManifestLimits.BytesMax}.", Next,
                [
                    $"{largest.File}:{largest.Line}: {largest.Object.Title()}, the largest, has {largest.Object.CalculateSize()}",
                ]);
        }
    }

    private static IEnumerable<string> Repeated(IGrouping<string, Manifest> same) => same.Skip(1).Select(again =>
        new ManifestProblem(
            again.File, again.Line, 1, string.Empty, null,
            $"{same.Key} is declared twice, first at {same.First().File}:{same.First().Line}",
            "one of them, or another name").ToString());

    private static IEnumerable<Manifest> ReadFile(CommandSession session, string file)
    {
        if (file == StandardInput)
        {
            return ManifestReader.Read(session.Terminal.In, Terminal.InName);
        }

        using var stream = File.OpenRead(file);
        return ManifestReader.Read(stream, file);
    }

    private static IEnumerable<string> Check(Manifest manifest)
    {
        if (manifest.Object.SpecCase == V1.Object.SpecOneofCase.Secret)
        {
            // Values that were left out stay as they are: only the cluster knows whether there are any.
            yield break;
        }

        foreach (var problem in ObjectValidator.Validate(manifest.Object))
        {
            var (line, column) = manifest.Locate(problem.Path);
            yield return new ManifestProblem(
                manifest.File, line, column, problem.Path, problem.Value, problem.Message, problem.Expected).ToString();
        }
    }

    private static IEnumerable<string> Expand(string path)
    {
        if (path == StandardInput || File.Exists(path))
        {
            return [path];
        }

        if (!Directory.Exists(path))
        {
            throw CommandFailure.Usage("-f", path, "a file, a folder, or - for standard input");
        }

        var files = Directory.EnumerateFiles(path)
            .Where(f => Extensions.Contains(Path.GetExtension(f), StringComparer.OrdinalIgnoreCase))
            .Order(StringComparer.Ordinal).ToList();
        return files.Count > 0
            ? files
            : throw CommandFailure.Usage(
                "-f", path, $"a folder with files that end in {string.Join(", ", Extensions)}");
    }

    private static string Count(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";
}
