using Microkernel.Driver.V1;
using Microkernel.Kernel.Drivers;
using Microkernel.Notify.V1;

namespace Microkernel.Api;

/// <summary>The services of the sidecars. To the kernel a sidecar is a driver like any other.</summary>
internal static class SidecarClients
{
    /// <summary>The sidecars that may be idle until an object of some kind is declared.</summary>
    public static Dictionary<Capability, V1.Object.SpecOneofCase> NeededBy =>
        new() { [Capability.Notify] = V1.Object.SpecOneofCase.Alert };

    extension(DriverConnection driver)
    {
        public V1.DrillService.DrillServiceClient Drill => new(driver.Invoker);

        public JournalService.JournalServiceClient Journal => new(driver.Invoker);

        public CheckService.CheckServiceClient Checks => new(driver.Invoker);

        public NotifyService.NotifyServiceClient Notify => new(driver.Invoker);

        public AuthenticationService.AuthenticationServiceClient Authentication => new(driver.Invoker);
    }
}
