using Microkernel.Api.Audit;
using Microkernel.Api.Configuration;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;
using Microkernel.Security.Identities;
using Microkernel.Security.Tls;
using Microkernel.Store.Backups;

namespace Microkernel.Api.Security;

/// <summary>Answers the hosts that come with a log from before a restore, and reports them.</summary>
internal sealed class SupersededHosts(
    CoreOptions options, IQuorum quorum, StoreHistory history, ClusterTracker tracker, KernelContext context,
    TimeProvider time) : IReportSource
{
    private const int HostsMax = 64;
    private static readonly TimeSpan Memory = TimeSpan.FromSeconds(15);

    private readonly Dictionary<string, long> _lastHeard = [];

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.SupersededHosts.Add(_lastHeard.Keys.Order(StringComparer.Ordinal));

    /// <summary>A restored cluster's terms begin with the time, so the later history has the higher ones.</summary>
    public CompareHistoryResponse Compare(CompareHistoryRequest request, Caller caller)
    {
        var wasMember = caller.Role.HasFlag(Role.Node) || caller.Refusal is TlsRefusal.Revoked or TlsRefusal.Expired;
        if (!wasMember || request.Term >= quorum.Term || ClusterToken.Read(options.DataDirectory) is not { } token
            || token == request.ClusterToken)
        {
            return new CompareHistoryResponse();
        }

        context.Spawn(context.InvokeAsync(() => RememberAsync(caller.Origin)));
        var snapshot = tracker.Current;
        return new() { Superseded = true, Formed = snapshot.History.Id.Length > 0 && !history.IsDue(snapshot) };
    }

    private async Task RememberAsync(string host)
    {
        var isKnown = _lastHeard.ContainsKey(host);
        if (!isKnown && _lastHeard.Count == HostsMax)
        {
            return;
        }

        _lastHeard[host] = time.GetTimestamp();
        if (isKnown)
        {
            return;
        }

        Changed?.Invoke();
        while (time.GetElapsedTime(_lastHeard[host]) < Memory)
        {
            await Task.Delay(Memory / 5, time);
        }

        _lastHeard.Remove(host);
        Changed?.Invoke();
    }
}
