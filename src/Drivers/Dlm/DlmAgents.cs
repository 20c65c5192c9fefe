using Microkernel.Driver;
using Microkernel.Drivers.Dlm.Kernel;
using Microkernel.Drivers.Dlm.Membership;

namespace Microkernel.Drivers.Dlm;

/// <summary>The agents of this driver, put together from what they work with.</summary>
internal static class DlmAgents
{
    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(5);

    /// <summary>Makes the agents, and continues what an earlier instance started.</summary>
    /// <param name="setup">The host's.</param>
    /// <param name="stateDirectory">Where it is remembered what the kernel was told; gone at each boot.</param>
    public static IAgentClass<IResourceAgent> Create(DriverSetup setup, string stateDirectory)
    {
        var module = new DlmModule();
        var kernel = new KernelLockManager(new ResourceNotes(Path.Combine(stateDirectory, "nodes")));
        var daemon = new DlmDaemon(setup, kernel, stateDirectory);
        // These live as long as the process.
        _ = new DlmMetrics(daemon);
        _ = new HealthWatch(setup.State, LookInterval, () => module.Problem, () => daemon.Problem);
        return new FixedAgentClass<IResourceAgent>(
            "dlm", new ControlAgent(module, daemon, setup.Session), new LvmLockdAgent(kernel, setup.Time),
            new Ocfs2Agent(new ResourceNotes(stateDirectory)));
    }
}
