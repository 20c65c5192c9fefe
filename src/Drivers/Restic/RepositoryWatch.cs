using Grpc.Core;
using Microkernel.Backups;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Restic;

/// <summary>Reads a repository from this host now and then, and does its upkeep if that is this host's turn.</summary>
internal sealed class RepositoryWatch(Repository repository, DriverSetup setup) : IDisposable
{
    private const string Code = "MK-REPOSITORY";

    private static readonly TimeSpan LookInterval = TimeSpan.FromHours(1), RetryInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan FactsTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Backups wait while a check runs, and a check waits for a moment without any.</summary>
    private static readonly TimeSpan UpkeepRetryInterval = TimeSpan.FromHours(6), UpkeepTimeout = TimeSpan.FromDays(1);

    private readonly CancellationTokenSource _stopped = new();
    private readonly Lock _lock = new();
    private Task _work = Task.CompletedTask;
    private DateTimeOffset _nextLook, _nextUpkeep;
    private bool _isCheckWanted;
    private ResourceProblem? _problem;
    private string? _upkeepFailure;

    /// <summary>The last recorded check when that failed. A later one, by any host, ends the failure.</summary>
    private string? _checkBeforeFailure;

    private string Name => repository.Name;

    private string CheckCommand => $"mkctl agent run {Name} {ResticCatalogue.Check}";

    /// <summary>Begins what is due, and returns what has been found so far.</summary>
    public ResourceProblem? Look()
    {
        using var turn = _lock.EnterScope();
        if (_work.IsCompleted && setup.Time.GetUtcNow() >= _nextLook)
        {
            var (checks, stopped) = (_isCheckWanted, _stopped.Token);
            (_isCheckWanted, _nextLook) = (false, setup.Time.GetUtcNow() + LookInterval);
            // Its tools must not count as those of the operation that happened to look.
            using var detached = ExecutionContext.SuppressFlow();
            _work = Task.Run(() => WorkAsync(checks, stopped));
        }

        return _problem;
    }

    public void Hurry(bool checks)
    {
        lock (_lock)
        {
            (_isCheckWanted, _nextLook) = (_isCheckWanted || checks, default);
        }

        Look();
    }

    public void Dispose()
    {
        _stopped.Cancel();
        _stopped.Dispose();
    }

    private async Task WorkAsync(bool checks, CancellationToken stopped)
    {
        try
        {
            var contents = await repository.ReadAsync(stopped);
            _problem = ProblemOf(contents);
            if (checks || await IsOwnTurnAsync(contents, stopped))
            {
                await KeepUpAsync(contents, stopped);
                _problem = ProblemOf(await repository.ReadAsync(stopped));
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            var remedy = e is ResourceActionException failure && Repository.IsMissing(failure)
                ? $"If it has existed, mount it. If it is new: mkctl agent run {Name} {ResticCatalogue.Init}"
                : $"Fix that. To try it on that host: sh {repository.Script} snapshots";
            _problem = new(Code, $"The backups in {Name} cannot be read: {e.Message.TrimEnd('.')}.", remedy)
            {
                Headline = $"Repository {Name} cannot be read",
            };
        }

        lock (_lock)
        {
            var retry = setup.Time.GetUtcNow() + RetryInterval;
            _nextLook = _problem is not null && retry < _nextLook ? retry : _nextLook;
        }
    }

    private async Task<bool> IsOwnTurnAsync(RepositoryContents contents, CancellationToken stopped)
    {
        var now = setup.Time.GetUtcNow();
        return now >= _nextUpkeep && DueOf(contents) <= now.UtcDateTime && await FactsAsync(stopped) is var facts
            && UpkeepPolicy.KeeperOf(Name, facts) == setup.Session.Node && !UpkeepPolicy.IsBeingRestored(Name, facts);
    }

    private async Task KeepUpAsync(RepositoryContents contents, CancellationToken stopped)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limit.CancelAfter(UpkeepTimeout);
        try
        {
            await new Upkeep(repository, setup.Session.Cluster, setup.Time, FactsAsync).RunAsync(contents, limit.Token);
            _upkeepFailure = null;
        }
        catch (Exception e) when (e is ResourceActionException or RpcException or OperationCanceledException)
        {
            _upkeepFailure = e is OperationCanceledException ? "it has not ended within a day" : e.Message.TrimEnd('.');
            _checkBeforeFailure = LastCheckIn(contents);
            _nextUpkeep = setup.Time.GetUtcNow() + UpkeepRetryInterval;
        }
    }

    private ResourceProblem? ProblemOf(RepositoryContents contents)
    {
        var late = setup.Time.GetUtcNow().UtcDateTime - DueOf(contents);
        var cause = _upkeepFailure is null ? "" : $": {_upkeepFailure}";
        if (contents.IsDamaged)
        {
            return new(
                Code, $"{Name} has failed its check, so its backups may be damaged, and none is removed{cause}.",
                $"Do as this advises: sh {repository.Script} check --read-data. Then: {CheckCommand}")
            { IsCritical = true, Headline = $"Repository {Name} has failed its check" };
        }

        var hasFailed = _upkeepFailure is not null && _checkBeforeFailure == LastCheckIn(contents);
        return !(hasFailed || late > UpkeepPolicy.Interval) ? null : new(
            Code, $"{Name} has missed its daily check, or the removal of old backups{cause}.",
            $"See whether it is locked or full, or a restore from it is stuck. Then: {CheckCommand}")
        { Headline = $"Repository {Name} has missed its check" };
    }

    private static string? LastCheckIn(RepositoryContents contents) => contents.Checks is [.., var one] ? one.Id : null;

    private DateTime? DueOf(RepositoryContents contents) =>
        UpkeepPolicy.DueOf(contents, setup.Session.Cluster, setup.Time.GetUtcNow().UtcDateTime);

    private async Task<GetFactsResponse> FactsAsync(CancellationToken ended)
    {
        using var core = DriverSocketChannel.Open(setup.Session.CoreSocket);
        return await new FactsService.FactsServiceClient(core).GetFactsAsync(
            new() { WithResources = true }, deadline: DateTime.UtcNow + FactsTimeout, cancellationToken: ended);
    }
}
