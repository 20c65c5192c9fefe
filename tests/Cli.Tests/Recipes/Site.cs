using Microkernel.Cli.Tests.Cluster;
using Microkernel.Manifests;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>
/// Three hosts. The pool fast has 100 MiB free, and the data of the deleted volume old. The volume data, for /srv/data,
/// awaits its 20 MiB. Both its hosts have /cd.iso, and only vapp2 has /image, of 24 MiB. Docker has the
/// image shop, which keeps data in /data, on all hosts, and the image rare on vapp1.
/// </summary>
internal sealed class Site(params V1.Object[] more) : IClusterReader
{
    private static readonly string[] Hosts = ["vapp1", "vapp2", "vapp3"];
    private static readonly string[] Drivers = ["drbd", "iscsi", "libvirt"];

    public static string Folder => Path.Combine(Repository.Root, "tests", "Cli.Tests", "Recipes");

    private static V1.Object[] Objects =>
    [
        .. Hosts.Select(host => new V1.Object { Metadata = new() { Name = host }, Node = new() }),
        .. ManifestReader.Read("""
            kind: Ring
            metadata: { name: ring0 }
            spec:
              addresses: [{ node: vapp1, address: 10.20.1.1 }, { node: vapp2, address: 10.20.1.2 }]
            """).Select(manifest => manifest.Object),
        .. StorageObjects.Pool("fast", [("vapp1", "/dev/sdb", "10.20.1.1"), ("vapp2", "/dev/sdb", "10.20.1.2")]),
        .. StorageObjects.Volume("data", new() { ["pool"] = "fast", ["size"] = "16M" }),
        .. StorageObjects.Mount("data", "/srv/data"),
    ];

    public static Task<ExpandResponse> ExpandAsync(ExpandRequest request, params V1.Object[] more) =>
        RecipeBook.ExpandAsync(request, new Site(more), TestContext.Current.CancellationToken);

    /// <summary>Serves it as a core that knows no recipes.</summary>
    public static async Task<ScriptedCluster> StartAsync() => (await ScriptedCluster.StartAsync())
        .Answer<ListRequest>(_ => new ListResponse { Objects = { Objects } })
        .Answer<GetStatusRequest>(_ => Status())
        .Answer<InstructResourceRequest>(Measure)
        .Answer<GetPlanRequest>(_ => new GetPlanResponse())
        .Answer<ApplyRequest>(_ => new ApplyResponse());

    public Task<IReadOnlyList<V1.Object>> ListAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<V1.Object>>([.. Objects, .. more]);

    public Task<GetStatusResponse> GetStatusAsync(CancellationToken cancellation) => Task.FromResult(Status());

    public Task<InstructResourceResponse> InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) => Task.FromResult(Measure(request));

    public Task<ExamineNodeResponse> ExamineAsync(ExamineNodeRequest request, CancellationToken cancellation) =>
        Task.FromResult(new ExamineNodeResponse
        {
            Facts =
            {
                request.Questions.Select(question => (question.Arguments[0], question.Name, request.Node) switch
                {
                    ("docker", "shop", _) => new HostFact { Type = "image", Provides = { "/data" } },
                    ("docker", "rare", "vapp1") => new HostFact { Type = "image" },
                    _ => new HostFact(),
                }),
            },
        });

    private static GetStatusResponse Status() => new() { Quorate = true, Nodes = { Hosts.Select(Node) } };

    private static NodeStatus Node(string name) => new()
    {
        Name = name,
        State = NodeState.Online,
        Drivers = { Drivers.Select(driver => new DriverStatus { Name = driver }) },
        Attributes = { ["pool:fast"] = "120 100 old=16" },
    };

    private static InstructResourceResponse Measure(InstructResourceRequest request) =>
        (request.Arguments["image"], request.Node) is ("/cd.iso", _) or ("/image", "vapp2")
            ? new() { Succeeded = true, Results = { ["size-mib"] = "24" } }
            : request.Arguments["image"] == "/odd" ? new() { Succeeded = true, Reason = "large" }
            : new() { Reason = "no such file" };
}
