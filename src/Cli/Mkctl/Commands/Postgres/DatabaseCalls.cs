using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Volumes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Commands.Postgres;

/// <summary>The calls that the commands for databases share.</summary>
internal static class DatabaseCalls
{
    /// <summary>Returns the gateway of a database, also of one with its own configuration.</summary>
    public static ResourceStatus Find(GetStatusResponse status, string name) =>
        status.Resources.FirstOrDefault(one => one.Name == name && one.Agent == Databases.GatewayAgent)
        ?? throw DatabaseMembers.NotFound(name);

    /// <exception cref="CommandFailure">The gateway refuses.</exception>
    public static async Task<InstructResourceResponse> InstructAsync(
        CommandSession session, InstructResourceRequest request, CancellationToken cancellation)
    {
        var answer = await StorageCalls.TryInstructAsync(session, request, cancellation);
        return answer.Succeeded
            ? answer
            : throw new CommandFailure(ExitCodes.Refused, $"{request.Resource}: {answer.Reason}.");
    }
}
