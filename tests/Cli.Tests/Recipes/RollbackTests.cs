using Google.Protobuf.WellKnownTypes;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Microkernel.Workflows;

namespace Microkernel.Cli.Tests.Recipes;

/// <summary>The group shop has the resource app, which needs the Files code and key.</summary>
public sealed class RollbackTests : IClusterReader
{
    private readonly Dictionary<string, V1.Object> _objects = [];
    private readonly List<AuditRecord> _trail = [];

    public RollbackTests() => Apply(
        App("1"), Code("one"), Key,
        "{ kind: File, metadata: { name: key }, spec: { path: /key, secret: { secret: key, key: content } } }",
        "{ kind: Group, metadata: { name: shop }, spec: { members: [app] } }");

    private static string Key => "{ kind: Secret, metadata: { name: key }, spec: { values: { content: x } } }";

    [Fact]
    public async Task Release_OfAResourceAndItsFile_GoesBackAsAWhole_AndOnlyByOneStep()
    {
        Apply(Code("two"));
        Apply(App("3"), Code("three"));

        Assert.Equal(["File/code two", "Resource/app 1"], await RollBackAsync());
    }

    [Fact]
    public async Task Release_ThatChangedTheGroupToo_SaysThatThisStays()
    {
        Apply(App("2"), "{ kind: Group, metadata: { name: shop }, spec: { members: [app], priority: 1 } }");

        Assert.Contains((await ExpandAsync()).Notes, note => note.Contains("Group/shop", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Disabling_IsNoRevision_AndStays()
    {
        Apply(App("2"));
        Apply(App("2", ", targetRole: Stopped"));

        var app = Assert.Single((await ExpandAsync()).Objects).Resource;

        Assert.Equal(("1", TargetRole.Stopped), (app.Parameters["state"], app.TargetRole));
    }

    [Fact]
    public async Task Time_UndoesEachLaterChangeButThatOfASecret()
    {
        Apply(Code("two"));
        var time = _trail[^1].Time;
        Apply(App("3"));
        Apply(Key);
        Apply(Code("four"));

        Assert.Equal(["File/code two", "Resource/app 1"], await RollBackAsync(time));
    }

    [Fact]
    public async Task File_ThatTheReleaseHasDeleted_ComesBack()
    {
        Apply(App("2", files: "key"));
        _objects.Remove("File/code", out var deleted);
        _trail[^1].Changes.Add(new AuditChange { Old = deleted });

        Assert.Equal(["File/code one", "Resource/app 1"], await RollBackAsync());
    }

    [Fact]
    public async Task Secret_ThatChangedLast_IsRefusedInsteadOfUndoingAnOlderRelease()
    {
        Apply(Code("two"));
        Apply(Key);

        await AssertRefusedAsync("Secret/key, whose earlier content is not kept");
    }

    [Fact]
    public async Task Revision_ThatWasTooLargeForTheTrail_IsRefused()
    {
        Apply(Code("two"));
        _trail[^1].Changes[0].Old.File = _trail[^1].Changes[0].New.File = new();

        await AssertRefusedAsync("File/code, whose earlier content is not kept");
    }

    [Fact]
    public async Task Change_ThatTheTrailLacks_IsRefused()
    {
        Apply(Code("two"));
        Apply(Code("three"));
        _trail.RemoveAt(2);

        await AssertRefusedAsync("lacks a change of File/code");
    }

    [Fact]
    public Task Service_ThatHasNeverChanged_IsRefused() => AssertRefusedAsync("no earlier revision");

    Task<IReadOnlyList<V1.Object>> IClusterReader.ListAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<V1.Object>>([.. _objects.Values]);

    Task IClusterReader.ReadAuditAsync(Action<AuditRecord> take, CancellationToken cancellation)
    {
        _trail.ForEach(take);
        return Task.CompletedTask;
    }

    Task<GetStatusResponse> IClusterReader.GetStatusAsync(CancellationToken cancellation) =>
        throw new NotSupportedException();

    Task<InstructResourceResponse> IClusterReader.InstructAsync(
        InstructResourceRequest request, CancellationToken cancellation) => throw new NotSupportedException();

    private static string App(string state, string more = "", string files = "code, key") => $$"""
        kind: Resource
        metadata: { name: app }
        spec: { agent: "ocf:heartbeat:Dummy", parameters: { state: "{{state}}" }, files: [{{files}}]{{more}} }
        """;

    private static string Code(string text) =>
        $$"""{ kind: File, metadata: { name: code }, spec: { path: /code, text: {{text}} } }""";

    private void Apply(params string[] manifests)
    {
        var record = new AuditRecord { Time = new() { Seconds = _trail.Count + 1 } };
        foreach (var next in manifests.Select(text => ManifestReader.Read(text)[0].Object))
        {
            var old = _objects.GetValueOrDefault(next.Title());
            next.Metadata.Generation = (old?.Metadata.Generation ?? 0) + 1;
            record.Changes.Add(new AuditChange { Old = old?.Clone(), New = next.Clone() });
            _objects[next.Title()] = next;
        }

        _trail.Add(record);
    }

    private Task<ExpandResponse> ExpandAsync(Timestamp? to = null) => RecipeBook.ExpandAsync(
        new() { Rollback = new() { Name = "shop", To = to } }, this, TestContext.Current.CancellationToken);

    private async Task<IEnumerable<string>> RollBackAsync(Timestamp? to = null) => (await ExpandAsync(to)).Objects
        .Select(one => $"{one.Title()} {one.File?.Text ?? one.Resource.Parameters["state"]}");

    private async Task AssertRefusedAsync(string reason) =>
        Assert.Contains(reason, Assert.Single((await ExpandAsync()).Mistakes).Message, StringComparison.Ordinal);
}
