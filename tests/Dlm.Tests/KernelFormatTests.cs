using System.Buffers.Binary;
using System.Net;
using Microkernel.Drivers.Dlm.Kernel;

namespace Microkernel.Drivers.Dlm.Tests;

/// <summary>What the kernel reads and writes as bytes.</summary>
public sealed class KernelFormatTests
{
    private const int Operation = 12, Flags = 15, Pid = 16, Result = 24;

    [Theory]
    [InlineData("10.20.1.2", "0200" + "0000" + "0A140102")]
    [InlineData("fd00::2", "0A00" + "0000" + "00000000" + "FD000000000000000000000000000002")]
    public void Address_IsASocketAddressOfItsFamily(string address, string start)
    {
        var bytes = KernelLockManager.SocketAddress(IPAddress.Parse(address));

        Assert.Equal(128, bytes.Length);
        Assert.StartsWith(start, Convert.ToHexString(bytes), StringComparison.Ordinal);
    }

    [Fact]
    public void PosixLock_Asked_IsRefusedAndNothingElseOfTheRequestChanges()
    {
        var request = Request(operation: 1);

        var answer = PosixLocks.Answer(request)!;

        Assert.Equal(-37, BinaryPrimitives.ReadInt32LittleEndian(answer.AsSpan(Result)));
        answer.AsSpan(Result, 4).Clear();
        Assert.Equal(request, answer);
    }

    [Fact]
    public void PosixLock_LookedFor_IsNotThere() =>
        Assert.Equal(0, BinaryPrimitives.ReadInt32LittleEndian(PosixLocks.Answer(Request(operation: 3))!.AsSpan(Result)));

    /// <summary>An answer would go to whoever asks next.</summary>
    [Fact]
    public void PosixUnlock_OfAFileThatWasClosed_HasNoAnswer() => Assert.Null(PosixLocks.Answer(Request(operation: 2, flags: 1)));

    private static byte[] Request(byte operation, byte flags = 0)
    {
        var request = new byte[64];
        (request[Operation], request[Flags], request[Pid]) = (operation, flags, 77);
        return request;
    }
}
