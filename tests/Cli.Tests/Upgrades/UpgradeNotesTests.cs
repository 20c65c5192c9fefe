using Microkernel.Cli.Failures;
using Microkernel.Cli.Upgrades;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.Upgrades;

public sealed class UpgradeNotesTests
{
    private const string Guest = "'resource': { 'agent': 'libvirt:domain' }";
    private const string Target = "'resource': { 'agent': 'iscsi:target', 'parameters': ";
    private const string Mount = "'resource': { 'agent': 'ocf:heartbeat:Filesystem', 'clone': {}, 'parameters': ";

    [Theory]
    [InlineData("'fenceDevice': { 'agent': 'watchdog' }", "trustAgent=true")]
    [InlineData("'fenceDevice': { 'agent': 'fence_redfish' }", "systems_uri")]
    [InlineData("'fenceDevice': { 'agent': 'fence_virsh', 'parameters': { 'missing_as_off': '1' } }", "ignored")]
    [InlineData("'resource': { 'agent': 'etcd:gateway' }", "password")]
    [InlineData("'resource': { 'agent': 'ocf:heartbeat:mysql', 'secretParameters': { 'pw': {} } }", "agent test")]
    [InlineData(Mount + "{ 'fstype': 'gfs2' } }", "panics")]
    [InlineData("'fencingLevel': { 'devices': [{ 'parameters': { 'missing_as_off': '1' } }] }", "on the device")]
    [InlineData("'cluster': { 'heartbeatTimeout': '3s' }", "gracePeriod=0s")]
    [InlineData("'resource': { 'agent': 'drbd:volume' }", "on-mismatch")]
    [InlineData("'cluster': { 'priorityFencingDelay': '5s' }", "take turns")]
    public void Object_WhoseBehaviourChanges_GetsANote(string spec, string expected) =>
        Assert.Contains(expected, Assert.Single(NotesFrom("0.2.0", spec)), StringComparison.Ordinal);

    [Theory]
    [InlineData("'fenceDevice': { 'agent': 'fence_ipmilan' }")]
    [InlineData("'fenceDevice': { 'agent': 'watchdog', 'trustAgent': true }")]
    [InlineData("'fenceDevice': { 'agent': 'fence_redfish', 'parameters': { 'systems_uri': '/1' } }")]
    [InlineData(Mount + "{ 'fstype': 'ext4' } }")]
    [InlineData("'resource': { 'agent': 'ocf:heartbeat:Filesystem', 'parameters': { 'fstype': 'gfs2' } }")]
    [InlineData(Mount + "{ 'fstype': 'gfs2', 'options': 'noatime,errors=withdraw' } }")]
    [InlineData("'cluster': { 'heartbeatTimeout': '10s' }")]
    public void Object_ThatWorksAsBefore_GetsNone(string spec) => Assert.Empty(NotesFrom("0.2.0", spec));

    [Theory]
    [InlineData("'node': { 'standby': true }", "no longer ends it")]
    [InlineData("'resource': { 'agent': 'ocf:heartbeat:IPaddr2' }", "cable")]
    [InlineData("'resource': { 'agent': 'ocf:heartbeat:apache' }", "systemd:apache2")]
    [InlineData("'resource': { 'agent': 'lsb:tgt' }", "timer")]
    [InlineData("'resource': { 'agent': 'libvirt:domain', 'parameters': { 'backup-directory': '/b' } }", "damaged")]
    [InlineData(Target + "{ 'implementation': 'tgt', 'user.2': 'a' } }", "password")]
    public void Object_WhoseBehaviourChangesAfter030_GetsANote(string spec, string expected)
    {
        Assert.Contains(expected, Assert.Single(NotesFrom("0.3.0", spec)), StringComparison.Ordinal);
        Assert.Contains(NotesFrom("0.2.0", spec), note => note.Contains(expected, StringComparison.Ordinal));
        Assert.Empty(NotesFrom("0.4.0", spec));
    }

    [Theory]
    [InlineData(Guest)]
    [InlineData(Target + "{ 'user': 'a' } }")]
    [InlineData("'cluster': {}")]
    public void Object_ThatWorksAsIn030_GetsNone(string spec) => Assert.Empty(NotesFrom("0.3.0", spec));

    [Fact]
    public void Cluster_ThatCanFence_LearnsOfRepeatedStops() => Assert.Contains(
        "onFail: Fence", Assert.Single(NotesFrom("0.3.0", "'cluster': {}", "'fenceDevice': {}")),
        StringComparison.Ordinal);

    [Theory]
    [InlineData(Scores.MinusInfinity, 1)]
    [InlineData(100, 0)]
    public void LinkCheck_GetsANoteIfItStopsItsAddress(int score, int notes) => Assert.Equal(notes, UpgradeNotes.Of(
        [
            new()
            {
                Metadata = new() { Name = "front-link-passes" },
                Location = new() { Resource = "front", Rules = { new LocationRule { Score = score } } },
            },
        ],
        new() { Nodes = { new NodeStatus { Version = "0.3.0" } } }).Count);

    [Fact]
    public void Objects_WithTheSameChange_ShareANote() => Assert.StartsWith(
        "Resource/x0, Resource/x1: ", Assert.Single(NotesFrom("0.2.0", Guest, Guest)), StringComparison.Ordinal);

    [Fact]
    public void Cluster_ThatSkipsAVersion_IsSentToItsChangelog() =>
        Assert.Contains("changelog", Assert.Single(NotesFrom("0.1.0")), StringComparison.Ordinal);

    [Fact]
    public void Cluster_WithNewCoresAndOldDrivers_StillGetsThem() => Assert.Single(UpgradeNotes.Of(
        [new() { Metadata = new() { Name = "a" }, Resource = new() { Agent = "md:array" } }],
        new() { Nodes = { new NodeStatus { Version = "0.3.0", Drivers = { OldDriver } } } }));

    [Fact]
    public void Timeout_WithWhichNoCoreCouldJoin_IsRefused() => Assert.Throws<CommandFailure>(
        () => UpgradeNotes.CheckSettings([new() { Cluster = new() { HeartbeatTimeout = new() { Seconds = 660 } } }]));

    private static DriverStatus OldDriver => new() { Version = "0.2.0+f2092095" };

    private static IReadOnlyList<string> NotesFrom(string version, params string[] specs) => UpgradeNotes.Of(
        [
            .. specs.Select((spec, at) =>
                V1.Object.Parser.ParseJson($"{{ 'metadata': {{ 'name': 'x{at}' }}, {spec} }}".Replace('\'', '"'))),
        ],
        new() { Nodes = { new NodeStatus { Version = "0.4.0" }, new NodeStatus { Version = version } } });
}
