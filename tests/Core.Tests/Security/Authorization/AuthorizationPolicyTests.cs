using Google.Protobuf.Reflection;
using Microkernel.Api.Security;
using Microkernel.Security.Identities;

namespace Microkernel.Security.Tests.Authorization;

public sealed class AuthorizationPolicyTests
{
    /// <summary>Every proto file whose services the core serves.</summary>
    private static IEnumerable<FileDescriptor> Files()
    {
        // One generated type of each assembly is enough to find all that is generated there.
        var assemblies = new[]
        {
            typeof(V1.Object).Assembly, typeof(Node.V1.LeaderRecord).Assembly, typeof(Raft.V1.Message).Assembly,
            typeof(Etcdserverpb.RangeRequest).Assembly, typeof(Grpc.Health.V1.HealthReflection).Assembly,
            typeof(Grpc.Reflection.V1Alpha.ReflectionReflection).Assembly,
        };
        return assemblies.SelectMany(assembly => assembly.GetTypes())
            .Where(type => type.Name.EndsWith("Reflection", StringComparison.Ordinal))
            .Select(type => type.GetProperty("Descriptor")?.GetValue(null)).OfType<FileDescriptor>()
            // Drivers serve the services of these packages, but those of groups and facts.
            .Where(file => file.Package is not ("microkernel.notify.v1" or "microkernel.driver.v1"))
            .Append(Driver.V1.GroupReflection.Descriptor).Append(Driver.V1.FactsReflection.Descriptor);
    }

    private static IEnumerable<string> Served() => Files().SelectMany(file => file.Services)
        .SelectMany(service => service.Methods.Select(method => $"/{service.FullName}/{method.Name}"));

    [Fact]
    public void Rules_EveryMethodOfTheProtos_HasOne() =>
        Assert.Empty(Served().Except(AuthorizationPolicy.Methods));

    [Fact]
    public void Rules_NoneIsLeftOver() => Assert.Empty(AuthorizationPolicy.Methods.Except(Served()));

    [Theory]
    [InlineData(Role.None, "/microkernel.v1.IdentityService/GetAuthorities", true)]
    [InlineData(Role.None, "/microkernel.v1.IdentityService/Join", true)]
    [InlineData(Role.None, "/microkernel.v1.ClusterService/GetStatus", false)]
    [InlineData(Role.Viewer, "/microkernel.v1.ClusterService/GetStatus", true)]
    [InlineData(Role.Viewer, "/microkernel.v1.OperationService/Move", false)]
    [InlineData(Role.Viewer, "/etcdserverpb.KV/Range", false)]
    [InlineData(Role.Operator, "/microkernel.v1.OperationService/Fence", true)]
    [InlineData(Role.Operator, "/microkernel.v1.ObjectService/Apply", false)]
    [InlineData(Role.Operator, "/microkernel.v1.AuditService/ListAudit", false)]
    [InlineData(Role.Admin, "/microkernel.v1.ObjectService/Apply", true)]
    [InlineData(Role.Admin, "/etcdserverpb.KV/Put", true)]
    [InlineData(Role.Admin, "/microkernel.raft.v1.RaftService/Deliver", false)]
    [InlineData(Role.Admin, "/microkernel.node.v1.TrustService/GetDataKeys", false)]
    [InlineData(Role.Driver, "/microkernel.node.v1.NodeService/Execute", false)]
    [InlineData(Role.Driver, "/microkernel.v1.ObjectService/List", false)]
    [InlineData(Role.Driver, "/etcdserverpb.Lease/LeaseRevoke", false)]
    [InlineData(Role.Node, "/microkernel.raft.v1.RaftService/Deliver", true)]
    [InlineData(Role.Node, "/microkernel.v1.IdentityService/CreateToken", false)]
    [InlineData(Role.Node, "/etcdserverpb.KV/Put", false)]
    [InlineData(Role.Node, "/etcdserverpb.Maintenance/Snapshot", false)]
    [InlineData(Role.Node, "/etcdserverpb.Cluster/MemberAdd", true)]
    public void Allows_RoleAndMethod_IsAsWritten(Role role, string method, bool allowed) =>
        Assert.Equal(allowed, AuthorizationPolicy.Find(method)!.Allows(role));

    [Fact]
    public void ResourceOperator_CallsThatChangeSomething_AreThoseThatItsScopeChecksAndItsOwnAccess() => Assert.Equal(
        [
            "/microkernel.v1.IdentityService/RenewCertificate", "/microkernel.v1.IdentityService/SignOut",
            "/microkernel.v1.JobService/CancelJob", "/microkernel.v1.JobService/StartJob",
            "/microkernel.v1.ObjectService/Apply", "/microkernel.v1.OperationService/Reload",
            "/microkernel.v1.OperationService/Restart",
        ],
        AuthorizationPolicy.Methods.Where(
            method => AuthorizationPolicy.Find(method) is { Changes: true, Anyone: false } rule
                && rule.Allows(Role.ResourceOperator))
            .Order(StringComparer.Ordinal));

    [Fact]
    public void ResourceRestarter_MayCallAllThatAResourceOperatorMay_ExceptApply() => Assert.Equal(
        ["/microkernel.v1.ObjectService/Apply"],
        AuthorizationPolicy.Methods.Where(method => AuthorizationPolicy.Find(method) is { } rule
            && rule.Allows(Role.ResourceOperator) != rule.Allows(Role.ResourceRestarter)));

    [Theory]
    [InlineData("ClusterService/WatchStatus", true)]
    [InlineData("ObjectService/Watch", true)]
    [InlineData("EventService/ListEvents", true)]
    [InlineData("IncidentService/ListIncidents", true)]
    [InlineData("HistoryService/ListHistory", true)]
    [InlineData("FencingService/ListFencings", false)]
    [InlineData("JobService/ListJobs", true)]
    [InlineData("AuditService/ListAudit", false)]
    public void ResourceOperator_ReadsWhatTheConsoleNeeds_AndNoPastThatIsNotFiltered(string method, bool allowed) =>
        Assert.Equal(allowed, AuthorizationPolicy.Find($"/microkernel.v1.{method}")!.Allows(Role.ResourceOperator));

    [Fact]
    public void Anyone_OnlyJoiningAndSigningIn_AreOpen() => Assert.Equal(
        [
            "/microkernel.node.v1.TrustService/CompareHistory",
            "/microkernel.v1.IdentityService/GetAuthorities", "/microkernel.v1.IdentityService/Join",
            "/microkernel.v1.IdentityService/Rejoin",
            "/microkernel.v1.SignInService/BeginOpenIdSignIn", "/microkernel.v1.SignInService/GetSignInMethods",
            "/microkernel.v1.SignInService/SignIn",
        ],
        AuthorizationPolicy.Methods.Where(method => AuthorizationPolicy.Find(method)!.Anyone)
            .Order(StringComparer.Ordinal));
}
