using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd;

/// <summary>Starts the cluster of a test, on hosts of any kind, or skips the test where there can be none.</summary>
/// <remarks><see cref="EndChecksAttribute"/> examines the hosts and their logs after each test.</remarks>
public static class TestCluster
{
    public static async Task<TestCluster<TStack>> StartAsync<TStack>(LabTopology topology, TStack stack)
        where TStack : ClusterStack => await StartAsync(await TestLab.StartAsync(topology), stack);

    /// <summary>Takes a lab that the test has prepared. The lab ends with the cluster.</summary>
    public static async Task<TestCluster<TStack>> StartAsync<TStack>(Lab lab, TStack stack)
        where TStack : ClusterStack
    {
        var cluster = new TestCluster<TStack>(lab, stack);
        await cluster.RunOrEndAsync(stack.InstallAsync, stack.FormAsync, stack.StartAsync);
        return cluster;
    }

    /// <summary>Starts a service on hosts with systemd.</summary>
    public static Task<TestCluster<ServiceStack>> StartAsync(ServiceStack stack, int hosts = 2) =>
        StartAsync(stack.TopologyOf(hosts), stack);

    /// <summary>Only boots such hosts, for tests of the installation.</summary>
    public static async Task<TestCluster<ServiceStack>> BootAsync(ServiceStack stack, int hosts)
    {
        var cluster = new TestCluster<ServiceStack>(await TestLab.StartAsync(stack.TopologyOf(hosts)), stack);
        await cluster.RunOrEndAsync(() => cluster.Lab.TurnOnAsync(TestContext.Current.CancellationToken));
        return cluster;
    }
}

public sealed class TestCluster<TStack> : Cluster
    where TStack : ClusterStack
{
    private const int LogLines = 30;

    public TestCluster(Lab lab, TStack stack)
        : base(lab, stack.Options, TestContext.Current.CancellationToken)
    {
        Stack = stack;
        stack.Cluster = this;
        lab.Ending += (_, _) => ShowLogs();
    }

    public TStack Stack { get; }

    public override async ValueTask DisposeAsync()
    {
        await Stack.EndAsync();
        await base.DisposeAsync();
    }

    internal async Task RunOrEndAsync(params Func<Task>[] steps)
    {
        try
        {
            Assert.SkipWhen(ClusterPrograms.Missing() is not null, ClusterPrograms.Missing() ?? "");
            foreach (var step in steps)
            {
                await step();
            }
        }
        catch
        {
            await DisposeAsync();
            throw;
        }
    }

    /// <summary>The output of a test is printed if it fails.</summary>
    private void ShowLogs()
    {
        var logs = Nodes.Values.Select(node => node.Host is SystemdHost host ? host.Console : node.Core.Log);
        foreach (var log in logs.Where(File.Exists))
        {
            TestContext.Current.TestOutputHelper?.WriteLine(
                $"{log}:\n{string.Join('\n', File.ReadLines(log).TakeLast(LogLines))}");
        }
    }
}
