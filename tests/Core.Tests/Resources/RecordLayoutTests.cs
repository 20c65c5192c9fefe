using Microkernel.Kernel.Resources;
using Microkernel.Kernel.State;
using Microkernel.Node.V1;

namespace Microkernel.Core.Tests.Resources;

public sealed class RecordLayoutTests
{
    private static readonly ResourceOnNode Web = new("a", "web"), Db = new("a", "db");
    private static readonly ResourceRecord Started = new() { State = RecordedState.Started, Incarnation = "run" };
    private static readonly ResourceRecord NotFound =
        new() { State = RecordedState.Stopped, Incarnation = "run", StoppedAs = 7, LookedRevision = 9 };

    private readonly RecordLayout _layout = new("a", "run");
    private ClusterSnapshot _store = ClusterSnapshot.Empty;

    [Fact]
    public void Probes_ThatFindNothing_ShareOneKeyAndReadAsWritten()
    {
        var write = Assert.Single(_layout.Writes(_store, [("web", NotFound), ("db", NotFound)]));

        Assert.Equal([NotFound, NotFound], _store.With(write).Resources.Values);
    }

    [Fact]
    public void Claim_OfAnInstanceInTheRow_OutlastsLaterWritesOfTheRow()
    {
        Write(Web, NotFound);
        _store = _store.With(_layout.Claim("web", Started));

        Write(Db, NotFound);

        Assert.Equal((Started, 2), (_store.Resources[Web], _store.Resources.Count));
    }

    [Fact]
    public void Claim_WhoseAnswerWasLost_IsWithdrawnAlthoughNoSnapshotShowsIt()
    {
        var claim = _layout.Claim("web", Started);

        var withdrawal = _layout.Writes(_store, [("web", NotFound)]);

        Assert.Equal(NotFound, _store.With([claim, .. withdrawal]).Resources[Web]);
    }

    [Fact]
    public void Record_ThatSaysMore_KeepsItsKey()
    {
        var record = new ResourceRecord(NotFound) { MayHaveLeftFor = "b" };

        Write(Web, record);

        Assert.Equal(record, _store.Resources[Web]);
    }

    [Fact]
    public void Row_OfANewCore_SaysNothingOfWhatThatHasNotProbed()
    {
        Write(Web, NotFound);

        _store = _store.With(new RecordLayout("a", "next").Writes(_store, [("db", NotFound)]));

        Assert.Equal([Db], _store.Resources.Keys);
    }

    [Fact]
    public void Records_BeyondWhatARowHolds_GetKeys()
    {
        var writes = _layout.Writes(_store, Enumerable.Range(0, 2010).Select(number => ($"r{number}", NotFound)));

        Assert.Equal((11, 2010), (writes.Count, _store.With(writes).Resources.Count));
    }

    private void Write(ResourceOnNode at, ResourceRecord record) =>
        _store = _store.With(_layout.Writes(_store, [(at.Resource, record)]));
}
