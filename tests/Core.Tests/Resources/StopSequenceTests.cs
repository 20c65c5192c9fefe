using Microkernel.Core.Tests.Transitions;
using Microkernel.Kernel.Resources;

namespace Microkernel.Core.Tests.Resources;

public sealed class StopSequenceTests
{
    private const string EitherOne =
        "sets: [{ resources: [cache, spare], sequential: false, requireAll: false }, { resources: [db] }]";

    [Theory]
    [InlineData("first: cache, then: db", "", true)]
    [InlineData("first: cache, then: db, kind: Optional", "", false)]
    [InlineData("first: cache, then: db, kind: Serialize", "", false)]
    [InlineData("first: cache, then: db, symmetrical: false", "", false)]
    [InlineData(EitherOne, "spare", false)]
    [InlineData(EitherOne, "", true)]
    public void Requirements_OfAnOrder_AreOnlyWhatItCannotRunWithout(string order, string running, bool isRequired)
    {
        var snapshot = Snapshots.Online("a").Resources("cache", "spare", "db", "web").Declare(
            $$"""
            { kind: Order, metadata: { name: cache-first }, spec: { {{order}} } }
            ---
            { kind: Order, metadata: { name: db-first }, spec: { first: db, then: web } }
            """);

        Assert.Equal(isRequired, StopSequence.Requirements(snapshot, [running])("web").Contains("cache"));
    }
}
