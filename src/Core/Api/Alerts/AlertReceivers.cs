using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.Kernel;
using Microkernel.Kernel.Drivers;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Alerts;

/// <summary>Passes Alerts to the notify driver, with their secrets decrypted.</summary>
internal sealed class AlertReceivers(
    ClusterTracker tracker, SecretVault vault, DriverRegistry drivers, NodeIdentity self)
{
    public IEnumerable<Receiver> All(ClusterSnapshot snapshot) =>
        snapshot.OfKind(Object.SpecOneofCase.Alert).Select(alert => Of(snapshot, alert));

    /// <summary>Has this node's driver send a test message.</summary>
    /// <exception cref="RpcException">NOT_FOUND: there is no such Alert. FAILED_PRECONDITION: this node has no such
    /// driver.</exception>
    public async Task<AlertTest> TestAsync(string name, CancellationToken ct)
    {
        var snapshot = tracker.Current;
        var alert = snapshot.Find(Object.SpecOneofCase.Alert, name)
            ?? throw CallErrors.NotFound($"no Alert is named '{name}'");
        var driver = drivers.Active(Capability.Notify) ?? throw CallErrors.Precondition(
            $"microkernel-notify does not run on {self.Node}");
        var answer = await driver.Notify.TestAsync(
            new TestRequest { Receiver = Of(snapshot, alert) }, cancellationToken: ct);
        return new AlertTest { Alert = name, Node = self.Node, Failure = answer.Failure, Answer = answer.Answer };
    }

    private Receiver Of(ClusterSnapshot snapshot, Object alert)
    {
        var spec = alert.Alert;
        var named = new Dictionary<string, SecretReference?>
        {
            ["password"] = spec.Mail?.Password,
            ["secretUrl"] = spec.Webhook?.SecretUrl,
            ["token"] = spec.Webhook?.Token,
            ["community"] = spec.Snmp?.Community,
        };
        foreach (var (header, reference) in spec.Webhook?.SecretHeaders ?? [])
        {
            named[$"header:{header}"] = reference;
        }

        var references = spec.Script?.SecretParameters.Clone() ?? [];
        references.MergeFrom(named.Where(one => one.Value is not null).ToDictionary(one => one.Key, one => one.Value!));
        return new Receiver { Name = alert.Name(), Spec = spec, Secrets = { vault.Resolve(snapshot, references) } };
    }
}
