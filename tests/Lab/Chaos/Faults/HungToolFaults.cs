using System.Net.Sockets;
using Microkernel.EndToEnd.Chaos.Site;

namespace Microkernel.EndToEnd.Chaos.Faults;

/// <summary>Every agent that is called on a node hangs until the fault ends, or its deadline.</summary>
public sealed record HungAgentFault() : Fault("agents hang")
{
    /// <inheritdoc/>
    public override TimeSpan DurationMin => TimeSpan.FromSeconds(3);

    /// <inheritdoc/>
    public override TimeSpan DurationMax => TimeSpan.FromSeconds(12);

    /// <inheritdoc/>
    public override Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        var sign = Path.Combine(victim.Host.Home, "hang");
        File.WriteAllText(sign, "");
        return Task.FromResult(new Harm(Name, () =>
        {
            File.Delete(sign);
            return Task.CompletedTask;
        }));
    }
}

/// <summary>The fence device takes connections and never answers.</summary>
public sealed record HungFenceDeviceFault() : Fault("fence device hangs")
{
    /// <inheritdoc/>
    public override TimeSpan DurationMax => TimeSpan.FromSeconds(20);

    /// <inheritdoc/>
    public override Task<Harm> DoAsync(ChaosSite site, ChaosNode victim, Random random)
    {
        var (socket, away) = (site.Lab.AgentSocket, site.Lab.AgentSocket + ".away");
        File.Move(socket, away);
        var silent = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        silent.Bind(new UnixDomainSocketEndPoint(socket));
        silent.Listen();
        return Task.FromResult(new Harm(Name, () =>
        {
            silent.Dispose();
            File.Move(away, socket, overwrite: true);
            return Task.CompletedTask;
        }));
    }
}
