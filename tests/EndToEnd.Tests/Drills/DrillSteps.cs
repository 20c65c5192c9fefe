using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Drills;

/// <summary>What the tests of the drill do and check.</summary>
internal static class DrillSteps
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    extension(TestCluster<DrillStack> cluster)
    {
        public async Task<DrillReport> DrillAsync(string node) =>
            DrillReport.Parser.ParseJson(await cluster[node].DoAsync("drill", "-o", "json"));

        public async Task<bool> HoldsAsync(string host, string condition) =>
            (await cluster.Lab[host].ExecuteAsync(["sh", "-c", condition], null, Cancellation)).ExitCode == 0;

        /// <summary>Returns whether a host serves the current content of a resource, by its own files.</summary>
        public Task<bool> ServesAsync(string host, string resource) =>
            cluster.HoldsAsync(host, $"grep -qx current /run/site-{resource}");

        /// <summary>Waits until all nodes vote, are heard and have their drivers, and everything runs.</summary>
        public async Task WaitUntilSoundAsync()
        {
            var drivers = cluster.Stack.DriversOfEach;
            foreach (var node in cluster.Nodes.Keys)
            {
                await cluster.WaitForAsync(
                    node,
                    status => status is { Quorate: true, Transition: null } && status.Voters == cluster.Nodes.Count
                        && status.Nodes.All(one => one.State == NodeState.Online
                            && one.Drivers.Count(driver => driver.State == DriverState.Active) == drivers)
                        && status.Rings.SelectMany(ring => ring.Peers).All(peer => peer.Heard)
                        && status.Resources.All(resource => resource.State == RunState.Started),
                    "a whole cluster");
            }
        }

        /// <summary>Asserts that the drill finds nothing at all.</summary>
        public async Task AssertSoundAsync(string node)
        {
            var report = await cluster.DrillAsync(node);
            Assert.Empty(report.Findings);
            Assert.Equal(
                cluster.Nodes.Keys.Select(_ => DrillVerdict.Survives), report.Losses.Select(loss => loss.Verdict));
        }

        /// <summary>Cuts the power of a host, without a word to the cluster.</summary>
        public Task CutPowerAsync(string host) => cluster.Lab.Bmc.TurnOffAsync(host, Cancellation);
    }
}
