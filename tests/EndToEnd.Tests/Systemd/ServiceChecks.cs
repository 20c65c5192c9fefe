using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>Checks what the client and the hosts see of a service.</summary>
internal static class ServiceChecks
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    extension(TestCluster<ServiceStack> cluster)
    {
        /// <summary>Fails if a host was fenced, an operation failed, or the client got a number twice.</summary>
        /// <param name="observer">A node that is up.</param>
        public async Task AssertUnhurtAsync(SystemdHost observer, Func<string, bool>? isExpected = null)
        {
            Assert.Empty(
                cluster.Hosts.SelectMany(host => host.BootEnds).Except([SystemdHost.Reboot, SystemdHost.PowerOff]));
            var events = await cluster.EventsAsync(observer.Name);
            Assert.Contains(events, happened => happened.Code == "OperationStarted");
            Assert.Empty(events
                .Where(happened =>
                    happened.Code is "FencingStarted" or "FencingSucceeded" or "OperationFailed" or "MonitorFailed")
                .Where(happened => !cluster.Stack.IsRuleOfAgent(happened)
                    && isExpected?.Invoke(happened.Message) != true)
                .Select(happened => $"{happened.Node}: {happened.Message}"));
            Assert.Distinct(cluster.Stack.Numbers);
        }

        /// <summary>
        /// Fails unless the hosts show the service on this one alone, or nothing of it, and the status agrees.
        /// </summary>
        public async Task AssertRunsOnlyOnAsync(SystemdHost? serving)
        {
            var shown = new List<Active>();
            foreach (var host in cluster.Servers)
            {
                if (await host.IsOnAsync(Cancellation))
                {
                    shown.AddRange(await cluster.Stack.LookAsync(host));
                }
            }

            if (serving is null)
            {
                Assert.Empty(shown);
                return;
            }

            Assert.All(
                cluster.Stack.Parts,
                part => Assert.Contains(new(part.Resource, serving.Name, part.IsPromoted is not null), shown));
            Assert.All(cluster.Stack.Parts.Where(part => part.IsPromoted is null), part => Assert.Single(
                shown, one => one.Resource == part.Resource));
            await cluster.WaitForAsync(
                serving.Name, status => status.Resources.SelectMany(Active.Of).ToHashSet().SetEquals(shown),
                string.Join(", ", shown));
        }
    }
}
