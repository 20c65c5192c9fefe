using Grpc.Core;
using Microkernel.Drill.Hosts;
using Microkernel.Drill.Hosts.Services;
using Microkernel.Driver;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Drill;

/// <summary>The calls of DrillService that the core passes on.</summary>
internal sealed class DrillGrpcService(
    IDriverSession session, AnswerCache answers, HostCommands commands, HostInspector facts, TimeProvider time)
    : DrillService.DrillServiceBase, IDisposable
{
    private const int QuestionsMax = 1000, AttemptsMax = 3;

    private readonly SemaphoreSlim _turn = new(1);

    public bool IsBusy => _turn.CurrentCount == 0 || commands.AnyRuns || facts.IsLooking;

    public override async Task<RunDrillResponse> RunDrill(RunDrillRequest request, ServerCallContext context)
    {
        var ct = context.CancellationToken;
        if (!request.Preview && request.Objects.Count + request.Deleted.Count > 0)
        {
            throw new RpcException(
                new Status(StatusCode.InvalidArgument, "objects, deleted: expected none, unless preview is set"));
        }

        // A preview has somebody waiting, and asks little.
        if (request.Preview)
        {
            return new RunDrillResponse { Report = await PreviewAsync(request, ct) };
        }

        await _turn.WaitAsync(ct);
        try
        {
            return new RunDrillResponse { Report = await RunAsync(request, ct) };
        }
        finally
        {
            _turn.Release();
        }
    }

    public override async Task<ExamineNodeResponse> ExamineNode(ExamineNodeRequest request, ServerCallContext context)
    {
        var ct = context.CancellationToken;
        if (request.Questions.Count > QuestionsMax)
        {
            throw new RpcException(new Status(
                StatusCode.InvalidArgument,
                $"questions: got {request.Questions.Count}, expected at most {QuestionsMax}"));
        }

        var response = new ExamineNodeResponse { Facts = { await facts.FindAsync(request.Questions, ct) } };
        using var core = new CoreClients(session);
        if (request.Problems)
        {
            if (LocalPacemaker.Runs)
            {
                response.Problems.Add(RivalPacemaker.On(session.Node));
            }

            response.Problems.Add(await LocalView.ProblemsAsync(core, ct));
            response.Problems.Add(await OwnUnits.ProblemsAsync(session.Node, ct));
        }

        response.Unreached.Add(await LocalView.UnreachedAsync(core, request.Peers, ct));
        return response;
    }

    public override Task<StartHostCommandResponse> StartHostCommand(
        StartHostCommandRequest request, ServerCallContext context)
    {
        commands.Start(request.Id, request.Command);
        return Task.FromResult(new StartHostCommandResponse());
    }

    public override Task<GetHostCommandResponse> GetHostCommand(
        GetHostCommandRequest request, ServerCallContext context) =>
        Task.FromResult(commands.Read(request.Id, request.Offset));

    public void Dispose()
    {
        _turn.Dispose();
        answers.Dispose();
    }

    /// <summary>It examines the hosts again only before it blames one, which may have been repaired since.</summary>
    private async Task<DrillReport> PreviewAsync(RunDrillRequest request, CancellationToken ct)
    {
        using var core = new CoreClients(session);
        var report = await DrillRun.RunAsync(
            new ClusterQueries(core, answers, request, ct) { ReusesFacts = true }, answers.Interval, time);
        return report.Findings.Any(one => one is { Check: DrillCheck.Target, Weight: DrillWeight.Obstacle })
            ? await DrillRun.RunAsync(new ClusterQueries(core, answers, request, ct), answers.Interval, time)
            : report;
    }

    /// <summary>A service that moves during a drill seems to be in its own way, so that drill is repeated.</summary>
    private async Task<DrillReport> RunAsync(RunDrillRequest request, CancellationToken ct)
    {
        using var core = new CoreClients(session);
        for (var attempt = 1; ; attempt++)
        {
            var queries = new ClusterQueries(core, answers, request, ct);
            var report = await DrillRun.RunAsync(queries, answers.Interval, time);
            if (attempt == AttemptsMax || !report.Findings.Any(one => one.Check == DrillCheck.Target)
                || !await queries.HasChangedAsync())
            {
                return report;
            }

            request = new RunDrillRequest(request) { ReuseAnswers = true };
        }
    }
}
