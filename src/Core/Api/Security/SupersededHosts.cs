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
        if (!wasMember || ClusterToken.Read(options.DataDirectory) is not { } token)
        {
            return new CompareHistoryResponse();
        }

        if (token == request.ClusterToken || request.Term >= quorum.Term)
        {
            context.Post(() => Forget(caller.Origin));
            return new CompareHistoryResponse();
        }

        var snapshot = tracker.Current;
        var isFormed = snapshot.History.Id.Length > 0 && !history.IsDue(snapshot);
        if (isFormed)
        {
            context.Spawn(context.InvokeAsync(() => RememberAsync(caller.Origin)));
        }

        return new CompareHistoryResponse { Superseded = true, Formed = isFormed };
    }

    private async Task RememberAsync(string host)
    {
        if (_lastHeard.Count == HostsMax && !_lastHeard.ContainsKey(host))
        {
            return;
        }

        var now = time.GetTimestamp();
        _lastHeard[host] = now;
        Changed?.Invoke();
        await Task.Delay(Memory, time);
        if (_lastHeard.GetValueOrDefault(host) == now)
        {
            Forget(host);
        }
    }

    private void Forget(string host)
    {
        if (_lastHeard.Remove(host))
        {
            Changed?.Invoke();
        }
    }
}
