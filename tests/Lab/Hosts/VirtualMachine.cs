using System.Diagnostics;
using System.Text.Json.Nodes;
using Microkernel.EndToEnd.Machines;
using Microkernel.EndToEnd.Processes;
using Microkernel.EndToEnd.Topology;
using Microkernel.EndToEnd.UserMode;

namespace Microkernel.EndToEnd.Hosts;

/// <summary>A host with a kernel of its own, for what namespaces lack: disks, modules, a watchdog.</summary>
/// <remarks>Commands reach it without any of the lab's networks.</remarks>
public sealed class VirtualMachine : Host
{
    private static readonly TimeSpan BootTimeout = TimeSpan.FromMinutes(8);
    private readonly Lab _lab;
    private readonly GuestAgent _agent;
    private readonly string _monitor;

    internal VirtualMachine(Lab lab, HostSpec spec)
        : base(lab, spec)
    {
        _lab = lab;
        _agent = new GuestAgent(lab.SocketOf(this, MachineHome.AgentSocket));
        _monitor = lab.SocketOf(this, MachineHome.MonitorSocket);
    }

    /// <inheritdoc/>
    public override async Task TurnOnAsync(CancellationToken cancellationToken = default)
    {
        await base.TurnOnAsync(cancellationToken);
        await WaitUntilUpAsync(cancellationToken);
    }

    /// <summary>Waits until it has booted, no matter who has switched it on.</summary>
    /// <exception cref="TimeoutException">It does not come up.</exception>
    public Task WaitUntilUpAsync(CancellationToken cancellationToken = default) => Spec.Machine!.IsUserMode
        ? UserModeShell.WaitUntilUpAsync(_lab, Spec, cancellationToken)
        : _agent.WaitAsync(BootTimeout, cancellationToken);

    /// <inheritdoc/>
    public override async Task<CommandResult> ExecuteAsync(
        IReadOnlyList<string> line, TimeSpan? timeout = null, CancellationToken cancellationToken = default)
    {
        if (Spec.Machine!.IsUserMode)
        {
            return await UserModeShell.ExecuteAsync(_lab, Spec, line, timeout, cancellationToken);
        }

        var result = await _agent.ExecuteAsync(line, null, timeout ?? Command.DefaultTimeout, cancellationToken);
        return result with { Line = $"{Name}: {result.Line}" };
    }

    /// <summary>Gives the network card a carrier, or takes it away.</summary>
    internal async Task SetCarrierAsync(string network, bool present)
    {
        await using var monitor = await QemuMonitor.ConnectAsync(_monitor, CancellationToken.None);
        var link = new JsonObject { ["name"] = MachineCards.IdOf(Spec, network), ["up"] = present };
        await monitor.ExecuteAsync("set_link", link, CancellationToken.None);
    }

    /// <summary>Is not to be had: commands on a virtual machine are run to their end.</summary>
    /// <exception cref="NotSupportedException">Always.</exception>
    public override Task<Process> StartAsync(
        IReadOnlyList<string> line, CancellationToken cancellationToken = default) =>
        throw new NotSupportedException($"'{Name}' is a virtual machine: let '{line[0]}' run in its background.");
}
