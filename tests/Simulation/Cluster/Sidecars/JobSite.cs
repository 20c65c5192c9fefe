using Grpc.Core;
using Grpc.Core.Interceptors;
using Microkernel.Api.Calls;
using Microkernel.Api.Drills;
using Microkernel.Api.Jobs;
using Microkernel.Api.Objects;
using Microkernel.Api.Operations;
using Microkernel.Api.Services;
using Microkernel.Api.StatusReporting;
using Microkernel.Core.Drivers;
using Microkernel.Driver.V1;
using Microkernel.Manifests;
using Microkernel.Store;
using Microkernel.Store.Etcd;
using Microkernel.V1;
using Microkernel.Workflows;
using Microsoft.Extensions.Options;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Sidecars;

/// <summary>A cluster whose hosts run the product's job runner. No client stays for longer than its one call.</summary>
internal sealed class JobSite
{
    private readonly Script _script;

    /// <summary>How many more boundaries of steps pass before the runner's host is lost; negative for never.</summary>
    private int _untilLoss = -1;

    public JobSite(Script script)
    {
        _script = script;
        script.Settle();
        script.World.CoreStarting += Serve;
        foreach (var host in script.World.Hosts)
        {
            Serve(host.Core!);
            Install(host);
        }

        // The jobs sidecars become idle meanwhile.
        script.Wait(45);
    }

    public Dictionary<SimulatedHost, SimulatedDrill> Drills { get; } = [];

    public Dictionary<SimulatedHost, SimulatedDisks> Disks { get; } = [];

    /// <summary>The host that was lost during the last job.</summary>
    public SimulatedHost? Lost { get; private set; }

    /// <summary>The last job, as the most advanced core knows it.</summary>
    public Job Last => _script.World.Hosts.Select(host => host.Core?.Snapshot).MaxBy(now => now?.Revision) is { } latest
        && StoredJobs.Of(latest) is [.., var job] ? job : new Job { State = JobState.Running };

    /// <summary>Whether the leader's status shows a job.</summary>
    public bool IsListed => Status(_script.Leader).Pending.Any(pending => pending.Kind == PendingKind.Job);

    public static void ExpectSuccess(Job job) => Expect(job.State == JobState.Succeeded, $"this job succeeds: {job}");

    public void Start(JobSpec spec) =>
        _script.Ask(_script.Leader, core => core.Create<JobServiceImpl>().StartJob(new() { Spec = spec }, Call));

    public void Declare(params string[] manifests)
    {
        var objects = manifests.Select(text => ManifestReader.Read(text)[0].Object);
        _script.Ask(_script.Leader, core => core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { objects }, Force = true }, audit: null, core.Process.Ended));
    }

    public Job AwaitEnd()
    {
        for (var seconds = 0; seconds < 600 && Last.State == JobState.Running; seconds++)
        {
            _script.Wait(1);
        }

        Expect(Last.State != JobState.Running, $"this job ends: {Last}");
        return Last;
    }

    /// <summary>
    /// Runs a job again and again. Each time the runner's host loses its power at a later point: just before a step is
    /// recorded, or just after.
    /// </summary>
    public void LoseTheRunnerAtEachStep(int steps, Func<JobSpec> prepare, Action<Job> check)
    {
        for (var boundary = 0; boundary < 2 * steps; boundary++)
        {
            var spec = prepare();
            (_untilLoss, Lost) = (boundary, null);
            Start(spec);
            var job = AwaitEnd();
            _script.Wait(40);
            Expect(Lost is not null, $"a host is lost during {job}");
            check(job);
            _script.Settle();
        }
    }

    private static void Serve(SimulatedCore core)
    {
        JobService.BindService(core.Calls, core.Create<JobServiceImpl>());
        Microkernel.V1.ClusterService.BindService(core.Calls, core.Create<ClusterServiceImpl>());
        ObjectService.BindService(core.Calls, core.Create<ObjectServiceImpl>());
        OperationService.BindService(core.Calls, core.Operations);
        DrillService.BindService(core.Calls, core.Create<DrillServiceImpl>());
        NodeDriverService.BindService(core.Calls, new NodeDriverServiceImpl(
            core.Get<NodeForwarder>(), details: null!, core.Get<NodeAgentCatalogue>(), targets: null!, swapper: null!,
            upgrade: null!, core.Get<AgentCommandRunner>(), alerts: null!));
        Etcdserverpb.KV.BindService(
            core.Calls, new KvService(core.Get<IKeyValueStore>(), Options.Create(new StoreOptions())));
    }

    private void Install(SimulatedHost host)
    {
        Drills[host] = new SimulatedDrill(_script.World, host);
        Disks[host] = new SimulatedDisks(_script.World, host);
        host.InstallDriver(new("drill", Capability.Drill)
        {
            Extend = (driver, _) => DrillService.BindService(driver.Endpoint.Calls, Drills[host]),
        });
        host.InstallDriver(new("disks", Capability.Resources)
        {
            OwnClasses = ["drbd", "md"],
            Extend = (driver, _) => ResourceService.BindService(driver.Endpoint.Calls, Disks[host]),
        });
        host.InstallDriver(new("jobs", Capability.Jobs) { Extend = (driver, time) => Run(host, driver, time) });
    }

    private void Run(SimulatedHost host, SimulatedDriver sidecar, TimeProvider time)
    {
        var socket = new SimulatedCalls(
            _script.World, time, () => host.Core is { } core ? new Endpoint(core.Process, core.Calls) : null,
            isCut: _ => false);
        var runner = new JobRunner(
            socket.Intercept(new StepBoundaries(this, host)), node => node == host.Name && !sidecar.IsIdle, time);
        sidecar.Process.Do(() => _ = runner.RunAsync(CancellationToken.None));
    }

    private Task PassBoundaryAsync(SimulatedHost host)
    {
        if (_untilLoss-- != 0)
        {
            return Task.CompletedTask;
        }

        Lost = host;
        _script.World.Events.Plan(0, () => host.PowerOff("it runs the job"));
        _script.World.Events.Plan(15_000, host.PowerOn);
        return new TaskCompletionSource().Task;
    }

    private sealed class StepBoundaries(JobSite site, SimulatedHost host) : Interceptor
    {
        public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
            TRequest request, ClientInterceptorContext<TRequest, TResponse> context,
            AsyncUnaryCallContinuation<TRequest, TResponse> continuation)
        {
            return request is UpdateJobRequest { Job.Waiting: "" }
                ? new(RecordAsync(), Task.FromResult(new Metadata()), () => default, () => [], () => { })
                : continuation(request, context);

            async Task<TResponse> RecordAsync()
            {
                await site.PassBoundaryAsync(host);
                var response = await continuation(request, context);
                await site.PassBoundaryAsync(host);
                return response;
            }
        }
    }
}
