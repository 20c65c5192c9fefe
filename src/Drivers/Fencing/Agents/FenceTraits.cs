using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Fencing.Agents;

/// <summary>What a fence agent's metadata implies for fencing with it.</summary>
internal sealed class FenceTraits(string program, Agent description)
{
    private const string Kdump = "fence_kdump";

    private readonly HashSet<string> _actions = [.. description.Actions.Select(action => action.Name)];

    /// <summary>
    /// Whether nodes register with the device, each by itself, as with fence_scsi and fence_mpath: "off" then takes a
    /// registration away, and a node that never had one is "off" as well.
    /// </summary>
    public bool Registers =>
        description.Actions.Any(action => action is { Name: "on", Automatic: true, OnTarget: true });

    /// <summary>
    /// Whether the agent takes nothing away from the node: it allows or vetoes the devices that follow on its level.
    /// No metadata says so, the names do.
    /// </summary>
    public bool IsAdvisory => KnownAgents.IsAdvisory(program);

    /// <summary>Why the agent gave no description; null when it did.</summary>
    public string? Undescribed { get; init; }

    /// <summary>
    /// Whether it has shown that it tells actions apart. A script that has not may switch off whatever it is asked.
    /// </summary>
    public bool KnowsActions { get; init; } = true;

    /// <summary>Why its status is no proof, for people; null when it is the device's own word.</summary>
    public string? NoProof => KnownAgents.FalseStatusOf(program) is { } source
        ? $"{program} never proves that a node is off: it {source}"
        : null;

    /// <summary>
    /// Whether a device with this agent can never free a lost node's resources, whatever is declared.
    /// </summary>
    public bool IsUseless => NoProof is not null && !KnownAgents.MayBeTrusted(program);

    /// <inheritdoc cref="KnownAgents.ReadsUnknownAsOff"/>
    public bool ReadsUnknownAsOff => KnownAgents.ReadsUnknownAsOff(program);

    /// <inheritdoc cref="AgentTraits.CallsSuspendedOff"/>
    public bool CallsSuspendedOff => description.Traits?.CallsSuspendedOff == true;

    /// <inheritdoc cref="KnownAgents.FailsWhileStopping"/>
    public bool FailsWhileStopping => KnownAgents.FailsWhileStopping(program);

    /// <inheritdoc cref="KnownAgents.NeedsItsTimeouts"/>
    public bool NeedsItsTimeouts => KnownAgents.NeedsItsTimeouts(program);

    /// <summary>
    /// Whether a success means that the node's kernel has crashed and now saves its memory: nothing that it ran is
    /// left. fence_kdump(8): "the node is considered to be fenced".
    /// </summary>
    public bool HearsCrashes => program == Kdump;

    /// <summary>Whether the agent can be asked for a node's power. Those that describe no actions are asked.</summary>
    public bool HasStatus => _actions.Count == 0 || _actions.Contains("status");

    /// <summary>Whether it can give power back.</summary>
    public bool HasOn => _actions.Count == 0 || _actions.Contains("on");

    /// <summary>The action that takes a node down: some agents can only reset it.</summary>
    public string Off => !_actions.Contains("off") && _actions.Contains("reboot") ? "reboot" : "off";

    /// <summary>Parameters that it knows.</summary>
    public IReadOnlySet<string> Parameters { get; } =
        description.Parameters.Select(parameter => parameter.Name).ToHashSet(StringComparer.Ordinal);
}
