using Microkernel.Driver;
using Microkernel.Drivers.Md.Disks;

namespace Microkernel.Drivers.Md;

/// <summary>The program <c>microkernel-driver-md</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        if (args is ["release", .. var disks])
        {
            return ReleaseCommand.Run(disks, Console.Out, Console.Error);
        }

        var builder = new DriverHostBuilder(
            "md",
            "Joins the disks of several hosts into a RAID 1 or RAID 5 for Microkernel. "
                + "'microkernel-driver-md release DISK...' hands the legs of a stopped array back to mdadm.");
        // Writes to an array wait for this driver when a leg fails, also when nothing declares the array any more.
        builder.AllowIdle(unless: () => Directory.EnumerateFileSystemEntries("/sys/block", "md*").Any());
        builder.CheckHost(setup => new AssemblyCheck(setup.Session));
        return await builder.AddResources(ArrayAgent.CreateClass).RunAsync(args);
    }
}
