using System.Runtime.InteropServices;
using System.Text;
using Microkernel.Kernel.SelfFencing;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Core.Machine;

/// <summary>A watchdog of the kernel, as /dev/watchdog (Documentation/watchdog/watchdog-api.rst).</summary>
internal sealed partial class LinuxWatchdog : IWatchdogDevice
{
    private const uint GetSupport = 0x80285700;
    private const uint SetOptions = 0x80045704;
    private const uint KeepAlive = 0x80045705;
    private const uint SetTimeout = 0xC0045706;
    private const uint GetTimeout = 0x80045707;
    private const uint SetPretimeout = 0xC0045708;
    private const uint GetPretimeout = 0x80045709;
    private const int DisableCard = 1;
    private const int EnableCard = 2;
    private const int Busy = 16;
    private const uint OptionMagicClose = 0x0100;
    private const string Ipmi = "IPMI";
    private const string IpmiActionFile = "/sys/module/ipmi_watchdog/parameters/action";

    /// <summary>Time for the next core to start if the device cannot be stopped; Intel's TCO counts to 613.</summary>
    private const int RestartSeconds = 600;

    private readonly SafeFileHandle _device;
    private readonly string _path;

    private LinuxWatchdog(SafeFileHandle device, string path)
    {
        _device = device;
        _path = path;
    }

    public string Identity { get; private set; } = "";

    public TimeSpan Timeout { get; private set; }

    public bool PausesWithHost => VirtualWatchdogs.Include(Identity);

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
        catch (IOException e) when (e.HResult == Busy)
        {
            throw new IOException(
                $"another program holds {path}, such as systemd with RuntimeWatchdogSec; 'mkctl doctor' names it", e);
        }
        var watchdog = new LinuxWatchdog(file, path);
        try
        {
            Support support;
            watchdog.Call(GetSupport, &support, "WDIOC_GETSUPPORT");
            watchdog.Identity = Encoding.ASCII.GetString(support.Identity, 32).TrimEnd('\0');
            var seconds = (int)Math.Ceiling(timeout.TotalSeconds) + watchdog.ClearPretimeout();
            watchdog.Call(SetTimeout, &seconds, "WDIOC_SETTIMEOUT");
            watchdog.Call(GetTimeout, &seconds, "WDIOC_GETTIMEOUT");
            watchdog.Timeout = TimeSpan.FromSeconds(seconds);
            var action = File.Exists(IpmiActionFile) ? File.ReadAllText(IpmiActionFile).Trim() : "";
            if (FlawOf(watchdog.Identity, support.Options, action) is { } flaw)
            {
                throw new IOException($"{path} ({watchdog.Identity}) {flaw}, so it cannot fence this node");
            }

            // Linux remembers a V that an earlier holder wrote to the stopped device, and would stop the timer when
            // this process dies. Any other write clears it.
            watchdog.Write("."u8);

            // That of IPMI starts at the first keep-alive, not when it is opened.
            watchdog.Feed();
            return watchdog;
        }
        catch
        {
            using (watchdog)
            {
                watchdog.Disarm();
            }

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

    public unsafe bool Disarm()
    {
        // Only this call reports nowayout: the letter V is then accepted and ignored.
        var option = DisableCard;
        if (Ioctl(_device, SetOptions, &option) < 0 && Marshal.GetLastPInvokeError() == Busy)
        {
            Postpone();
            return false;
        }

        // Some drivers stop only by V and the close, and only the close of a running device uses the V up. The IPMI
        // driver forgets it at any close, and stays stopped even with nowayout.
        if (Identity != Ipmi)
        {
            option = EnableCard;
            _ = Ioctl(_device, SetOptions, &option);
        }

        Write("V"u8);
        Dispose();
        return true;
    }

    public void Dispose() => _device.Dispose();

    private void Write(ReadOnlySpan<byte> letter)
    {
        // The device has no offsets, which RandomAccess insists on.
        if (SystemCalls.Write(_device, letter, 1) != 1)
        {
            throw new IOException($"{_path}: write: {Marshal.GetPInvokeErrorMessage(Marshal.GetLastPInvokeError())}");
        }
    }

    /// <summary>
    /// Turns the pretimeout off: by default hpwdt panics the host 9 s before the timeout. Returns the seconds of a
    /// pretimeout that stays on. A device without any refuses both calls.
    /// </summary>
    private unsafe int ClearPretimeout()
    {
        var seconds = 0;
        _ = Ioctl(_device, SetPretimeout, &seconds);
        return Ioctl(_device, GetPretimeout, &seconds) < 0 ? 0 : seconds;
    }

    /// <summary>Sets a long timeout. No call reports the longest that a device takes.</summary>
    private unsafe void Postpone()
    {
        for (var wanted = RestartSeconds; wanted > Timeout.TotalSeconds; wanted /= 2)
        {
            var seconds = wanted;
            if (Ioctl(_device, SetTimeout, &seconds) == 0)
            {
                Timeout = TimeSpan.FromSeconds(seconds);
                return;
            }
        }
    }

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
