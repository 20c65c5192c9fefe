using Microkernel.Security.Tests.Cluster;

namespace Microkernel.Clients.Tests;

/// <summary>A real core over TLS, founded as an operator does it; one for all tests.</summary>
[CollectionDefinition(nameof(ClusterOfOne))]
public sealed class ClusterOfOne : IAsyncLifetime, ICollectionFixture<ClusterOfOne>
{
    private readonly SecureCluster _cluster = new();

    public SecureNode Node => _cluster.First;

    /// <summary>Gets a token of an administrator.</summary>
    public string Token { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        await _cluster.FoundAsync();
        Token = (await AsAdminAsync(
            "token", "create", "--role", "admin", "--name", "robot", "--lifetime", "1h", "-o", "name"))
            .Succeeded().Output.Trim();
    }

    /// <summary>Runs mkctl with the administrator's certificate.</summary>
    public Task<ProgramRun> AsAdminAsync(params string[] arguments) => _cluster.AsAdminAsync(arguments);

    /// <summary>Declares a resource that nothing runs: the node has no drivers.</summary>
    public async Task DeclareAsync(string name)
    {
        var file = Path.Combine(_cluster.Directory, name + ".yaml");
        await File.WriteAllTextAsync(file, $$"""
            kind: Resource
            metadata: { name: {{name}} }
            spec: { agent: ocf:heartbeat:Dummy }
            """);
        (await AsAdminAsync("apply", "-f", file)).Succeeded();
    }

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();
}
