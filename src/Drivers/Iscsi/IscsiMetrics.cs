using System.Diagnostics.Metrics;
using Microkernel.Drivers.Iscsi.Sessions;
using Microkernel.Drivers.Iscsi.Targets;

namespace Microkernel.Drivers.Iscsi;

/// <summary>What the driver measures of targets and sessions.</summary>
internal static class IscsiMetrics
{
    private static readonly Meter Meter = new("Microkernel.Drivers.Iscsi");

    // Labels: target.
    public static void Observe(TargetAgent targets) => Meter.CreateObservableGauge(
        "microkernel_iscsi_target_up",
        () => targets.Targets.Select(target => Measurement(target.IsUp, ("target", target.Iqn))),
        description: "1 while the target is as declared, 0 while something of it is missing.");

    // Labels: target, portal.
    public static void Observe(SessionAgent sessions) => Meter.CreateObservableGauge(
        "microkernel_iscsi_session_up",
        () => sessions.Logins.SelectMany(login => login.Spec.Portals.Select(portal => Measurement(
            login.IsUp(portal), ("target", login.Spec.Target), ("portal", $"{portal}")))),
        description: "1 while logged in and working at the portal, 0 while it should be.");

    private static Measurement<int> Measurement(bool value, params (string Name, string Value)[] labels) =>
        new(value ? 1 : 0, labels.Select(label => KeyValuePair.Create(label.Name, (object?)label.Value)));
}
