using Grpc.Core;
using Microkernel.Kernel;
using Microkernel.Kernel.Resources;
using Microkernel.Kernel.Runtime;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Threading;
using Microkernel.Model;
using Microkernel.Node.V1;
using Microkernel.V1;

namespace Microkernel.Api.Applications;

/// <summary>Reloads or restarts this node's instances as their changed Files ask, once for each change.</summary>
internal sealed class FileFollower(
    Reloader reloader, LocalResources local, IQuorum quorum, NodeIdentity self, KernelContext kernel)
    : Controller(minInterval: TimeSpan.FromMilliseconds(250)), IReportSource
{
    private readonly Dictionary<string, ReloadFailure> _failures = [];

    /// <summary>The versions that an agent was last asked to read.</summary>
    private readonly Dictionary<string, ulong> _tried = [];
    private readonly HashSet<string> _busy = [];

    public event Action? Changed;

    public void AddTo(NodeReport report) => report.ReloadFailures.Add(_failures);

    public override void Watch(Triggers on) => on
        .While(now => now.OfKind(V1.Object.SpecOneofCase.File).Any(file => file.File.OnChange > OnChange.Report))
        .Quorum();

    public override Task<TimeSpan?> ReconcileAsync(ClusterSnapshot snapshot, CancellationToken ct)
    {
        var due = local.MaybeActive()
            .Select(one => (one.Resource, one.Record, Change: new ChangedFiles(snapshot, At(one.Resource), one.Record)))
            .Where(one => one.Change.Action != OnChange.Report).ToList();
        foreach (var settled in _tried.Keys.Union(_failures.Keys).Except(due.Select(one => one.Resource)).ToList())
        {
            _tried.Remove(settled);
            Note(settled, null);
        }

        foreach (var (instance, record, change) in due.Where(one => quorum.HasQuorum && !_busy.Contains(one.Resource)
            && one.Record.Incarnation == self.Incarnation
            && _tried.GetValueOrDefault(one.Resource) != one.Change.Versions))
        {
            var obstacle = ReloadPolicy.Against(snapshot, At(instance), record, change.Action == OnChange.Restart);
            Note(instance, obstacle is null ? null : new() { Versions = change.Versions, Reason = obstacle });
            if (obstacle is null)
            {
                kernel.Spawn(FollowAsync(instance, change));
            }
        }

        return Task.FromResult<TimeSpan?>(null);
    }

    private ResourceOnNode At(string instance) => new(self.Node, instance);

    private async Task FollowAsync(string instance, ChangedFiles change)
    {
        var reason = $"{string.Join(" and ", change.Files.Select(file => file.Title()))} changed";
        string? failure;
        _busy.Add(instance);
        try
        {
            failure = change.Action == OnChange.Restart
                ? await reloader.RestartAsync(instance, reason)
                : await reloader.ReloadAsync(instance, reason, file => file.OnChange == OnChange.Reload);
        }
        catch (RpcException e)
        {
            failure = e.Status.Detail;
        }
        finally
        {
            _busy.Remove(instance);
        }

        _tried[instance] = change.Versions;
        Note(instance, failure is null ? null : new() { Versions = change.Versions, Reason = failure });
        Wake();
    }

    private void Note(string instance, ReloadFailure? failure)
    {
        if (Equals(failure, _failures.GetValueOrDefault(instance)))
        {
            return;
        }

        _failures.Remove(instance);
        if (failure is not null)
        {
            _failures[instance] = failure;
        }

        Changed?.Invoke();
    }
}
