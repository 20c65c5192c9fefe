using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;
using Object = Microkernel.V1.Object;

namespace Microkernel.Drill;

/// <summary>The read-only queries that one drill makes of the cluster. Nothing here changes anything.</summary>
internal sealed class ClusterQueries(CoreClients core, AnswerCache answers, RunDrillRequest drill, CancellationToken ct)
{
    private const int QuestionsAtOnce = 100, AgentsAtOnce = 4;

    /// <summary>Somebody waits for a preview, so it leaves further agents to the drill that follows.</summary>
    private const int PreviewAgentsMax = 20;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<(string Node, string Resource), Task<CheckAgentResponse>> _agents = new();
    private readonly Dictionary<(string Node, HostQuestion Question), HostFact> _facts = [];
    private readonly Dictionary<string, AgentInfo> _descriptions = [];
    private long _revision, _secrets;
    private ulong _basis;
    private int _newAgents;

    public bool IsPreview => drill.Preview;

    public PreviewScope? Scope => IsPreview ? drill.Scope : null;

    /// <summary>Whether what earlier drills found on the hosts is good enough.</summary>
    public bool ReusesFacts { get; init; }

    public CancellationToken Cancellation => ct;

    private CallOptions Options => new(deadline: DateTime.UtcNow + CallTimeout, cancellationToken: ct);

    public async Task<DrillSnapshot> SurveyAsync()
    {
        answers.Trim();
        var last = await core.Drills.GetDrillAsync(new GetDrillRequest(), Options);
        _basis = last.Basis;
        var listed = await core.Objects.ListAsync(new ListRequest(), Options);
        var objects = listed.Objects.ToDictionary(one => one.Title(), StringComparer.Ordinal);
        (_revision, _secrets) =
            (listed.Revision, listed.Objects.Where(one => one.Secret is not null).Sum(one => one.Metadata.Revision));
        foreach (var gone in drill.Deleted)
        {
            objects.Remove($"{(Kinds.TryGet(gone.Kind, out var kind) ? kind.Name : gone.Kind)}/{gone.Name}");
        }

        foreach (var supposed in drill.Objects.Where(one => one.Metadata is not null))
        {
            if (objects.GetValueOrDefault(supposed.Title())?.Spec()?.SaysTheSameAs(supposed.Spec()!) == true)
            {
                continue;
            }

            objects[supposed.Title()] =
                new Object(supposed) { Metadata = new ObjectMeta(supposed.Metadata) { Revision = 0 } };
        }
        var status = await core.Cluster.GetStatusAsync(new GetStatusRequest(), Options);
        return new DrillSnapshot(status, [.. objects.Values], last.Voters) { Proofs = last.Report?.Proofs ?? [] };
    }

    /// <summary>Whether the cluster has changed since the survey.</summary>
    public async Task<bool> HasChangedAsync() =>
        (await core.Drills.GetDrillAsync(new GetDrillRequest(), Options)).Basis != _basis;

    /// <summary>
    /// The plan for the loss of a node, or for null as things are; with resources kept from some nodes.
    /// </summary>
    public async Task<GetPlanResponse> PlanAsync(string? lost, IEnumerable<(string Resource, string Node)> bans)
    {
        var request =
            new GetPlanRequest { Objects = { drill.Objects }, Deleted = { drill.Deleted }, WithoutObstacles = true };
        if (lost is not null)
        {
            request.LostNodes.Add(lost);
        }

        request.Objects.Add(bans.Select((ban, index) => new Object
        {
            Metadata = new ObjectMeta { Name = $"failed-start-{index + 1}.drill" },
            Location = new LocationSpec { Resource = ban.Resource, Node = ban.Node, Score = Scores.MinusInfinity },
        }));
        return await core.Operations.GetPlanAsync(request, Options);
    }

    /// <exception cref="RpcException">The node's core or sidecar does not answer.</exception>
    public async Task<ExamineNodeResponse> OwnViewAsync(string node, IEnumerable<string> peers) =>
        await core.Drills.ExamineNodeAsync(
            new ExamineNodeRequest { Node = node, Problems = true, Peers = { peers } }, Options);

    /// <exception cref="RpcException">The node's core or sidecar does not answer.</exception>
    public async Task<HostFact> FactAsync(string node, HostQuestion question) =>
        (await FactsAsync(node, [question]))[0];

    /// <summary>The same for what a declaration names. Only these facts are kept: previews ask no others.</summary>
    public Task<HostFact> DeclaredFactAsync(string node, HostQuestion question) => answers.LastOrAskAsync(
        ReusesFacts, $"fact {node} {question.ToByteString().ToBase64()}", () => FactAsync(node, question));

