using Grpc.Core;
using Microkernel.Api.Audit;
using Microkernel.Api.Jobs;
using Microkernel.Api.Security;
using Microkernel.Manifests;
using Microkernel.V1;
using Role = Microkernel.Security.Identities.Role;

namespace Microkernel.Core.Tests.Jobs;

public class JobPolicyTests
{
    private static readonly Caller Operator = new(Role.Operator, "olga", "", "local");

    [Theory]
    [InlineData("rebalance", null)]
    [InlineData("restartDatabase", null)]
    [InlineData("resolvePool", null)]
    [InlineData("deleteDatabase", StatusCode.PermissionDenied)]
    [InlineData("restoreDatabase", StatusCode.PermissionDenied)]
    [InlineData("patch", StatusCode.PermissionDenied)]
    [InlineData("destroyVolume", StatusCode.PermissionDenied)]
    [InlineData("replaceDisk", StatusCode.PermissionDenied)]
    [InlineData("repairArray", StatusCode.PermissionDenied)]
    public void Operator_MayStartOnlyTheJobsWhoseStepsTheRoleAllows(string work, StatusCode? code)
    {
        var refusal = Record.Exception(() => JobPolicy.Authorize(Operator, null, Spec($"'{work}': {{}}")));

        Assert.Equal(code, ((RpcException?)refusal)?.StatusCode);
    }

    [Theory]
    [InlineData("'restartDatabase': { 'database': 'shop' }", true)]
    [InlineData("'restartDatabase': { 'database': 'mail' }", false)]
    [InlineData("'deleteDatabase': { 'database': 'shop' }", false)]
    [InlineData("'resolvePool': { 'pool': 'shop' }", false)]
    [InlineData("'rebalance': {}", false)]
    public void Team_StartsAndSees_OnlyTheRestartsOfItsOwnDatabases(string work, bool isAllowed)
    {
        var declared = ManifestReader.Read(
            """
            { kind: Resource, metadata: { name: shop, labels: { team: shop } }, spec: { agent: 'etcd:gateway' } }
            ---
            { kind: Resource, metadata: { name: mail }, spec: { agent: 'etcd:gateway' } }
            """);
        var caller = new Caller(Role.ResourceRestarter, "deploy", "", "local");
        var scope = new ResourceScope(caller.Name, "team=shop", declared.Select(one => one.Object), caller.Role);

        var refusal = Record.Exception(() => JobPolicy.Authorize(caller, scope, Spec(work)));

        Assert.Equal(isAllowed ? null : StatusCode.PermissionDenied, ((RpcException?)refusal)?.StatusCode);
        Assert.Equal(isAllowed, JobPolicy.IsVisible(scope, new Job { Spec = Spec(work) }));
    }

    [Theory]
    [InlineData("", "spec:")]
    [InlineData("'patch': {}", "spec.patch.command:")]
    [InlineData("'rebalance': {}, 'phaseTimeout': '-1s'", "spec.phase_timeout:")]
    [InlineData("'rebalance': { 'moves': [{ 'resource': 'web' }] }", "spec.rebalance.moves.node:")]
    [InlineData("'repairArray': { 'resource': 'files' }", "spec.repair_array:")]
    public void Spec_Incomplete_NamesTheField(string fields, string named)
    {
        var refusal = Assert.Throws<RpcException>(() => JobPolicy.Validate(Spec(fields)));

        Assert.StartsWith(named, refusal.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void ArgumentsOfAPatch_AreHiddenFromOperators()
    {
        var spec = Spec("'patch': { 'command': ['login', 'secret'], 'rebootCommand': 'secret' }");

        var shown = JobPolicy.ShownTo(Operator, new Job { State = JobState.Running, Spec = spec });

        Assert.Equal(Spec("'patch': { 'command': ['login'] }"), shown.Spec);
    }

    private static JobSpec Spec(string fields) => JobSpec.Parser.ParseJson($"{{ {fields} }}".Replace('\'', '"'));
}
