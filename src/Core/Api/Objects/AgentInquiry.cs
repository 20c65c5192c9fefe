using Grpc.Core;
using Microkernel.Api.Admitting;
using Microkernel.Kernel;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Node.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>
/// Gathers what the agents say about a change. A witness runs no resources, so it has a host check those.
/// </summary>
internal sealed class AgentInquiry(
    AgentChecker checker, NodeSurvey survey, INodeClients nodes, NodeIdentity self, TimeProvider time)
{
    private static readonly TimeSpan HostTimeout = TimeSpan.FromSeconds(30);

    public async Task<AgentFindings> AskAsync(
        ClusterSnapshot before, ClusterSnapshot after, List<Object> changed, Dictionary<string, AgentInfo> described,
        ApplyRequest request, CancellationToken ct)
    {
        var asksHost = AgentChecker.IsWitness(before, self.Node)
            && changed.Exists(one => one.Resource is not null && AgentChecker.IsNew(before, one));
        var found = (asksHost ? await TryHostAsync(before, changed, request, ct) : null)
            ?? await checker.CheckResourcesAsync(before, changed, request.Strict, request.Force, ct);
        await checker.CheckDevicesAsync(before, changed, found, ct);

        // A cut-over declares the services as Pacemaker runs them.
        var misspelt =
            from one in CutOverRule.Adopts(before, after) ? [] : changed
            let agent = described.GetValueOrDefault(AgentLookup.AgentOf(before, one) ?? "")
            where agent is not null
            from problem in MisspeltParameters.Of(one, before.Find(one.SpecCase, one.Name()), agent)
            select problem;
        foreach (var problem in misspelt)
        {
            var refusal = problem with { Message = $"{problem.Message}. If the agent takes both, use --force" };
            found.Forcible.AddRange(request.Force ? [] : [refusal]);
            found.Risks.Add($"a parameter of {problem.Name} looks misspelt: {problem.Message}");
        }

        return found;
    }

    /// <summary>Answers a witness.</summary>
    public async Task<CheckAgentsResponse> AnswerAsync(
        ClusterSnapshot snapshot, CheckAgentsRequest request, CancellationToken ct)
    {
        var found = await checker.CheckResourcesAsync(snapshot, request.Changed, request.Strict, request.Force, ct);
        return new CheckAgentsResponse
        {
            Problems = { found.Problems.Select(problem => problem.AsWarning()) },
            Forcible = { found.Forcible.Select(problem => problem.AsWarning()) },
            Risks = { found.Risks },
            Warnings = { found.Warnings },
        };
    }

    /// <summary>Returns null if no host answers.</summary>
    private async Task<AgentFindings?> TryHostAsync(
        ClusterSnapshot snapshot, List<Object> changed, ApplyRequest request, CancellationToken ct)
    {
        var answering = await survey.AskAsync(snapshot, new CheckRequest(), ct);
        var host = OnlineNodes.With(snapshot, Driver.V1.Capability.Resources)
            .FirstOrDefault(node => answering.ContainsKey(node) && !AgentChecker.IsWitness(snapshot, node));
        if (host is null)
        {
            return null;
        }

        var question = new CheckAgentsRequest
        {
            Revision = snapshot.Revision,
            Changed = { changed },
            Strict = request.Strict,
            Force = request.Force,
        };
        try
        {
            var answer = await nodes.For(host)
                .CheckAgentsAsync(question, deadline: time.DeadlineAfter(HostTimeout), cancellationToken: ct);
            return new(
                [.. answer.Problems.Select(ProblemOf)], [.. answer.Forcible.Select(ProblemOf)], [.. answer.Risks],
                [.. answer.Warnings]);
        }
        catch (Exception e) when (e is RpcException or KeyNotFoundException && !ct.IsCancellationRequested)
        {
            return null;
        }
    }

    private static FieldProblem ProblemOf(FieldWarning sent) =>
        new(sent.About.Kind, sent.About.Name, sent.Path, null, sent.Message);
}
