using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Node.V1;

namespace Microkernel.Api.Security;

/// <summary>
/// Ends the sessions of accounts that could no longer sign in. Each node asks about those that it has opened, because
/// the others may not know the account.
/// </summary>
internal sealed class SessionReview(DriverRegistry drivers, Sessions sessions, NodeIdentity self, TimeProvider time)
    : Controller(minInterval: TimeSpan.FromSeconds(10))
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30), CallTimeout = TimeSpan.FromMinutes(1);

    public override void Watch(Triggers on) => on.Change(now => now.Tokens);

    public override async Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var accounts = snapshot.Tokens
            .Where(token => token.Value.AccountStamp.Length > 0 && token.Value.CreatedBy == $"password@{self.Node}")
            .ToLookup(token => (token.Value.Name, token.Value.Role, token.Value.AccountStamp));
        foreach (var account in accounts)
        {
            try
            {
                if (await IsBarredAsync(account.First().Value, ct))
                {
                    await Task.WhenAll(account.Select(session => sessions.EndAsync(session.Key, ct)));
                }
            }
            catch (RpcException)
            {
                // The directory, the sidecar or the quorum is away. The next turn tries again.
            }
        }

        return accounts.Count > 0 ? Interval : null;
    }

    private async Task<bool> IsBarredAsync(TokenRecord session, CancellationToken ct) =>
        drivers.Active(Driver.V1.Capability.Authentication)?.Authentication is { } sidecar
        && (await sidecar.ReviewAccountAsync(
            new() { Name = session.Name, Stamp = session.AccountStamp },
            deadline: time.DeadlineAfter(CallTimeout), cancellationToken: ct)).Role != session.Role;
}