    /// <exception cref="RpcException">The node's core or sidecar does not answer.</exception>
    public async Task<IReadOnlyList<HostFact>> FactsAsync(string node, IReadOnlyList<HostQuestion> questions)
    {
        foreach (var batch in questions.Where(one => !_facts.ContainsKey((node, one))).Chunk(QuestionsAtOnce))
        {
            var answer = await core.Drills.ExamineNodeAsync(
                new ExamineNodeRequest { Node = node, Questions = { batch } }, Options);
            foreach (var (question, fact) in batch.Zip(answer.Facts))
            {
                _facts[(node, question)] = fact;
            }
        }

        return [.. questions.Select(question => _facts[(node, question)])];
    }

    /// <summary>A node's available memory; without a type if its sidecar is too old to know the question.</summary>
    public async Task<HostFact> MemoryAsync(string node)
    {
        var question = new HostQuestion { Kind = Kind.Memory };
        try
        {
            return await FactAsync(node, question);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.InvalidArgument)
        {
            _facts[(node, question)] = new HostFact();
            return new HostFact();
        }
    }

    /// <summary>Whether running services are examined on a node. A preview has no time for that.</summary>
    public async Task<bool> ComparesServicesAsync(string node) => !IsPreview && (await MemoryAsync(node)).Exists();

    /// <summary>The description of a resource agent; an empty one where the node gives none.</summary>
    public async Task<AgentInfo> DescriptionAsync(string node, string agent)
    {
        if (_descriptions.TryGetValue(agent, out var known))
        {
            return known;
        }

        try
        {
            var request = new GetAgentRequest { Node = node, Agent = agent };
            return _descriptions[agent] = (await answers.LastOrAskAsync(
                ReusesFacts, $"description {agent}", () => core.Drivers.GetAgentAsync(request, Options).ResponseAsync))
                .Agent;
        }
        catch (RpcException) when (!ct.IsCancellationRequested)
        {
            return _descriptions[agent] = new AgentInfo();
        }
    }

    /// <exception cref="RpcException">The node's core or driver does not answer.</exception>
    public Task<CheckAgentResponse> AgentAsync(string node, Object resource) =>
        _agents.GetOrAdd((node, resource.Name()), _ => AskAgentAsync(node, resource));

    /// <summary>
    /// What a device says to a node; a question that could not be put is not answered, with the reason.
    /// </summary>
    public async Task<CheckFenceStepResponse> DeviceAsync(string node, Object level, int index, Object device)
    {
        if (level.Metadata.Revision == 0 || device.Metadata.Revision == 0)
        {
            return new CheckFenceStepResponse { Reason = "it is not declared yet" };
        }

        var request = new CheckFenceStepRequest
        {
            Node = node,
            Level = level.Name(),
            DeviceIndex = (uint)index,
            Revision = _revision,
            ReuseAnswer = drill.Periodic || drill.ReuseAnswers || drill.Preview,
        };
        var declared = EffectiveFenceDevice.Of(device.FenceDevice);
        try
        {
            return await answers.GetAsync(
                drill,
                $"device {node} {level.Name()} {index} {level.Metadata.Revision} {device.Metadata.Revision} {_secrets}",
                // Many devices allow a single session.
                ("device " + device.Name(), AtOnce: 1),
                async () => await core.Drills.CheckFenceStepAsync(
                    request, Options.WithDeadline(DateTime.UtcNow + CallTimeout + declared.Timeout)),
                answer => answer.Answer == Answer.On, ct);
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            return new CheckFenceStepResponse { Reason = e.Status.Detail };
        }
    }

    private async Task<CheckAgentResponse> AskAgentAsync(string node, Object resource)
    {
        var spec = resource.Resource;
        var definition = new ResourceSpec
        {
            Agent = spec.Agent,
            Parameters = { spec.Parameters },
            SecretParameters = { spec.SecretParameters },
            Clone_ = spec.Clone_,
        };
        var key = $"agent {node} {resource.Name()} {definition.ToByteString().ToBase64()} {_secrets}";
        var isTooMuch = IsPreview && !answers.Has(key) && Interlocked.Increment(ref _newAgents) > PreviewAgentsMax;
        if (resource.Metadata.Revision == 0 || isTooMuch)
        {
            return new CheckAgentResponse();
        }

        var request = new CheckAgentRequest { Node = node, Resource = resource.Name(), Revision = _revision };
        // Before a preview blames a host, it asks again what had a bad answer.
        var reuse = IsPreview && !ReusesFacts ? new RunDrillRequest { ReuseAnswers = true } : drill;
        // A preview must not queue behind all questions of a drill.
        return await answers.GetAsync(
            reuse, key, ($"agents of {node} {IsPreview}", AgentsAtOnce),
            async () => await core.Drills.CheckAgentAsync(request, Options),
            answer => answer is { Missing: "", Objection: "" }, ct);
    }
}
