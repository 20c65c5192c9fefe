using Microkernel.Api.Services;
using Microkernel.Kernel.State;

namespace Microkernel.Core.Tests.Api;

public sealed class EventSequencesTests
{
    [Fact]
    public void Events_OfTheLargestWrite_HaveRisingSequences()
    {
        var sequences = SequencesOf([6, .. Enumerable.Repeat(7, Transaction.BatchMax), 8]);

        Assert.Equal(sequences.Distinct().Order(), sequences);
    }

    [Fact]
    public void Events_AfterTheOldestHasExpired_KeepTheirSequences() =>
        Assert.Equal(SequencesOf(7, 7, 7).Skip(1), SequencesOf(7, 7));

    private static List<long> SequencesOf(params int[] revisions) =>
    [
        .. EventSequences.Read(revisions.Select(revision => new Mvccpb.KeyValue { ModRevision = revision }))
            .Select(happened => happened.Sequence),
    ];
}
