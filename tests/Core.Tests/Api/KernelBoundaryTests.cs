using Microkernel.Api.StatusReporting;
using Microkernel.Kernel.Threading;

namespace Microkernel.Core.Tests.Api;

/// <summary>The kernel has no locks, and the API runs on the thread pool.</summary>
public sealed class KernelBoundaryTests
{
    /// <summary>What the API uses of these is immutable, or enters the kernel's context by itself.</summary>
    private static readonly string[] ForAnyThread =
    [
        "ClusterSnapshot", "ClusterTracker", "DriverRegistry", "EventRecorder", "FencingHistory",
        "GroupMembers", "GroupStore", "IMemberLog", "INodeClients", "IQuorum", "LeaderWriter", "LocalResources",
        "MemberDirectory", "NodeIdentity", "ResourceOnNode", "ResourceRecord", "ResourceWorkers", "SecretVault",
        "StateWriter", "StoreHistory", "TransitionPublisher",
    ];

    [Fact]
    public void ApiClass_ThatDependsOnMutableKernelState_HasTheContextToEnter() => Assert.Empty(
        from type in typeof(LocalStatus).Assembly.GetTypes()
        where type != typeof(LocalStatus) // Its callers are on the context.
        from constructor in type.GetConstructors()
        let dependencies = constructor.GetParameters().Select(parameter => parameter.ParameterType)
        where !dependencies.Contains(typeof(KernelContext))
        from used in dependencies
        where used.Assembly == typeof(KernelContext).Assembly && !ForAnyThread.Contains(used.Name)
        select $"{type.Name} uses {used.Name}");
}
