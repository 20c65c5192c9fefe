using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Kernel.Threading;
using Microkernel.V1;

namespace Microkernel.Api.Drills;

/// <summary>Puts admission's questions to a host by the calls of the drill.</summary>
internal sealed class HostChecks(
    DrillRouter drills, DrillDriverChecks driverChecks, KernelContext kernel, TimeProvider time) : IHostChecks
{
    /// <summary>A command waits for it.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);

    public async Task<string> ObjectionAsync(string node, string resource, CancellationToken ct)
    {
        var request = new CheckAgentRequest { Node = node, Resource = resource };
        var call = drills.OnAsync(
            node, (other, options) => other.CheckAgentAsync(request, options),
            () => kernel.InvokeAsync(() => driverChecks.AskAgentAsync(request, ct)), ct);
        return (await AnswerAsync(call, ct))?.Objection ?? "";
    }

    public async Task<bool> RunsCommandAsync(string node, string id, CancellationToken ct)
    {
        // The exit code comes only with the end of the output.
        var request = new GetHostCommandRequest { Node = node, Id = id, Offset = int.MaxValue };
        var call = drills.ToSidecarAsync(node, (client, options) => client.GetHostCommandAsync(request, options), ct);
        return await AnswerAsync(call, ct) is { Started: true, HasExitCode: false };
    }

    private async Task<T?> AnswerAsync<T>(Task<T> call, CancellationToken ct)
    {
        try
        {
            return await call.WaitAsync(Timeout, time, ct);
        }
        catch (Exception e) when (e is RpcException or TimeoutException)
        {
            return default;
        }
    }
}
