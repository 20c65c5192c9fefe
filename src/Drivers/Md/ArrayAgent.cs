using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>Runs an array over the disks of several hosts.</summary>
internal sealed class ArrayAgent(DriverSetup setup) : IResourceAgent
{
    private const int StopTriesMax = 20;

    private static readonly TimeSpan StopPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan HealthInterval = TimeSpan.FromSeconds(10);

    /// <summary>The operation's own timeout ends it earlier.</summary>
    private static readonly TimeSpan MkfsTimeout = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, RunningArray> _arrays = [];

    public string Name => "md:array";

    /// <summary>The arrays that run on this node.</summary>
    public IEnumerable<RunningArray> Arrays => _arrays.Values;

    public static IAgentClass<IResourceAgent> CreateClass(DriverSetup setup)
    {
        var agent = new ArrayAgent(setup);
        MdMetrics.Observe(agent);
        _ = new HealthWatch(
            setup.State, HealthInterval, () => ArrayStarter.Modprobe.Problem, () => DiskFinder.Blkid.Problem);
        return new FixedAgentClass<IResourceAgent>("md", agent);
    }

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) =>
        ValueTask.FromResult(ArrayCatalogue.Describe(Name));

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        ArraySpec.Read(parameters);
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var (resource, spec) = (operation.Resource, ArraySpec.Read(operation.Parameters));
        try
        {
            return operation.Action switch
            {
                ResourceAction.Start => await StartAsync(operation, spec, cancellationToken),
                ResourceAction.Stop => await StopAsync(operation, spec, cancellationToken),
                ResourceAction.Monitor or ResourceAction.Reload => Find(operation, spec)?.Look()
                    ?? ArrayReport.Of(resource, spec, record: null, state: null, operation.Node, obstacle: null),
                _ => new ResourceResult(
                    Outcome.FailedEverywhere, ResourceState.Unspecified, $"{Name} has no action {operation.Action}"),
            };
        }
        catch (Exception e) when (e is IOException or ResourceActionException)
        {
            var failed = (e as ResourceActionException ?? new ResourceActionException(e.Message)).Result;
            return operation.Action == ResourceAction.Start
                ? failed with { Attributes = ArrayReport.Withdrawn(resource, mayMove: false) }
                : failed;
        }
    }

    /// <summary>Returns the array if it runs, and tends it from now on.</summary>
    private RunningArray? Find(ResourceOperation operation, ArraySpec spec)
    {
        var resource = operation.Resource;
        if (new KernelArray(spec.Name).Look() is null)
        {
            Forget(resource);
            return null;
        }

        var history = RecordStore.HistoryOf(operation);
        // The host runs one operation of a resource at a time.
        var array = _arrays.GetOrAdd(resource, _ => new RunningArray(resource, spec, history, setup));
        array.Spec = spec;
        if (operation.Action != ResourceAction.Stop)
        {
            array.Follow(history);
        }

        return array;
    }

    private void Forget(string resource)
    {
        if (_arrays.TryRemove(resource, out var array))
        {
            array.Dispose();
        }
    }

    private async Task<ResourceResult> StartAsync(
        ResourceOperation operation, ArraySpec spec, CancellationToken deadline)
    {
        if (new KernelArray(spec.Name).IsForeign)
        {
            throw new ResourceActionException(
                Outcome.FailedHere, $"{spec.Device} was assembled outside of the cluster: mdadm --stop {spec.Device}");
        }

        var store = new RecordStore(setup.Session, operation.Resource);
        var record = Find(operation, spec) is null
            ? await new ArrayStarter(operation, spec, store, setup.Time).StartAsync(deadline)
            : await store.ReadAsync(deadline);
        var array = Find(operation, spec)
            ?? throw new ResourceActionException($"{spec.Device} was stopped during its start");
        await array.TendAsync(deadline);
        var unfinished = record?.History == RecordStore.HistoryOf(operation) ? record.Setup : Setup.Unspecified;
        if (unfinished == Setup.Creation && spec.FileSystem is { } type)
        {
            await new HostTool($"mkfs.{type}", type == "xfs" ? "xfsprogs" : "e2fsprogs", MkfsTimeout)
                .RunAsync(deadline, "-q", type == "xfs" ? "-f" : "-F", spec.Device);
        }

        if (unfinished != Setup.Unspecified)
        {
            await array.FinishSetupAsync(deadline);
        }

        return array.Look();
    }

    private async Task<ResourceResult> StopAsync(
        ResourceOperation operation, ArraySpec spec, CancellationToken deadline)
    {
        var resource = operation.Resource;
        var kernel = new KernelArray(spec.Name);
        for (var tries = 1; kernel.IsOurs && tries <= StopTriesMax; tries++)
        {
            try
            {
                await (Find(operation, spec)?.StopAsync(deadline) ?? Blocking.RunAsync(kernel.Stop, deadline));
                break;
            }
            catch (IOException e)
            {
                if (tries == StopTriesMax)
                {
                    throw new ResourceActionException($"{spec.Device} is still in use: {e.Message}", e);
                }

                // udev opens a device to look at it.
                await Task.Delay(StopPause, setup.Time, deadline);
            }
        }

        Forget(resource);
        return new ResourceResult(Outcome.Ok, ResourceState.Stopped)
        {
            Attributes = ArrayReport.Withdrawn(resource, mayMove: true),
        };
    }
}
