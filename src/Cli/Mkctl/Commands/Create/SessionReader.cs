using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Create;

/// <summary>Lets a recipe read the cluster through a command's connection.</summary>
internal sealed class SessionReader(CommandSession session) : IClusterReader
{
    public Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation) =>
        DeclaredObjects.ListAsync(session, null, cancellation);

    public Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) =>
        session.ReadStatusAsync("Reading", cancellation);

    public Task<InstructResourceResponse> InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) =>
        StorageCalls.TryInstructAsync(session, request, cancellation);
}
