using Grpc.Core;

namespace Microkernel.Kernel.Drivers;

/// <summary>
/// Recognizes calls that gRPC itself refused as too large: the called program never saw them, and never will.
/// </summary>
internal static class MessageTooLarge
{
    /// <summary>Tells it by the words of gRPC in C#, and in C, Python, Go and Java.</summary>
    public static bool Is(Status status) => status.StatusCode == StatusCode.ResourceExhausted &&
        (status.Detail.Contains("exceeds the maximum configured message size", StringComparison.OrdinalIgnoreCase) ||
            status.Detail.Contains("message larger than max", StringComparison.OrdinalIgnoreCase) ||
            status.Detail.Contains("exceeds maximum", StringComparison.OrdinalIgnoreCase));
}
