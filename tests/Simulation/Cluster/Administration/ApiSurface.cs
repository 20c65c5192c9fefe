using Google.Protobuf.Reflection;
using Microkernel.Api.Security;
using Microkernel.V1;

namespace Simulation.Cluster.Administration;

/// <summary>
/// What the simulated administrator draws: every call that changes something, and each of its fields.
/// </summary>
internal static class ApiSurface
{
    private const string Credentials = "it changes only who may call; the hazard Certificates plays that";
    private const string Programs = "it starts a program of the real host; swaps and restarts are drawn as faults";
    private const string Previewed = "a drawn digest is only refused; the scenarios of Previews play it";
    private const string Silenced = "only the notify sidecar obeys a silence, and no sidecar is simulated";
    private const string Stamped = "the cluster sets it";

    /// <summary>Calls, services and fields that are not drawn, each with the reason.</summary>
    public static IReadOnlyDictionary<string, string> Excluded { get; } = new Dictionary<string, string>
    {
        ["etcdserverpb"] = "it is the store itself, below all that is checked here",
        ["IdentityService.Join"] = "a simulated world has all its hosts from the beginning",
        ["IdentityService.CreateToken"] = Credentials,
        ["IdentityService.DeleteToken"] = Credentials,
        ["IdentityService.SignOut"] = Credentials,
        ["IdentityService.IssueCertificate"] = Credentials,
        ["IdentityService.RenewCertificate"] = Credentials,
        ["IdentityService.RevokeCertificate"] = Credentials,
        ["IdentityService.RotateAuthority"] = Credentials,
        ["IdentityService.RotateDataKey"] = "these worlds have no data keys",
        ["OperationService.PowerOn"] = "it writes nothing; the hazard Boards plays it",
        ["NodeDriverService.SwapDriver"] = Programs,
        ["NodeDriverService.UpgradeCore"] = Programs,
        ["DrillService.StartHostCommand"] = Programs,
        ["JobService.StartJob"] = "a job only makes other calls; Jobs and Patches play each kind",
        ["JobService.CancelJob"] = "it changes only a job; a scenario plays it",
        ["NodeDriverService.InstructResource"] = "it is work by hand, which is drawn on the hosts",
        ["GuestService.OpenScreen"] = "it reaches only the inside of a guest",
        ["GuestService.StartGuestBackup"] = "it only reads a guest's disks",
        ["GuestService.ResetGuest"] = "it reaches only the inside of a guest",
        ["GuestService.PowerOffGuest"] = "its driver disables the guest by Apply, which is drawn",
        ["Object.alert"] = "only the notify sidecar reads it, and no sidecar is simulated",
        ["IncidentService.SetSilence"] = Silenced,
        ["IncidentService.EndSilence"] = Silenced,
        ["ResourceSpec.check"] = "the ocf driver runs it, and no application is simulated",
        ["ObjectMeta.generation"] = Stamped,
        ["ObjectMeta.created"] = Stamped,
        ["ObjectMeta.holds"] = Stamped,
        ["ObjectMeta.manifest_holds"] = "the cluster sets it",
        ["ObjectMeta.ended_holds"] = "an edit with a revision has the same effect, and is drawn",
        ["CleanupRequest.confirm_stopped"] = "it is an operator's word, which may be false; a scenario plays it",
        ["ApplyRequest.preview_digest"] = Previewed,
        ["DeleteRequest.preview_digest"] = Previewed,
        ["FenceRequest.preview_digest"] = Previewed,
        ["MoveRequest.preview_digest"] = Previewed,
        ["RemoveNodeRequest.preview_digest"] = Previewed,
        ["RestartRequest.preview_digest"] = Previewed,
        ["SetLeaveRequest.preview_digest"] = Previewed,
        ["SetStandbyRequest.preview_digest"] = Previewed,
    };

    /// <summary>The calls that are drawn.</summary>
    public static IReadOnlyList<MethodDescriptor> Calls { get; } =
    [
        .. from service in new[] { ObjectService.Descriptor, OperationService.Descriptor, IdentityService.Descriptor }
           from method in service.Methods
           where AuthorizationPolicy.Find(PathOf(method))!.Changes
           where !Excluded.ContainsKey($"{service.Name}.{method.Name}")
           select method,
    ];

    public static string NameOf(FieldDescriptor field) => $"{field.ContainingType.Name}.{field.Name}";

    public static IEnumerable<FieldDescriptor> FieldsOf(MessageDescriptor message) =>
        message.Fields.InDeclarationOrder().Where(field => !Excluded.ContainsKey(NameOf(field)));

    /// <summary>Calls that change something, and are neither drawn nor excluded.</summary>
    public static IEnumerable<string> ForgottenCalls() =>
        from path in AuthorizationPolicy.Methods.Except(Calls.Select(PathOf))
        let parts = path.Split('/', '.')
        where AuthorizationPolicy.Find(path)!.Changes
        where !Excluded.ContainsKey(parts[1]) && !Excluded.ContainsKey($"{parts[^2]}.{parts[^1]}")
        select path;

    private static string PathOf(MethodDescriptor method) => $"/{method.Service.FullName}/{method.Name}";
}
