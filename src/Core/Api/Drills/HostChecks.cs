using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Api.Calls;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Api.Drills;

/// <summary>Puts admission's questions to a host by the calls of the drill and of its drivers.</summary>
internal sealed class HostChecks(
    DrillRouter drills, DrillDriverChecks driverChecks, GuestDrivers guests, KernelContext kernel,
    TimeProvider time) : IHostChecks, IDisposable
{
    /// <summary>A command waits for it.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(8);

    /// <summary>Each runs programs on its host, and one manifest may change all guests.</summary>
    private readonly SemaphoreSlim _guestChecks = new(8);

    public void Dispose() => _guestChecks.Dispose();

    public async Task<string> ObjectionAsync(string node, string resource, CancellationToken ct)
    {
        var request = new CheckAgentRequest { Node = node, Resource = resource };
        var call = drills.OnAsync(
            node, (other, options) => other.CheckAgentAsync(request, options),
            () => kernel.InvokeAsync(() => driverChecks.AskAgentAsync(request, ct)), ct);
        return (await AnswerAsync(call, ct))?.Objection ?? "";
    }

    /// <remarks>The driver refuses a malformed parameter, which the agent's own check has named before.</remarks>
    public async Task<string?> GuestObstacleAsync(string node, V1.Object guest, CancellationToken ct)
    {
        var request = new DescribeGuestHostRequest { Node = node, Guest = guest.InstanceName() };
        request.Parameters.Add(guest.Resource.Parameters);
        return (await AnswerAsync(AskAsync(), ct))?.Obstacle;

        async Task<DescribeGuestHostResponse> AskAsync()
        {
            var deadline = time.DeadlineAfter(Timeout);
            await _guestChecks.WaitAsync(ct);
            try
            {
                return await guests.On(node).DescribeGuestHostAsync(request, null, deadline, ct);
            }
            finally
            {
                _guestChecks.Release();
            }
        }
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
