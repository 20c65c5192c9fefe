using Google.Protobuf.WellKnownTypes;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Journal.Tests.Records;

public class HistoryRecordsTests
{
    private const long Number = 1_797_000_000_123_456;

    [Fact]
    public void Unpack_WithDetails_IsWhatWasPacked()
    {
        var record = Run(string.Join('\n', Enumerable.Range(1, 500).Select(i => $"line {i}")));

        var kept = HistoryRecords.Pack(record);

        Assert.Equal(record, HistoryRecords.Unpack(kept));
        kept.Details = Google.Protobuf.ByteString.Empty;
        Assert.Equal("line 497\nline 498\nline 499\nline 500", HistoryRecords.Unpack(kept).Operation.Output);
    }

    [Fact]
    public void Pack_ShortOutput_HasNoDetails() => Assert.True(HistoryRecords.Pack(Run("one\ntwo")).Details.IsEmpty);

    [Fact]
    public void Pack_InstanceOfAClone_IsFoundByItsResource()
    {
        var subjects = HistoryRecords.Pack(Run("")).Subjects;

        Assert.Equal(["kind:operation", "resource:web", "node:vapp1"], subjects);
        var question = HistoryRecords.Question(
            new ListHistoryRequest { Kind = HistoryKind.Operation, Resource = "web", Node = "vapp1" });
        Assert.Equal(subjects.Order(), question.Subjects.Order());
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("one", "one")]
    [InlineData("1\n2\n3\n4", "1\n2\n3\n4")]
    [InlineData("1\n2\n3\n4\n5\n", "2\n3\n4\n5")]
    public void EndOf_Output_IsItsLastLines(string output, string expected) =>
        Assert.Equal(expected, HistoryRecords.EndOf(output));

    private static HistoryRecord Run(string output) => new()
    {
        Node = "vapp1",
        Sequence = Number,
        Time = Sequence.TimeOf(Number).ToTimestamp(),
        Operation = new AgentRun { Resource = "web:1", Operation = "start", Outcome = "ok", Output = output },
    };
}
