using System.Runtime.InteropServices;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Core.SelfFencing;

/// <summary>A watchdog of the kernel, as /dev/watchdog (Documentation/watchdog/watchdog-api.rst).</summary>
internal sealed partial class LinuxWatchdog : IWatchdogDevice
{
    private const uint GetSupport = 0x80285700;
    private const uint KeepAlive = 0x80045705;
    private const uint SetTimeout = 0xC0045706;
    private const uint GetTimeout = 0x80045707;
    private const uint OptionMagicClose = 0x0100;
    private const string Ipmi = "IPMI";
    private const string IpmiActionFile = "/sys/module/ipmi_watchdog/parameters/action";

    private readonly SafeFileHandle _device;
    private readonly string _path;

    private LinuxWatchdog(SafeFileHandle device, string path) => (_device, _path) = (device, path);

    public string Identity { get; private set; } = "";

    public TimeSpan Timeout { get; private set; }

    /// <summary>Opens and thereby starts a watchdog.</summary>
    /// <param name="path">The device.</param>
    /// <param name="timeout">Wanted time; the device may take another one that it can count.</param>
    /// <exception cref="IOException">It cannot be opened, counts no such time, or would stop when this process
    /// dies.</exception>
    public static unsafe LinuxWatchdog Open(string path, TimeSpan timeout)
    {
        SafeFileHandle file;
        try
        {
            file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        }
        catch (Exception e)
            when (e is UnauthorizedAccessException or FileNotFoundException or DirectoryNotFoundException)
        {
            throw new IOException(e.Message, e);
        }
        var watchdog = new LinuxWatchdog(file, path);
        try
        {
            Support support;
            watchdog.Call(GetSupport, &support, "WDIOC_GETSUPPORT");
            watchdog.Identity = Encoding.ASCII.GetString(support.Identity, 32).TrimEnd('\0');
            var seconds = (int)Math.Ceiling(timeout.TotalSeconds);
            watchdog.Call(SetTimeout, &seconds, "WDIOC_SETTIMEOUT");
            watchdog.Call(GetTimeout, &seconds, "WDIOC_GETTIMEOUT");
            watchdog.Timeout = TimeSpan.FromSeconds(seconds);
            var action = File.Exists(IpmiActionFile) ? File.ReadAllText(IpmiActionFile).Trim() : "";
            if (FlawOf(watchdog.Identity, support.Options, action) is { } flaw)
            {
                throw new IOException($"{path} ({watchdog.Identity}) {flaw}: it is no fence");
            }

            // That of IPMI starts at the first keep-alive, not when it is opened.
            watchdog.Feed();
            return watchdog;
        }
        catch
        {
            watchdog.Disarm();
            watchdog.Dispose();
            throw;
        }
    }

    /// <summary>Says why a watchdog may never reset its host; null when it will. Pure.</summary>
    /// <param name="identity">Its name, from WDIOC_GETSUPPORT.</param>
    /// <param name="options">Its options, from the same.</param>
    /// <param name="ipmiAction">The parameter "action" of the module ipmi_watchdog.</param>
    public static string? FlawOf(string identity, uint options, string ipmiAction) => identity switch
    {
        // The module reports no options at all, and yet stops only for the letter V.
        Ipmi =>
            ipmiAction == "none" ? "does nothing when it expires, as ipmi_watchdog was loaded with action=none" : null,
        _ => (options & OptionMagicClose) == 0 ? "stops when the process that holds it dies" : null,
    };

    public unsafe void Feed()
    {
        int unused;
        Call(KeepAlive, &unused, "WDIOC_KEEPALIVE");
    }

    /// <summary>
    /// The letter V before the close says that it is meant (unless the driver was loaded with nowayout).
    /// </summary>
    public void Disarm()
    {
        // The device has no offsets, which RandomAccess insists on.
        if (SystemCalls.Write(_device, "V"u8, 1) != 1)
        {
            throw new IOException($"{_path}: write: {Marshal.GetPInvokeErrorMessage(Marshal.GetLastPInvokeError())}");
        }
    }

    public void Dispose() => _device.Dispose();

    private unsafe void Call(uint request, void* argument, string name)
    {
        if (Ioctl(_device, request, argument) < 0)
        {
            throw new IOException($"{_path}: {name}: {Marshal.GetPInvokeErrorMessage(Marshal.GetLastPInvokeError())}");
        }
    }

    [LibraryImport("libc", EntryPoint = "ioctl", SetLastError = true)]
    private static unsafe partial int Ioctl(SafeFileHandle device, nuint request, void* argument);

    /// <summary>struct watchdog_info.</summary>
    private unsafe struct Support
    {
        public uint Options;
        public uint FirmwareVersion;
        public fixed byte Identity[32];
    }
}
