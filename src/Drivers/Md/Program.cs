using Microkernel.Driver;
using Microkernel.Drivers.Md;
using Microkernel.Drivers.Md.Disks;

if (args is ["release", .. var disks])
{
    return ReleaseCommand.Run(disks, Console.Out, Console.Error);
}

var builder = new DriverHostBuilder(
    "md",
    "Joins the disks of several hosts into a RAID 1 or RAID 5 for Microkernel. "
        + "'microkernel-driver-md release DISK...' hands the legs of a stopped array back to mdadm.");
return await builder.AddResources(ArrayAgent.CreateClass).RunAsync(args);
