using System.Runtime.InteropServices;

namespace Microkernel.Cli.Doctor;

/// <summary>
/// Checks that time synchronisation is running: logs, certificates and failure timeouts depend on it.
/// </summary>
internal static partial class ClockCheck
{
    // adjtimex(2): struct timex has 208 bytes; status is its fifth field, after two paddings.
    private const int TimexBytes = 208, StatusOffset = 40, Unsynchronized = 0x40;

    /// <summary>Asks the kernel.</summary>
    public static IEnumerable<Finding> Look()
    {
        var timex = new byte[TimexBytes];
        if (AdjustTime(timex) < 0)
        {
            yield return Finding.Warning(
                "clock",
                $"The kernel does not report whether the clock is synchronised: {Marshal.GetLastPInvokeErrorMessage()}.",
                "Run this as root.");
        }
        else if ((BitConverter.ToInt32(timex, StatusOffset) & Unsynchronized) != 0)
        {
            yield return Finding.Warning(
                "clock", "No time synchronisation is running.", "Install and start chrony.");
        }
        else
        {
            yield return Finding.Good("clock", "It is synchronized.");
        }
    }

    [LibraryImport("libc", EntryPoint = "adjtimex", SetLastError = true)]
    private static partial int AdjustTime(byte[] timex);
}
