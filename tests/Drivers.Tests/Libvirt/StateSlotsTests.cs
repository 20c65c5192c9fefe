using Microkernel.Drivers.Libvirt.Domains;

namespace Microkernel.Drivers.Libvirt.Tests;

public sealed class StateSlotsTests : IDisposable
{
    private readonly MemoryStream _volume = new(new byte[2 * StateSlots.SlotBytes]);

    public void Dispose() => _volume.Dispose();

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "1")]
    [InlineData(3, "2")]
    public void Write_ThatAPowerCutTears_LeavesTheOneBefore(int writes, string expected)
    {
        for (byte number = 1; number <= writes; number++)
        {
            StateSlots.Write(_volume, [[7], [number]]);
        }

        _volume.Position--;
        _volume.WriteByte(0xFF);

        Assert.Equal(expected, string.Concat(StateSlots.Read(_volume)[1]));
    }

    [Fact]
    public void Volume_WithOtherData_IsNotOverwritten()
    {
        _volume.Write("a file system"u8);

        Assert.Throws<InvalidDataException>(() => StateSlots.Write(_volume, [[1], []]));
    }
}
