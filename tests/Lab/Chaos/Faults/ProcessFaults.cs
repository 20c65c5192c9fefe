using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Ends a daemon with SIGKILL; its supervisor starts it again.</summary>
public sealed record KillFault(string Program) : Fault($"kill -9 of {Program}")
{
    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        await victim.SignalAsync(Program, "KILL");
        return new Harm(Name);
    }
}

/// <summary>Stops a daemon where it is with SIGSTOP, and lets it continue later: it hangs.</summary>
public sealed record HangFault(string Program) : Fault($"{Program} hangs")
{
    /// <inheritdoc/>
    public override TimeSpan DurationMax => TimeSpan.FromSeconds(12);

    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        await victim.SignalAsync(Program, "STOP");
        return new Harm(Name, () => victim.SignalAsync(Program, "CONT"));
    }
}

/// <summary>Takes a host's power away.</summary>
public sealed record PowerFault() : Fault("power cut")
{
    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        await victim.Host.Bmc.TurnOffAsync(victim.Name);
        return new Harm(Name);
    }
}

/// <summary>Replaces the core by another program, as an upgrade does, and that one by the first again.</summary>
public sealed record UpgradeFault(string Program) : Fault("core replaced")
{
    /// <inheritdoc/>
    public override async Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random) =>
        new($"{Name} {await victim.ReplaceCoreAsync(Program)}", () => victim.ReplaceCoreAsync(""));
}
