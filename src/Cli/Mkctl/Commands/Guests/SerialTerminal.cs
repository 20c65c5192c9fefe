using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Microkernel.Cli.Commands.Guests;

/// <summary>Passes bytes between this process's terminal and a serial line, unchanged.</summary>
internal static class SerialTerminal
{
    /// <summary>Ctrl+], as with virsh and telnet.</summary>
    private const byte Escape = 0x1D;

    /// <summary>More than a struct termios has on any architecture.</summary>
    private const int SettingsBytes = 256;

    /// <summary>Returns when the user leaves, the input ends, or the line is closed.</summary>
    public static async Task RunAsync(Stream line, CancellationToken cancellation)
    {
        // Console's own input stream edits lines.
        using var input = new FileStream(new SafeFileHandle(0, ownsHandle: false), FileAccess.Read, bufferSize: 0);
        using var output = Console.OpenStandardOutput();
        var before = new byte[SettingsBytes];
        var isTerminal = GetSettings(0, before) == 0;
        if (isTerminal)
        {
            var raw = before.ToArray();
            MakeRaw(raw);
            _ = SetSettings(0, 0, raw);
        }

        try
        {
            await await Task.WhenAny(line.CopyToAsync(output, cancellation), SendAsync(input, line, cancellation));
        }
        finally
        {
            if (isTerminal)
            {
                _ = SetSettings(0, 0, before);
            }
        }
    }

    private static async Task SendAsync(Stream input, Stream line, CancellationToken cancellation)
    {
        var keys = new byte[1024];
        while (await input.ReadAsync(keys, cancellation) is > 0 and { } count)
        {
            var escape = Array.IndexOf(keys, Escape, 0, count);
            await line.WriteAsync(keys.AsMemory(0, escape < 0 ? count : escape), cancellation);
            if (escape >= 0)
            {
                return;
            }
        }
    }

    [DllImport("libc", EntryPoint = "tcgetattr")]
    private static extern int GetSettings(int descriptor, [Out] byte[] settings);

    [DllImport("libc", EntryPoint = "tcsetattr")]
    private static extern int SetSettings(int descriptor, int when, [In] byte[] settings);

    [DllImport("libc", EntryPoint = "cfmakeraw")]
    private static extern void MakeRaw([In, Out] byte[] settings);
}
