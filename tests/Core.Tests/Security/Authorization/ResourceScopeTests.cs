using Grpc.Core;
using Microkernel.Api.Security;
using Microkernel.Manifests;
using Microkernel.Model;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Security.Tests.Authorization;

public sealed class ResourceScopeTests
{
    private readonly List<V1.Object> _declared = [.. ManifestReader.Read(
        """
        { kind: Resource, metadata: { name: web, revision: 7, labels: { team: shop } }, spec: { agent: 'lsb:web' } }
        ---
        { kind: Resource, metadata: { name: ip, revision: 7 }, spec: { agent: 'lsb:ip' } }
        ---
        { kind: Group, metadata: { name: site, revision: 7, labels: { team: shop } }, spec: { members: [ip] } }
        ---
        { kind: Resource, metadata: { name: mail, revision: 7, labels: { team: office } }, spec: { agent: 'lsb:mail' } }
        ---
        { kind: Node, metadata: { name: a, revision: 7, labels: { team: shop } }, spec: { id: 1 } }
        """).Select(manifest => manifest.Object)];

    [Theory]
    [InlineData("team=shop", "web", StatusCode.OK)]
    [InlineData("team=shop", "site", StatusCode.OK)]
    [InlineData("team=shop", "ip", StatusCode.OK)]
    [InlineData("team=shop", "mail", StatusCode.PermissionDenied)]
    [InlineData("team=shop", "a", StatusCode.PermissionDenied)]
    [InlineData("team=shop", "missing", StatusCode.PermissionDenied)]
    [InlineData("", "web", StatusCode.PermissionDenied)]
    public void Require_Name_IsAllowedByItsOwnOrItsGroupsLabels(string selector, string name, StatusCode outcome) =>
        Assert.Equal(outcome, OutcomeOf(() => new ResourceScope("anna", selector, _declared).Require(name)));

    [Theory]
    [InlineData("web", "spec.targetRole", "Stopped", StatusCode.OK)]
    [InlineData("site", "spec.targetRole", "Stopped", StatusCode.OK)]
    [InlineData("mail", "spec.targetRole", "Stopped", StatusCode.PermissionDenied)]
    [InlineData("mail", "metadata.labels.team", "shop", StatusCode.PermissionDenied)]
    [InlineData("web", "metadata.labels.team", "office", StatusCode.PermissionDenied)]
    [InlineData("web", "spec.targetRole", "Unpromoted", StatusCode.PermissionDenied)]
    [InlineData("web", "spec.managed", "false", StatusCode.PermissionDenied)]
    [InlineData("web", "spec.agent", "lsb:other", StatusCode.PermissionDenied)]
    public void Confine_Change_IsAllowedOnlyToDisableOrEnable(
        string name, string field, string value, StatusCode outcome)
    {
        var wanted = _declared.Single(item => item.Name() == name).Clone();
        FieldEditor.Set(wanted, field, value);

        Assert.Equal(outcome, Confine(new ApplyRequest { Objects = { wanted } }));
    }

    [Fact]
    public void Confine_Prune_IsDenied() =>
        Assert.Equal(StatusCode.PermissionDenied, Confine(
            new ApplyRequest { Objects = { _declared[0].Clone() }, Prune = { _declared[2].Reference() } }));

    [Fact]
    public void Confine_WithoutRevision_CannotUndoALaterChange()
    {
        var wanted = _declared[0].Clone();
        wanted.Metadata.Revision = 0;

        Confine(new ApplyRequest { Objects = { wanted } });

        Assert.Equal(7, wanted.Metadata.Revision);
    }

    [Theory]
    [InlineData(Role.ResourceOperator, "team=shop", StatusCode.OK)]
    [InlineData(Role.ResourceOperator, "", StatusCode.InvalidArgument)]
    [InlineData(Role.ResourceOperator, "team!=shop", StatusCode.InvalidArgument)]
    [InlineData(Role.ResourceRestarter, "team=shop", StatusCode.OK)]
    [InlineData(Role.ResourceRestarter, "", StatusCode.InvalidArgument)]
    [InlineData(Role.Operator, "team=shop", StatusCode.InvalidArgument)]
    public void CheckSelector_RoleAndLabels_GoTogether(Role role, string selector, StatusCode outcome) =>
        Assert.Equal(outcome, OutcomeOf(() => ResourceScope.CheckSelector(role, selector)));

    private static StatusCode OutcomeOf(Action action) =>
        Record.Exception(action) is { } e ? Assert.IsType<RpcException>(e).StatusCode : StatusCode.OK;

    private StatusCode Confine(ApplyRequest request) =>
        OutcomeOf(() => new ResourceScope("anna", "team=shop", _declared).Confine(request));
}
