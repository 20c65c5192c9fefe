using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>The cluster manager that may be left on a host, with its own idea of where the services run.</summary>
internal static class Pacemaker
{
    /// <summary>It is guarded while the cluster manages anything here, unless it was running before.</summary>
    public const string Unit = "pacemaker.service";

    public static bool Runs => HostProcess.All().Exists(process => process.Name == "pacemakerd");
}
