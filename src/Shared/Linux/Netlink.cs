using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Microkernel.Linux;

/// <summary>Opens sockets on which the kernel announces changes (netlink(7)).</summary>
public static partial class Netlink
{
    private const int FamilyNetlink = 16;
    private const int KindDatagram = 2;
    private const int CloseOnExec = 0x80000;

    /// <summary>Opens a socket that receives what is sent to the groups of a protocol from now on.</summary>
    /// <exception cref="IOException">The kernel does not let this process listen.</exception>
    public static Socket Listen(int protocol, uint groups)
    {
        var handle = new SafeSocketHandle(
            OpenSocket(FamilyNetlink, KindDatagram | CloseOnExec, protocol), ownsHandle: true);
        var address = new NetlinkAddress { Family = FamilyNetlink, Groups = groups };
        if (!handle.IsInvalid && Bind((int)handle.DangerousGetHandle(), address, Marshal.SizeOf<NetlinkAddress>()) == 0)
        {
            return new Socket(handle);
        }

        using (handle)
        {
            throw new IOException($"the kernel's events cannot be heard: {Marshal.GetLastPInvokeErrorMessage()}");
        }
    }

    [StructLayout(LayoutKind.Sequential)]
    private struct NetlinkAddress
    {
        public ushort Family;
        public ushort Padding;
        public uint Port;
        public uint Groups;
    }

    [LibraryImport("libc", EntryPoint = "socket", SetLastError = true)]
    private static partial int OpenSocket(int family, int kind, int protocol);

    [LibraryImport("libc", EntryPoint = "bind", SetLastError = true)]
    private static partial int Bind(int socket, in NetlinkAddress address, int length);
}
