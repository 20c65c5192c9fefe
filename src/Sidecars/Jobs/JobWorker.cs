using Microkernel.Driver;
using Microkernel.Workflows;
using Microsoft.Extensions.Hosting;

namespace Microkernel.Jobs;

/// <summary>Runs the cluster's jobs while this instance of the sidecar is the active one.</summary>
internal sealed class JobWorker(IDriverSession session, TimeProvider time) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var activated = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        session.Activated += () => activated.TrySetResult();
        if (!session.IsActive)
        {
            await activated.Task.WaitAsync(stoppingToken);
        }

        await new JobRunner(new CoreChannel(session).Invoker, node => session.IsActive && node == session.Node, time)
            .RunAsync(stoppingToken);
    }
}
