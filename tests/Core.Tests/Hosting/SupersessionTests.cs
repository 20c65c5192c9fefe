using Google.Protobuf;
using Microkernel.Api.Configuration;
using Microkernel.Consensus;
using Microkernel.Core.Histories;
using Microkernel.Raft.V1;

namespace Microkernel.Core.Tests.Hosting;

public sealed class SupersessionTests : IDisposable
{
    private readonly TestFolder _data = new();

    public void Dispose() => _data.Dispose();

    [Fact]
    public void Names_OfTheDataDirectory_AreDistinct() =>
        Assert.Distinct(typeof(DataNames).GetFields().Select(field => field.GetRawConstantValue()));

    [Fact]
    public async Task Log_ThatIsToGiveWayToARecovery_DoesNotHoldTheCoreBack()
    {
        var mark = WriteMarkAsReleased(new HardState { Term = 1_000_002, Awaited = new() }.ToByteArray());

        Assert.False(await WaitAsync());
        Assert.True(File.Exists(mark));
    }

    [Fact]
    public async Task Log_ThatARestoreSupersededUnderTheLastRelease_KeepsTheCoreOutAtEachStart()
    {
        WriteMarkAsReleased("vapp2\n"u8.ToArray());

        await Assert.ThrowsAnyAsync<OperationCanceledException>(WaitAsync);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(WaitAsync);
    }

    private string WriteMarkAsReleased(byte[] content)
    {
        var mark = Path.Combine(Directory.CreateDirectory(Path.Combine(_data.Path, "raft")).FullName, "superseded");
        File.WriteAllBytes(mark, content);
        return mark;
    }

    /// <summary>Throws instead of waiting.</summary>
    private Task<bool> WaitAsync() =>
        new Supersession(new CoreOptions { Node = "vapp1", DataDirectory = _data.Path }, null!, TimeProvider.System)
            .WaitAsync(new CancellationToken(canceled: true));
}
