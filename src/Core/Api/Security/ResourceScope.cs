using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Security.Identities;
using Microkernel.V1;
using Object = Microkernel.V1.Object;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Api.Security;

/// <summary>
/// The resources and groups that have certain labels. A resource-operator may restart, disable and enable them, and a
/// resource-restarter may restart them.
/// </summary>
/// <param name="name">The caller.</param>
/// <param name="selector">The labels; none are on record for a certificate of the operator's own PKI, which may then
/// change nothing.</param>
/// <param name="declared">All objects.</param>
/// <param name="role">The caller's role.</param>
internal sealed class ResourceScope(
    string name, string selector, IEnumerable<Object> declared, Role role = Role.ResourceOperator)
{
    public const Role Roles = Role.ResourceOperator | Role.ResourceRestarter;

    private const int SelectorMax = 1000;

    private readonly LabelSelector? _selector = LabelSelector.Parse(selector);
    private readonly Dictionary<string, Object> _resources = declared
        .Where(item => item.Resource is not null || item.Group is not null)
        .DistinctBy(item => item.Name()).ToDictionary(item => item.Name());

    /// <summary>Those that have the labels, by themselves or by their group.</summary>
    private HashSet<string> Own => field ??=
    [
        .. from item in _resources.Values
           where _selector?.Matches(item) == true
           from own in (item.Group?.Members ?? []).Append(item.Name())
           select own,
    ];

    /// <summary>Returns the scope of a caller; null for the roles that have none.</summary>
    public static ResourceScope? Of(Caller caller, ClusterSnapshot snapshot) =>
        IsScoped(caller.Role)
            ? new(caller.Name, SelectorOf(caller, snapshot), snapshot.Objects.Values, caller.Role)
            : null;

    /// <summary>Returns the labels that a caller's token or certificate was issued for.</summary>
    public static string SelectorOf(Caller caller, ClusterSnapshot snapshot) =>
        caller.Serial.Length > 0 ? snapshot.Issued.GetValueOrDefault(caller.Serial)?.Selector ?? "" : caller.Selector;

    /// <summary>Checks the labels of a token or certificate that is asked for.</summary>
    /// <exception cref="RpcException">The role needs some and has none, or the other way round.</exception>
    public static void CheckSelector(Role role, string selector)
    {
        if (!IsScoped(role) && selector.Length > 0)
        {
            throw CallErrors.Invalid(
                "selector", selector, "none: labels limit only the roles resource-operator and resource-restarter");
        }

        if (IsScoped(role)
            && (selector.Length > SelectorMax || LabelSelector.Parse(selector) is not { NeedsLabel: true }))
        {
            throw CallErrors.Invalid(
                "selector", selector,
                $"the labels of its resources, such as team=shop, in at most {SelectorMax} characters");
        }
    }

    /// <summary>Whether a resource, one of its instances or a group is among them.</summary>
    public bool Has(string resource) => Own.Contains(InstanceNames.ResourceOf(resource));

    /// <summary>Returns a resource or group that has the labels, by itself or by its group.</summary>
    /// <exception cref="RpcException">There is none of that name.</exception>
    public Object Require(string resource) =>
        Own.Contains(resource) && _resources.GetValueOrDefault(resource) is { } found
            ? found
            : throw Denied(_selector is null ? "no labels are on record for this certificate"
                : $"{resource} is no resource or group with {_selector}");

    /// <summary>
    /// Checks that an apply only disables or enables, and ties it to the revisions that were checked.
    /// </summary>
    /// <exception cref="RpcException">It does more, or an object has changed since the caller read it.</exception>
    public void Confine(ApplyRequest request)
    {
        if (request.Prune.Count > 0)
        {
            throw Denied("it may not delete objects");
        }

        foreach (var wanted in request.Objects)
        {
            var found = Require(wanted.Name());
            if (wanted.Metadata.Revision > 0 && wanted.Metadata.Revision != found.Metadata.Revision)
            {
                throw CallErrors.ObjectChanged(found.Title(), wanted.Metadata.Revision, found.Metadata.Revision);
            }

            if (!Switchless(wanted).SaysTheSameAs(Switchless(found)))
            {
                throw Denied($"it may enable and disable {found.Title()}, but not change it");
            }

            wanted.Metadata.Revision = found.Metadata.Revision;
        }
    }

    private static bool IsScoped(Role role) => role is Role.ResourceOperator or Role.ResourceRestarter;

    // Unpromoted and Promoted stay: they are an administrator's word on the role, which a disable and an enable would
    // take away.
    private static Object Switchless(Object item)
    {
        var copy = item.Clone();
        copy.Metadata.Revision = 0;
        copy.Metadata.Generation = 0;
        copy.Metadata.Created = null;
        copy.Metadata.ManifestHolds.Clear();
        copy.Metadata.Holds.Remove("targetRole");
        if (copy.Resource is { TargetRole: TargetRole.Started or TargetRole.Stopped })
        {
            copy.Resource.TargetRole = TargetRole.Unspecified;
        }

        if (copy.Group is { TargetRole: TargetRole.Started or TargetRole.Stopped })
        {
            copy.Group.TargetRole = TargetRole.Unspecified;
        }

        return copy;
    }

    private RpcException Denied(string why) =>
        CallErrors.Denied($"{name} is {role.Text()}: {why}");
}
