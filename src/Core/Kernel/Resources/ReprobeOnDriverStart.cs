using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using DriverState = Microkernel.V1.DriverState;

namespace Microkernel.Kernel.Resources;

/// <summary>
/// Probes again all resources that could not run here when a driver of their class starts: what was missing may have
/// been installed.
/// </summary>
internal sealed class ReprobeOnDriverStart(
    DriverRegistry drivers, LocalResources local, FailureCleaner cleaner, ClusterTracker tracker, NodeIdentity self)
{
    private readonly Lock _lock = new();
    private readonly HashSet<string> _known = [];

    public void Listen() => drivers.Changed += Look;

    private void Look()
    {
        foreach (var driver in drivers.Drivers)
        {
            if (driver is not { State: DriverState.Active, Handshake: { } handshake })
            {
                continue;
            }

            lock (_lock)
            {
                if (!_known.Add(handshake.InstanceId))
                {
                    continue;
                }
            }

            // One that acted before this core began has been asked already.
            if (handshake.Activation != Activation.Active)
            {
                Forgive(handshake.AgentClasses);
            }
        }
    }

    private void Forgive(IReadOnlyCollection<string> agentClasses)
    {
        var snapshot = tracker.Current;
        foreach (var at in snapshot.Resources.On(self.Node).Select(pair => pair.Key))
        {
            // What an earlier core recorded is looked at anyway.
            if (local.Find(at.Resource) is { } record && record.Incarnation == self.Incarnation &&
                ResourceOutcome.WhyUnfit(record) is not null &&
                snapshot.DeclarationOf(at.Resource) is { } declared &&
                agentClasses.Contains(declared.Resource.Agent.Split(':')[0]))
            {
                cleaner.RetryUnfit(at.Resource);
            }
        }
    }
}
