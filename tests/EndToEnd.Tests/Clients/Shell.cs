using System.Diagnostics;

namespace Microkernel.Clients.Tests;

/// <summary>Runs what a reader of the documents would type.</summary>
internal static class Shell
{
    /// <summary>For a compiler on a busy machine, and for packages from a registry.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(10);

    /// <summary>Runs commands in a folder; fails with what they said when one of them fails.</summary>
    public static async Task<string> RunAsync(string folder, string commands)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-ec", $"exec 2>&1\n{commands}"]) { WorkingDirectory = folder };
        return (await Subprocess.RunAsync(start, Timeout)).Succeeded();
    }
}
