using Grpc.Core;
using Microkernel.Manifests;
using Microkernel.V1;

namespace Microkernel.Core.Api;

/// <summary>Parses manifests for clients that have no parser of their own.</summary>
internal static class ManifestParser
{
    /// <summary>Less than mkctl reads: the memory is the core's.</summary>
    public const int CharactersMax = 1 << 20;

    /// <summary>Returns the objects of a text, or its mistakes.</summary>
    /// <exception cref="RpcException">INVALID_ARGUMENT: the text is too long.</exception>
    public static ReadManifestsResponse Read(string text)
    {
        if (text.Length > CharactersMax)
        {
            throw new RpcException(new Status(StatusCode.InvalidArgument,
                $"text: {text.Length} characters: expected at most {CharactersMax}: send fewer objects at a time, or use mkctl apply"));
        }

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
