using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.Threading;

namespace Microkernel.Core.Hosting;

/// <summary>Runs the node's controllers for as long as the core runs.</summary>
internal sealed class ControllerHost(ControllerRuntime runtime, KernelContext context, IServiceProvider services)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // What a cancellation sets off must run on the kernel's context too.
        var stopping = new CancellationTokenSource();
        await using var registration = stoppingToken.Register(() => context.Post(stopping.Cancel));
        await runtime.RunAsync(services, ControllerScope.Node, stopping.Token);
    }
}
