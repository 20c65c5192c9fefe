using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.V1;

namespace Microkernel.EndToEnd.MachineTests.Stacks;

/// <summary>Steps that the stories on virtual machines share.</summary>
internal static class MachineSteps
{
    extension(Cluster cluster)
    {
        /// <summary>Applies a file below <c>samples/stacks</c>.</summary>
        public Task ApplySampleAsync(string file) =>
            cluster.Admin.DoAsync("apply", "-f", Scenario.Sample($"stacks/{file}"));

        /// <summary>Imports a folder below <c>samples/clusters</c>, except for its timeouts.</summary>
        public async Task ImportAsync(string folder, params string[] options)
        {
            var imported = await cluster.Admin.DoAsync(
                ["import", Scenario.Sample($"clusters/{folder}"), "--with-secrets", .. options]);
            var kept = imported.Split("---\n").Where(one => !one.Contains("kind: Cluster\n", StringComparison.Ordinal));
            await cluster.Admin.ApplyAsync(string.Join("---\n", kept));
        }

        /// <summary>
        /// Replicates a disk between the machines, and waits until both sides are in sync and one is promoted.
        /// </summary>
        /// <param name="parameters">Lines that follow those of the sample.</param>
        /// <returns>The node where it is.</returns>
        public async Task<string> ReplicateDiskAsync(string parameters = "")
        {
            const int InSync = 10_000;
            await cluster.Admin.ApplyAsync(await MachineStack.ReadAsync("replicated-disk.yaml") + parameters);
            var status = await cluster.WaitForAsync(
                s => s.Resources.Single().Instances is [{ PromotionScore: InSync }, { PromotionScore: InSync }] both
                    && both.Any(i => i.Promoted),
                "both sides in sync, and one promoted");
            return status.Resources[0].Instances.Single(i => i.Promoted).Node;
        }

        /// <summary>
        /// Makes a file system on a mirror over the disks that the nodes are logged in to, and records it in
        /// <c>/etc/mdadm/cluster.conf</c>.
        /// </summary>
        public async Task MakeMirrorAsync(IReadOnlyList<string> nodes)
        {
            var array = await cluster.RunAsync(nodes[0], $"""
                udevadm settle
                mdadm --create /dev/md0 --run --level=1 --raid-devices={nodes.Count} --metadata=1.2 --bitmap=internal /dev/disk/by-path/*-lun-1 >&2
                mdadm --wait /dev/md0 >&2 || true
                mke2fs -q -t ext4 /dev/md0 >&2
                mdadm --detail --brief /dev/md0
                udevadm settle
                mdadm --stop /dev/md0 >&2
                """);
            foreach (var node in nodes)
            {
                await cluster.RunAsync(node, $"""
                    printf '%s\n' 'DEVICE /dev/disk/by-path/*-lun-1' '{array.Trim()}' >/etc/mdadm/cluster.conf
                    """);
            }
        }

        /// <summary>Waits until a resource has started, on another node than the one named; returns where.</summary>
        public async Task<string> WhereAsync(string resource, string? notOn = null)
        {
            var status = await cluster.WaitForAsync(s => Started(s, resource) is { } node
                && node != notOn, $"{resource} started");
            return Started(status, resource)!;
        }

        /// <summary>Waits until a clone has started on both machines.</summary>
        public Task OnBothAsync(string resource) => cluster.WaitForAsync(
            s => s.Resources.Single(r => r.Name == resource) is { State: RunState.Started, Nodes.Count: 2 },
            $"{resource} on both");

        /// <summary>Waits until the disk r0 is promoted on both machines.</summary>
        public Task BothPromotedAsync() => cluster.WaitForAsync(
            s => s.Resources.Single(r => r.Name == "r0").Instances.Count(i => i.Promoted) == 2,
            "the disk promoted on both");

        /// <summary>Lets root of each machine reach the other by ssh, as guests that migrate need it.</summary>
        public async Task StartSshAsync()
        {
            var key = await cluster.RunAsync("n1", "ssh-keygen -q -N '' -t ed25519 -f /run/key && cat /run/key");
            await cluster.RunOnBothAsync($"""
                mkdir -p /run/sshd /root/.ssh
                (umask 077; printf %s '{key}' >/root/.ssh/id_ed25519)
                ssh-keygen -y -f /root/.ssh/id_ed25519 >/root/.ssh/authorized_keys
                echo 'StrictHostKeyChecking no' >/root/.ssh/config
                ssh-keygen -A
                /usr/sbin/sshd
                """);
        }

        /// <summary>Runs a script on both machines at once; it must succeed.</summary>
        public Task RunOnBothAsync(string script) =>
            Task.WhenAll(MachineStack.Both.Select(node => cluster.RunAsync(node, script)));

        /// <summary>Runs a script on a node; it must succeed.</summary>
        public Task<string> RunAsync(string node, string script) => cluster.Lab[node].RunAsync(script);
    }

    private static string? Started(GetStatusResponse status, string resource) =>
        status.Resources.FirstOrDefault(r => r.Name == resource) is { State: RunState.Started, Nodes: [var node] }
            ? node
            : null;
}
