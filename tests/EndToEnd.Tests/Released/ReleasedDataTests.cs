using System.Diagnostics;
using Google.Protobuf;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>
/// Clusters that begin with what a released version had stored when its hosts lost their power. Where it says
/// "upgraded", that version's own programs begin, and those of today replace them one after the other.
/// </summary>
public sealed class ReleasedDataTests : ClusterTest
{
    private const string Backup = "/run/lab/backup.mkb";

    // Longer than the time between two monitors, which find out where a restored status is wrong.
    private static readonly TimeSpan RestTime = TimeSpan.FromSeconds(25);

    public static TheoryData<string, bool> Versions => new()
    {
        { "9a3c6d8", false }, { "9a3c6d8", true }, { "6694fc33", false }, { "ac4a3868", false }, { "f2092095", false },
        { "2562fa80", false }, { "0729c8b6", false },
    };

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Disks_OfAReleasedVersion_AreReadWhole(string version, bool upgraded)
    {
        var release = new ReleasedStack(version, upgraded);
        await using var cluster = await TestCluster.StartAsync(LabTopology.Demo, release);

        if (upgraded)
        {
            await UpgradeAsync(release, cluster);
        }

        await CheckAsync(release, cluster);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Backup_OfAReleasedVersion_IsRestoredWhole(string version, bool upgraded)
    {
        var release = new ReleasedStack(version, upgraded);
        await using var cluster = await TestCluster.StartAsync(LabTopology.Demo, release);
        var lab = cluster.Lab;
        File.Move(Path.Combine(lab.Directory, "backup.mkb"), Path.Combine(lab.Directory, "shared", "backup.mkb"));

        await Restoration.RunAsync(
            cluster, Backup,
            upgraded ? release.ProgramOnHost(ClusterPrograms.Core) : ClusterPrograms.OnHost(ClusterPrograms.Core),
            Cancellation);
        if (upgraded)
        {
            await UpgradeAsync(release, cluster);
        }

        await CheckAsync(release, cluster);
    }

    /// <summary>Replaces one core and lets both versions write for the other, then replaces the rest.</summary>
    private static async Task UpgradeAsync(ReleasedStack release, Cluster cluster)
    {
        // A restored status says what ran when the backup was made, until the nodes have looked.
        var restsSince = Stopwatch.StartNew();
        var before = await StaleLeaderRecord.WaitAsync(cluster, () => cluster.WaitForAsync(
            Scenario.Observer,
            s =>
            {
                if (s.Transition is not null || Scenario.ActiveNode(s) is null
                    || s.Nodes.Any(n => n.State != NodeState.Online))
                {
                    restsSince.Restart();
                }

                return restsSince.Elapsed > RestTime;
            },
            $"the service runs and nothing changes for {RestTime}", Patience));
        await ReplaceAsync("vapp1");
        foreach (var (writer, reader) in ((string, string)[])[("vapp1", "vapp2"), ("vapp2", "vapp1")])
        {
            await cluster[writer].ApplyAsync(
                $"{{ kind: Secret, metadata: {{ name: by-{writer} }}, spec: {{ values: {{ note: {writer} }} }} }}");
            (await cluster[reader].MkctlAsync("delete", "secret", $"by-{writer}")).EnsureSuccess();
        }

        await ReplaceAsync("vapp2", "witness");
        var after = await cluster.StatusAsync(Scenario.Observer);
        Assert.All(before.Nodes, node =>
            Assert.True(
                after.Nodes.Single(n => n.Name == node.Name).CoreEpoch > node.CoreEpoch,
                $"{node.Name} has its old core"));
        string[] oldClient = [release.ProgramOnHost(ClusterPrograms.Client), "get", "all", "-o", "yaml"];
        Assert.Equal(
            (await cluster[Scenario.Observer].MkctlAsync("get", "all", "-o", "yaml")).EnsureSuccess().Output,
            (await cluster[Scenario.Observer].Host.ExecuteAsync(oldClient, null, Cancellation)).EnsureSuccess().Output);

        async Task ReplaceAsync(params string[] nodes) => (await cluster[Scenario.Observer].Host.ExecuteAsync(
            [
                ClusterPrograms.OnHost(ClusterPrograms.Client), "node", "upgrade", .. nodes, "--program",
                ClusterPrograms.OnHost(ClusterPrograms.Core),
            ],
            TimeSpan.FromMinutes(3), Cancellation)).EnsureSuccess();
    }

    private static async Task CheckAsync(ReleasedStack release, Cluster cluster)
    {
        var node = cluster[Scenario.Observer];
        await cluster.WaitForAsync(
            Scenario.Observer,
            s => s.Quorate && Scenario.ActiveNode(s) is not null && s.Nodes.All(n => n.State == NodeState.Online),
            "every node online, and the service runs", Patience);

        var manifests = await File.ReadAllTextAsync(Path.Combine(cluster.Lab.Directory, "all.yaml"), Cancellation);
        Assert.Equal(manifests, (await node.MkctlAsync("get", "all", "-o", "yaml")).EnsureSuccess().Output);
        await File.WriteAllTextAsync(Path.Combine(node.Host.Home, "all.yaml"), manifests, Cancellation);
        var applied = (await node.MkctlAsync("apply", "-f", "/run/host/all.yaml")).EnsureSuccess().Output;
        Assert.All(applied.Trim().Split('\n'), line => Assert.EndsWith("unchanged", line, StringComparison.Ordinal));
        (await node.MkctlAsync("set", "Node/vapp1", "spec.attributes.rack=left")).EnsureSuccess();
        applied = (await node.MkctlAsync("apply", "-f", "/run/host/all.yaml")).EnsureSuccess().Output;
        Assert.Contains("Node/vapp1 configured", applied, StringComparison.Ordinal);
        await CheckHistoryAsync(release, cluster);
        // Each sealed value is opened with the old key for it: the secret, the heartbeat keys, the authority's.
        var rotated = (await node.MkctlAsync("secret", "rotate-key", "-o", "json")).EnsureSuccess().Output;
        Assert.Equal(3u, JsonParser.Default.Parse<RotateDataKeyResponse>(rotated).Resealed);
    }

    /// <summary>The first release had only the events in the store; later ones also have journals.</summary>
    private static async Task CheckHistoryAsync(ReleasedStack release, Cluster cluster)
    {
        if (File.Exists(release.PathOf("events.json")))
        {
            var events = EventsJson.Parse(await File.ReadAllTextAsync(release.PathOf("events.json"), Cancellation));
            var cursor = events[events.Count / 2].Sequence;
            await AssertListedAsync(events, after: 0);
            await AssertListedAsync([.. events.Where(one => one.Sequence > cursor)], after: cursor);
            return;
        }

        var stored = Parse(await File.ReadAllTextAsync($"{cluster.Lab.Directory}/history.json", Cancellation));
        var since = $"{stored[0].Time.ToDateTime():yyyy-MM-dd}";
        var history = await cluster[Scenario.Observer].MkctlAsync("history", "--since", since, "-o", "json");
        Assert.Empty(stored.Except(Parse(history.EnsureSuccess().Output)));

        async Task AssertListedAsync(IReadOnlyList<Event> expected, long after)
        {
            var listed = await ReleasedStack.EventsAfterAsync(cluster, after);
            Assert.NotEmpty(expected);
            Assert.Equal(expected.Select(Unnumbered), listed.Take(expected.Count).Select(Unnumbered));
        }

        static Event Unnumbered(Event happened) => new(happened) { Sequence = 0 };

        static HistoryRecord[] Parse(string lines) =>
            [.. lines.Trim().Split('\n').Select(HistoryRecord.Parser.ParseJson)];
    }
}
