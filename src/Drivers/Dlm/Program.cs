using System.CommandLine;
using Microkernel.Driver;

namespace Microkernel.Drivers.Dlm;

/// <summary>The program <c>microkernel-driver-dlm</c>.</summary>
public static class Program
{
    /// <summary>Runs it, and returns its exit code.</summary>
    public static async Task<int> Main(string[] args)
    {
        var stateDirectory = new Option<string>("--state-dir")
        {
            Description =
                "Folder for the members and POSIX locks that a restarted driver needs; it must not outlive a boot.",
            HelpName = "DIR",
            DefaultValueFactory = _ => "/run/microkernel/dlm",
        };

        var builder = new DriverHostBuilder("dlm",
            "Manages the membership of the kernel's lock manager, for GFS2, shared LVM and OCFS2.");
        builder.AddOption(stateDirectory);
        builder.AddResources(setup => DlmAgents.Create(setup, setup.Value(stateDirectory)));
        // The kernel's lockspaces need their members, also when nothing declares them any more.
        const string Lockspaces = "/sys/kernel/dlm";
        builder.AllowIdle(
            unless: () => Directory.Exists(Lockspaces) && Directory.EnumerateDirectories(Lockspaces).Any());
        return await builder.RunAsync(args);
    }
}
