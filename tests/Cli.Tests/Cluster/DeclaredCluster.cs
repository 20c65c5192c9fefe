using Grpc.Core;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Change = Microkernel.V1.ApplyResult.Types.Change;

namespace Microkernel.Cli.Tests.Cluster;

/// <summary>A scripted cluster that keeps the objects that are applied to it, as a real one does.</summary>
public sealed class DeclaredCluster : IAsyncDisposable
{
    private readonly Dictionary<string, V1.Object> _objects = [];
    private long _revision = 7;

    private DeclaredCluster(ScriptedCluster server) => Server = server;

    /// <summary>Gets the server, to script what else it answers.</summary>
    public ScriptedCluster Server { get; }

    /// <summary>Gets an object by kind and name.</summary>
    public V1.Object this[string title] => _objects[title];

    /// <summary>Gets all objects.</summary>
    public IEnumerable<V1.Object> Objects => _objects.Values;

    /// <summary>Gets what was applied, one request after the other.</summary>
    public IEnumerable<ApplyRequest> Applied => Server.Requests.OfType<ApplyRequest>();

    /// <summary>Starts a cluster in which manifests are declared.</summary>
    public static async Task<DeclaredCluster> StartAsync(string manifests)
    {
        var cluster = new DeclaredCluster(await ScriptedCluster.StartAsync());
        foreach (var manifest in ManifestReader.Read(manifests))
        {
            cluster.Keep(manifest.Object);
        }

        cluster.Server
            .Answer<ListRequest>(request => new ListResponse
            {
                Objects = { cluster._objects.Values.Where(o => request.Kind is "" || o.KindName() == request.Kind) },
            })
            .Answer<GetRequest>(request => new GetResponse
            {
                Object = cluster._objects.GetValueOrDefault($"{request.Kind}/{request.Name}")
                    ?? throw new RpcException(new Status(StatusCode.NotFound, $"'{request.Name}' is not declared")),
            })
            .Answer<ApplyRequest>(cluster.Apply)
            .Answer<DeleteRequest>(request =>
            {
                foreach (var name in request.DryRun ? [] : request.Objects.Select(o => $"{o.Kind}/{o.Name}"))
                {
                    cluster._objects.Remove(name);
                }

                return new DeleteResponse();
            })
            .Answer<GetStatusRequest>(_ => new GetStatusResponse())
            .Answer<GetPlanRequest>(_ => new GetPlanResponse());
        return cluster;
    }

    /// <summary>Tells whether an object is declared.</summary>
    public bool Has(string title) => _objects.ContainsKey(title);

    /// <summary>Changes an object as somebody else would.</summary>
    public void ChangeElsewhere(string title, Action<V1.Object> change)
    {
        var copy = _objects[title].Clone();
        change(copy);
        Keep(copy);
    }

    /// <summary>Runs <c>mkctl</c> against this cluster.</summary>
    public Task<CommandRun> RunAsync(params string[] arguments) => Server.RunAsync(arguments);

    public ValueTask DisposeAsync() => Server.DisposeAsync();

    private ApplyResponse Apply(ApplyRequest request)
    {
        var stale = request.Objects.FirstOrDefault(o => o.Metadata.Revision > 0
            && o.Metadata.Revision != _objects.GetValueOrDefault(o.Title())?.Metadata.Revision);
        if (stale is not null)
        {
            throw new RpcException(new Status(StatusCode.Aborted, $"{stale.Title()} was changed"));
        }

        var answer = new ApplyResponse();
        foreach (var item in request.Objects)
        {
            var before = _objects.GetValueOrDefault(item.Title());
            answer.Results.Add(new ApplyResult
            {
                Object = item.Reference(),
                Change = before is null ? Change.Created : before.SaysTheSameAs(item) ? Change.Unchanged
                    : Change.Configured,
            });
            if (!request.DryRun && (before is null || !before.SaysTheSameAs(item)))
            {
                Keep(item);
            }
        }

        foreach (var pruned in request.Prune)
        {
            answer.Results.Add(new ApplyResult { Object = pruned, Change = Change.Deleted });
            _ = request.DryRun || _objects.Remove($"{pruned.Kind}/{pruned.Name}");
        }

        return answer;
    }

    private void Keep(V1.Object item)
    {
        var kept = item.Clone();
        kept.Metadata.Revision = ++_revision;
        _objects[kept.Title()] = kept;
    }
}
