using Grpc.Core;
using Microkernel.Api.Calls;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Api.Admitting;

/// <summary>Asks the other cores directly. The store learns only after a timeout that a node is gone.</summary>
internal sealed class NodeSurvey(
    INodeClients nodes, NodeAgentCatalogue agents, HostAnswers host, MemberDirectory members, NodeIdentity self,
    TimeProvider time)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>The answers by node, with this one's. A node that is known to be lost is not waited for.</summary>
    public async Task<Dictionary<string, CheckResponse>> AskAsync(
        ClusterSnapshot snapshot, CheckRequest request, CancellationToken ct)
    {
        var own = host.OfAsync(request, ct);
        var asked = members.All.Select(member => member.Name)
            .Where(node => node != self.Node && MayAnswer(snapshot, node)).ToList();
        var answers = await Task.WhenAll(asked.Select(node => AskAsync(node, request, ct)));
        return asked.Append(self.Node).Zip(answers.Append(await own)).Where(one => one.Second is not null)
            .ToDictionary(one => one.First, one => one.Second!);
    }

    public static bool MayAnswer(ClusterSnapshot snapshot, string node) =>
        snapshot.Members.GetValueOrDefault(node)?.State is null or MemberState.Online
        || snapshot.Reports.GetValueOrDefault(node) is { Left: true };

    /// <summary>Whether a node answers that it does not have an agent.</summary>
    public async Task<bool> LacksAsync(string node, string agent, CancellationToken ct)
    {
        try
        {
            _ = node == self.Node
                ? await agents.DescribeAsync(agent, ct)
                : await new V1.NodeDriverService.NodeDriverServiceClient(nodes.To(node)).GetAgentAsync(
                    new() { Agent = agent }, deadline: time.DeadlineAfter(Timeout), cancellationToken: ct);
            return false;
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException)
        {
            return e is RpcException { StatusCode: StatusCode.NotFound };
        }
    }

    private async Task<CheckResponse?> AskAsync(string node, CheckRequest request, CancellationToken ct)
    {
        try
        {
            try
            {
                return await CheckAsync();
            }
            catch (RpcException e) when (e.StatusCode == StatusCode.Unavailable)
            {
                // An idle connection shows only now that its network is gone. The next one tries the other addresses.
                return await CheckAsync();
            }
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException)
        {
            return null;
        }

        // Only a node that is there is given the time that its drivers need.
        async Task<CheckResponse> CheckAsync()
        {
            var asksDrivers = request.Declarations.Count > 0;
            var answer = await CallAsync(asksDrivers ? new() : request, Timeout);
            return asksDrivers ? await CallAsync(request, Timeout + HostAnswers.DriverTimeout) : answer;
        }

        async Task<CheckResponse> CallAsync(CheckRequest question, TimeSpan limit) =>
            await nodes.For(node).CheckAsync(question, deadline: time.DeadlineAfter(limit), cancellationToken: ct);
    }
}
