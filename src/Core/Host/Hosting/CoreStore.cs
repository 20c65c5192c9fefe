using Microkernel.Api.Configuration;
using Microkernel.Kernel.State;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace Microkernel.Core.Hosting;

/// <summary>
/// What keeps the cluster's state and elects its leader: the one thing that differs by the setting store.
/// </summary>
internal abstract class CoreStore : IAsyncDisposable
{
    /// <summary>Where it is recorded who belongs to the cluster.</summary>
    public abstract IMemberLog Members { get; }

    /// <summary>The term of this node's own log; 0 where it has none.</summary>
    public virtual ulong LogTerm => 0;

    /// <summary>Ends when the store can continue no longer; faulted by what stopped it.</summary>
    public abstract Task Completion { get; }

    /// <summary>Starts the store that the settings name; what keeps its quorum is put before all else.</summary>
    public static async Task<CoreStore> StartAsync(
        CoreOptions options, CoreSecurity security, ProcessPriority priority, TimeProvider time, ILoggerFactory loggers,
        CancellationToken ct) =>
        options.ExternalStore is { } external
            ? await new ExternalCoreStore(external, options, time, loggers).StartAsync(ct)
            : await EmbeddedCoreStore.StartAsync(options, security, priority, time, loggers, ct);

    /// <summary>Registers the store and the quorum.</summary>
    public abstract void AddTo(IServiceCollection services);

    /// <summary>Maps what the store serves to others.</summary>
    public abstract void Map(WebApplication app);

    public abstract ValueTask DisposeAsync();
}
