using Microkernel.EndToEnd.Clusters;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>
/// Follows the events on the witness, to know a fencing at once and by the test's clock: those of machines differ.
/// </summary>
internal sealed class FencingFeed(string log)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    public static async Task<FencingFeed> StartAsync(Cluster cluster)
    {
        await cluster.RunAsync(CoreConfiguration.Witness, $"""
            touch /run/host/log/events
            {ClusterPrograms.OnHost(ClusterPrograms.Client)} events --follow --output json >>/run/host/log/events 2>&1 </dev/null &
            """);
        return new FencingFeed(Path.Combine(cluster.Lab[CoreConfiguration.Witness].Home, "log", "events"));
    }

    /// <summary>Does something, and waits until a node was verified off after that.</summary>
    public async Task AfterAsync(Func<Task> fault)
    {
        var seen = (int)new FileInfo(log).Length;
        await fault();
        using var watcher = new FileSystemWatcher(Path.GetDirectoryName(log)!, Path.GetFileName(log));
        var fenced = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        watcher.Changed += (_, _) => Look();
        watcher.EnableRaisingEvents = true;
        Look();
        await fenced.Task.WaitAsync(Patience, TestContext.Current.CancellationToken);

        void Look()
        {
            if (File.ReadAllBytes(log).AsSpan(seen).IndexOf("FencingSucceeded"u8) >= 0)
            {
                fenced.TrySetResult();
            }
        }
    }
}
