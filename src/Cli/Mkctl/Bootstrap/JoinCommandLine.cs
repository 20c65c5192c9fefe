using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Bootstrap;

/// <summary>The command line by which a new host joins.</summary>
internal static class JoinCommandLine
{
    /// <summary>Makes a token for one host and returns <c>mkctl join TOKEN</c>.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="node">Name that the node shall have; null for the host's own.</param>
    /// <param name="isWitness">Whether it shall run no resources.</param>
    /// <param name="lifetime">How long the line is good; null for an hour.</param>
    /// <param name="cancellation">Ends it.</param>
    public static async Task<string> CreateAsync(
        CommandSession session, string? node, bool isWitness, TimeSpan? lifetime, CancellationToken cancellation)
    {
        var request = new CreateTokenRequest
        {
            Role = "node",
            Name = node ?? string.Empty,
            Lifetime = lifetime is { } time ? Duration.FromTimeSpan(time) : null,
        };
        var answer = await session.CallAsync(
            "Making a token",
            (invoker, options) => new IdentityService.IdentityServiceClient(invoker).CreateTokenAsync(request, options),
            cancellation);
        return $"mkctl join {answer.Token}{(node is null ? "" : $" --node {node}")}{(isWitness ? " --witness" : "")}";
    }
}
