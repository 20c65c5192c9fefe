using System.Diagnostics;
using Microkernel.Driver;

namespace Microkernel.Drivers.Drbd.Kernel;

/// <summary>Follows <c>drbdsetup events2</c>, by which the kernel tells each change as it comes.</summary>
internal static class EventFeed
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    /// <summary>Calls back at each change for as long as the process lives; also when the module comes later.</summary>
    public static void Follow(Action changed) => _ = RunAsync(changed);

    private static async Task RunAsync(Action changed)
    {
        while (true)
        {
            if (DrbdModule.IsLoaded && ToolEnvironment.Find("drbdsetup") is { } program)
            {
                await FollowAsync(program, changed);
            }

            await Task.Delay(Pause);
        }
    }

    private static async Task FollowAsync(string program, Action changed)
    {
        try
        {
            // When this process ends, however it does, the next event ends the program too: nobody reads it.
            var start = new ProcessStartInfo(program, "events2")
            {
                RedirectStandardOutput = true,
                RedirectStandardInput = true,
            };
            using var process = Process.Start(start)!;
            while (await process.StandardOutput.ReadLineAsync() is not null)
            {
                changed();
            }
        }
        catch (System.ComponentModel.Win32Exception)
        {
            // It cannot be started now. The subscriber checks by itself now and then as well.
        }
    }
}
