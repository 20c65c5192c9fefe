using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Configuration;
using Microkernel.V1;

namespace Microkernel.Api.Objects;

/// <summary>
/// Has <c>mkctl</c> parse manifests for clients that have no parser of their own: a large text would stay in the core's
/// locked memory.
/// </summary>
internal sealed class ManifestParser(CoreOptions options, TimeProvider time)
{
    /// <summary>Less than mkctl reads from a file: the core holds text and response.</summary>
    public const int CharactersMax = 1 << 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Returns the objects of a text, or its mistakes.</summary>
    /// <exception cref="RpcException">INVALID_ARGUMENT: the text is too long. UNAVAILABLE: mkctl failed.</exception>
    public async Task<ReadManifestsResponse> ReadAsync(string text, CancellationToken ct)
    {
        if (text.Length > CharactersMax)
        {
            throw CallErrors.Invalid(
                $"text: {text.Length} characters: expected at most {CharactersMax}: send fewer objects at a time, or use mkctl apply");
        }

        using var timeout = new CancellationTokenSource(Timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct, timeout.Token);
        var run = new ToolRun
        {
            Path = options.Mkctl,
            Arguments = ["--read-manifests"],
            Environment = ToolEnvironment.CreateForDotNet(),
            Input = text,
            SeparateOutput = true,
            StandardOutputLimit = Limits.MessageBytes,
        };
        try
        {
            // What it printed is not passed on: it might quote a secret of the text.
            var result = await Tool.RunAsync(run, limit.Token);
            return result is { ExitCode: 0, StandardOutputCut: false }
                ? ReadManifestsResponse.Parser.ParseFrom(Convert.FromBase64String(result.StandardOutput))
                : throw Unavailable($"{options.Mkctl} {(result.ExitCode == 0 ? "printed too much" : result.Ending)}");
        }
        catch (Exception e) when (e is ToolStartException or FormatException or InvalidProtocolBufferException)
        {
            throw Unavailable(e.Message);
        }
    }

    private RpcException Unavailable(string reason) => CallErrors.Unavailable(
        $"{options.Node} cannot read manifests: {reason}. Install mkctl of the core's version there, or name it in the setting 'mkctl'");
}
