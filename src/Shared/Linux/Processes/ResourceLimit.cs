using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>One limit of this process, which its children inherit (getrlimit(2)).</summary>
[StructLayout(LayoutKind.Sequential)]
internal readonly partial record struct ResourceLimit(ulong Soft, ulong Hard)
{
    // <sys/resource.h>.
    public const int ResourceCore = 4;
    public const int ResourceLocks = 10;

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    public static partial int Get(int resource, out ResourceLimit limit);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    public static partial int Set(int resource, in ResourceLimit limit);
}
