using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Model.History;
using Microkernel.V1;

namespace Microkernel.Journal.Tests.Records;

public sealed class AgentTracesTests
{
    private readonly HistoryRecord _test = new()
    {
        Operation = new AgentRun { Resource = "db", Agent = "ocf:a:b", Operation = "test", Output = "+ KEY=x1234" },
    };

    [Fact]
    public void Trace_IsNotStored() => Assert.DoesNotContain(
        "x1234", HistoryRecords.Pack(_test).ToByteString().ToStringUtf8(), StringComparison.Ordinal);

    [Fact]
    public void Trace_ThatAnEarlierVersionStored_IsNotShown() =>
        Assert.Empty(HistoryRecords.Unpack(new JournalRecord { Content = _test.ToByteString() }).Operation.Output);

    [Theory]
    [InlineData("exit code 1\nx1234'\n++ 03:00:00: main:7: exit 1")]
    [InlineData("exit code 1\nthe password is x1234")]
    public void Answer_ForAnOperator_HasNoOutput(string answer) =>
        Assert.Equal($"exit code 1\n{AgentOutputs.Notice}", AgentOutputs.Withhold(answer));

    [Theory]
    [InlineData("starting\n+ KEY=x1234")]
    [InlineData("03:00:00 debug: KEY=x1234")]
    public void Record_ForAReport_HasNoOutput(string output)
    {
        _test.Operation.Output = output;

        AgentOutputs.Withhold(_test);

        Assert.Equal(AgentOutputs.Notice, _test.Operation.Output);
    }
}
