using Google.Protobuf;
using Microkernel.Manifests;
using Microkernel.V1;

namespace Microkernel.Cli.Manifests;

/// <summary>
/// Answers ReadManifests of the API for a core, which has no reader: the text comes on standard input, and the response
/// goes to standard output in base64.
/// </summary>
internal static class ReadManifestsFilter
{
    /// <summary>The only argument; no command for people.</summary>
    public const string Argument = "--read-manifests";

    public static int Run()
    {
        using var input = Console.OpenStandardInput();
        var response = Read(() => ManifestReader.Read(input));
        Console.Out.Write(Convert.ToBase64String(response.ToByteArray()));
        return 0;
    }

    /// <summary>Returns the objects of a text, or its mistakes.</summary>
    public static ReadManifestsResponse Read(string text) => Read(() => ManifestReader.Read(text));

    private static ReadManifestsResponse Read(Func<IReadOnlyList<Manifest>> read)
    {
        try
        {
            return new ReadManifestsResponse { Objects = { read().Select(ObjectOf) } };
        }
        catch (ManifestException e)
        {
            return new ReadManifestsResponse { Mistakes = { e.Problems.Select(MistakeOf) } };
        }
    }

    private static WrittenObject ObjectOf(Manifest manifest) => new()
    {
        Object = manifest.Object,
        Line = (uint)manifest.Line,
        FieldLines = { manifest.Positions.ToDictionary(field => field.Key, field => (uint)field.Value.Line) },
    };

    private static ManifestMistake MistakeOf(ManifestProblem problem) => new()
    {
        Line = (uint)problem.Line,
        Path = problem.Path,
        Message = problem.Message + (problem.Value is null ? "" : $", found '{problem.Value}'")
            + (problem.Expected is null ? "" : $"; expected {problem.Expected}"),
    };
}
