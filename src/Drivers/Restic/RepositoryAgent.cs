using System.Collections.Concurrent;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Restic;

/// <summary>Stands for a repository. No action waits for its target, except the command that creates it.</summary>
internal sealed class RepositoryAgent(RepositoryFiles files, DriverSetup setup) : IResourceAgent
{
    private static readonly HostTool Test = new("test", "coreutils", TimeSpan.FromMinutes(1));

    private readonly ConcurrentDictionary<string, RepositoryWatch> _watches = [];

    public string Name => ResticCatalogue.Repository.Name;

    public bool ChecksItself => true;

    public ValueTask<Agent> DescribeAsync(CancellationToken cancellationToken) => new(ResticCatalogue.Repository);

    public Task<IReadOnlyList<ParameterProblem>> ValidateAsync(
        AgentParameters parameters, CancellationToken cancellationToken)
    {
        _ = new RepositorySpec(parameters);
        return Task.FromResult<IReadOnlyList<ParameterProblem>>([]);
    }

    public async Task<ResourceResult> ExecuteAsync(ResourceOperation operation, CancellationToken cancellationToken)
    {
        var name = operation.Resource;
        switch (operation.Action)
        {
            case ResourceAction.Start:
                await files.WriteAsync(name, new(operation.Parameters), cancellationToken);
                break;
            case ResourceAction.Stop:
                _watches.TryRemove(name, out var ended);
                ended?.Dispose();
                files.Remove(name);
                return new(Outcome.Ok, ResourceState.Stopped) { Attributes = [ResourceProblem.Attribute(name, null)] };
            case ResourceAction.Monitor when !files.Named(name).IsStarted:
                return new(Outcome.NotRunning, ResourceState.Stopped);
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == ResticCatalogue.Init:
                await InitAsync(name, new RepositorySpec(operation.Parameters).Location, cancellationToken);
                WatchOf(name).Hurry(checks: false);
                return new(Outcome.Ok, ResourceState.Started, "the repository is created");
            case ResourceAction.Notify when operation.Meta.GetValueOrDefault("command") == ResticCatalogue.Check:
                WatchOf(name).Hurry(checks: true);
                return CommandAnswer.Of(ResourceState.Started, "check", "has begun; if it fails, the status says so");
            default:
                break;
        }

        var problem = setup.Session.IsActive ? WatchOf(name).Look() : null;
        return new(Outcome.Ok, ResourceState.Started) { Attributes = [ResourceProblem.Attribute(name, problem)] };
    }

    private RepositoryWatch WatchOf(string name) => _watches.GetOrAdd(name, _ => new(files.Named(name), setup));

    /// <summary>Never unasked: two hosts would race, and a lost repository would be replaced unnoticed.</summary>
    private async Task InitAsync(string name, string location, CancellationToken deadline)
    {
        // restic would make the directory, also beneath a file system that is not mounted.
        if (location.StartsWith('/') && (await Test.TryRunAsync(deadline, "-d", location)).ExitCode != 0)
        {
            throw new ResourceActionException($"there is no directory {location}");
        }

        await files.Named(name).RunAsync(deadline, "init");
    }
}
