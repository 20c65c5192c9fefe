using System.Text;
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
        using var input = new StreamReader(Console.OpenStandardInput(), Encoding.UTF8);
        Console.Out.Write(Convert.ToBase64String(Read(input.ReadToEnd()).ToByteArray()));
        return 0;
    }

    /// <summary>Returns the objects of a text, or its mistakes.</summary>
    public static ReadManifestsResponse Read(string text)
    {
        try
        {
            return new ReadManifestsResponse { Objects = { ManifestReader.Read(text).Select(ObjectOf) } };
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
