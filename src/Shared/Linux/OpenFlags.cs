using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>The flags of open(2). Two of them differ between amd64 and arm64.</summary>
public static class OpenFlags
{
    /// <summary>O_RDWR.</summary>
    public const int ReadWrite = 2;

    /// <summary>O_EXCL.</summary>
    public const int Exclusive = 0x80;

    /// <summary>O_NONBLOCK.</summary>
    public const int NonBlocking = 0x800;

    /// <summary>O_DSYNC.</summary>
    public const int DataSync = 0x1000;

    /// <summary>O_CLOEXEC.</summary>
    public const int CloseOnExec = 0x80000;

    /// <summary>O_PATH.</summary>
    public const int PathOnly = 0x200000;

    /// <summary>O_DIRECT.</summary>
    public static int Direct => Choose(amd64: 0x4000, arm64: 0x10000);

    /// <summary>O_NOFOLLOW.</summary>
    public static int NoFollow => Choose(amd64: 0x20000, arm64: 0x8000);

    private static int Choose(int amd64, int arm64) => RuntimeInformation.ProcessArchitecture switch
    {
        Architecture.X64 => amd64,
        Architecture.Arm64 => arm64,
        var other => throw new PlatformNotSupportedException($"the flags of open(2) are not known for {other}"),
    };
}
