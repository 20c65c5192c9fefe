using Google.Protobuf;
using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Demo;
using Microkernel.EndToEnd.Tests.Clusters;
using Microkernel.EndToEnd.Topology;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Released;

/// <summary>Clusters that begin with what a released version had stored when its hosts lost their power.</summary>
public sealed class ReleasedDataTests : ClusterTest
{
    private const string Backup = "/run/lab/backup.mkb";

    public static TheoryData<string> Versions =>
        ["9a3c6d8", "6694fc33", "ac4a3868", "f2092095", "2562fa80", "0729c8b6"];

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Disks_OfAReleasedVersion_AreReadWhole(string version)
    {
        var release = new ReleasedStack(version, ownPrograms: false);
        await using var cluster = await TestCluster.StartAsync(LabTopology.Demo, release);

        await CheckAsync(release, cluster);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Backup_OfAReleasedVersion_IsRestoredWhole(string version)
    {
        var release = new ReleasedStack(version, ownPrograms: false);
        await using var cluster = await TestCluster.StartAsync(LabTopology.Demo, release);
        var lab = cluster.Lab;
        File.Move(Path.Combine(lab.Directory, "backup.mkb"), Path.Combine(lab.Directory, "shared", "backup.mkb"));

        await Restoration.RunAsync(cluster, Backup, ClusterPrograms.OnHost(ClusterPrograms.Core), Cancellation);

        await CheckAsync(release, cluster);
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
            var listed = await ReleasedStack.EventsAfterAsync(cluster, 0);
            var half = events.Count / 2;
            AssertBegins(events, listed);
            AssertBegins(
                [.. events.Skip(half + 1)], await ReleasedStack.EventsAfterAsync(cluster, listed[half].Sequence));
            return;
        }

        var stored = Parse(await File.ReadAllTextAsync($"{cluster.Lab.Directory}/history.json", Cancellation));
        var since = $"{stored[0].Time.ToDateTime():yyyy-MM-dd}";
        var history = await cluster[Scenario.Observer].MkctlAsync("history", "--since", since, "-o", "json");
        Assert.Empty(stored.Except(Parse(history.EnsureSuccess().Output)));

        static void AssertBegins(IReadOnlyList<Event> expected, IEnumerable<Event> listed)
        {
            Assert.NotEmpty(expected);
            Assert.Equal(expected.Select(Unnumbered), listed.Take(expected.Count).Select(Unnumbered));
        }

        static Event Unnumbered(Event happened) => new(happened) { Sequence = 0 };

        static HistoryRecord[] Parse(string lines) =>
            [.. lines.Trim().Split('\n').Select(HistoryRecord.Parser.ParseJson)];
    }
}
