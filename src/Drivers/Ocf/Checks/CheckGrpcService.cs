using Grpc.Core;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>Checks the applications that the core names, and limits the restarts that it asks for.</summary>
internal sealed class CheckGrpcService : CheckService.CheckServiceBase
{
    private static readonly TimeSpan RestartWindow = TimeSpan.FromHours(1);

    private readonly Lock _lock = new();
    private readonly IDriverSession _session;
    private readonly TimeProvider _time;
    private readonly Dictionary<string, RepeatedCheck> _checks = [];

    /// <summary>The runs that have ended while they wanted a restart.</summary>
    private readonly List<(string Instance, long Time)> _restarts = [];

    public CheckGrpcService(IDriverSession session, TimeProvider time)
    {
        _session = session;
        _time = time;
        session.Deactivated += () => Keep(new Dictionary<string, ApplicationCheck>());
    }

    public override Task<RunChecksResponse> RunChecks(RunChecksRequest request, ServerCallContext context)
    {
        _session.RequireActive(request.DriverGeneration);
        return Task.FromResult(Keep(request.Checks));
    }

    private RunChecksResponse Keep(IReadOnlyDictionary<string, ApplicationCheck> wanted)
    {
        lock (_lock)
        {
            _restarts.RemoveAll(restart => _time.GetElapsedTime(restart.Time) > RestartWindow);
            var outdated = _checks.Where(one => wanted.GetValueOrDefault(one.Key)?.Run != one.Value.Run).ToList();
            foreach (var (instance, ended) in outdated)
            {
                End(instance, ended);
            }

            var response = new RunChecksResponse();
            foreach (var (instance, check) in wanted)
            {
                var repeated = _checks.GetValueOrDefault(instance) ?? (_checks[instance] = new(check, _time));
                if (repeated.Finding is { } finding)
                {
                    finding.WantsRestart &= _restarts.Count(restart => restart.Instance == instance) < check.Restarts;
                    response.Findings[instance] = finding;
                }
            }

            return response;
        }
    }

    private void End(string instance, RepeatedCheck check)
    {
        if (check.Finding is { WantsRestart: true })
        {
            _restarts.Add((instance, _time.GetTimestamp()));
        }

        check.Dispose();
        _checks.Remove(instance);
    }
}
