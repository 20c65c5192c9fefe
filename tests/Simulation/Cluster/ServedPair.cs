using System.Collections.Concurrent;
using Google.Protobuf;
using Microkernel.Api.Services;
using Microkernel.Api.StatusReporting;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using Driver = Microkernel.Driver.V1;

namespace Simulation.Cluster;

/// <summary>Two simulated hosts whose real API any thread may call. Their time passes only during calls.</summary>
public sealed class ServedPair : IDisposable
{
    private readonly BlockingCollection<Action<Stage>> _work = [];
    private readonly Task _world;

    /// <summary>Boots them.</summary>
    public ServedPair() => _world = Task.Factory.StartNew(
        Run, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    /// <summary>Gets the actions that fail, as "start web@n2".</summary>
    public HashSet<string> Failing { get; } = [];

    /// <summary>Gets what the agents have changed since the last rest, as "stop a@n1, start a@n2".</summary>
    public string Actions => Do(stage => stage.Actions);

    /// <summary>Returns where a resource is really active; a star marks the promoted instance.</summary>
    public string PlacesOf(string resource) => Do(stage => string.Join(' ', stage.Bench.Active
        .Where(one => one.Resource == resource).Select(one => one.Node + (one.IsPromoted ? "*" : ""))));

    /// <summary>Declares objects, written as "KIND NAME = FIELDS; ...".</summary>
    public void Declare(string objects) => Do(stage => stage.Then(objects));

    /// <summary>Lets the cluster come to rest.</summary>
    public void Rest() => Do(stage => stage.Rest().Mark());

    /// <summary>Has each start of a resource take some seconds.</summary>
    public void Slow(string resource, int seconds) => Do(stage => stage.Bench.Milliseconds = request =>
        request.Resource == resource && request.Action == Driver.ResourceAction.Start ? 1000 * seconds : null);

    /// <summary>Cuts the power of n2, and waits until n1 has taken over.</summary>
    public void LoseSecondHost() => Do(stage => stage.Break("n2").Wait(90).Rest());

    /// <summary>Cuts the power of n2, whose fence device fails, so that n1 has no quorum.</summary>
    public void LoseQuorum() => Do(stage => stage.Then("FenceDevice power = agent: fence_dead").Break("n2").Wait(15));

    /// <summary>Calls the core of n1.</summary>
    public IMessage Call(IMessage request) =>
        Do(stage => stage.Script.Ask(stage["n1"], core => AnswerAsync(core, request)));

    /// <inheritdoc/>
    public void Dispose()
    {
        _work.CompleteAdding();
        _world.GetAwaiter().GetResult();
        _work.Dispose();
    }

    private static async Task<IMessage> AnswerAsync(SimulatedCore core, IMessage request) => request switch
    {
        ApplyRequest one => await core.Create<ObjectServiceImpl>().Apply(one, Script.Call),
        DeleteRequest one => await core.Create<ObjectServiceImpl>().Delete(one, Script.Call),
        ListRequest one => await core.Create<ObjectServiceImpl>().List(one, Script.Call),
        GetRequest one => await core.Create<ObjectServiceImpl>().Get(one, Script.Call),
        GetStatusRequest one => await core.Create<ClusterServiceImpl>().GetStatus(one, Script.Call),
        GetPlanRequest one => await core.Operations.GetPlan(one, Script.Call),
        WaitRequest one => await core.Operations.Wait(one, Script.Call),
        MoveRequest one => await core.Operations.Move(one, Script.Call),
        RestartRequest one => await core.Operations.Restart(one, Script.Call),
        CancelRequest one => await core.Operations.Cancel(one, Script.Call),
        SetStandbyRequest one => await core.Operations.SetStandby(one, Script.Call),
        FenceRequest one => await core.Operations.Fence(one, Script.Call),
        SetLeaveRequest one => await core.Operations.SetLeave(one, Script.Call),
        _ => throw new Grpc.Core.RpcException(new(Grpc.Core.StatusCode.Unimplemented, request.Descriptor.Name)),
    };

    private T Do<T>(Func<Stage, T> work)
    {
        Stage? given = null;
        var result = new Task<T>(() => work(given!), TaskCreationOptions.RunContinuationsAsynchronously);
        _work.Add(stage =>
        {
            given = stage;
            result.RunSynchronously(TaskScheduler.Default);
        });
        Task.WhenAny(result, _world).Unwrap().GetAwaiter().GetResult();
        return result.Result;
    }

    private void Run()
    {
        var scenario = new Scenario(nameof(ServedPair), Hosts: 2, Hazards.None, Serve);
        using var world = new ClusterWorld(new() { Seed = 1, Hosts = 2, Hazards = Hazards.None, Scenario = scenario });
        world.Run();
    }

    private void Serve(Script script)
    {
        var stage = new Stage(script);
        stage.Bench.Answer = (node, request) =>
            Failing.Contains($"{request.Action.ToString().ToLowerInvariant()} {request.Resource}@{node}")
                ? new() { Outcome = Driver.Outcome.Failed, ExitCode = 1, Reason = "no such file" }
                : null;
        foreach (var work in _work.GetConsumingEnumerable())
        {
            work(stage);
        }
    }
}
