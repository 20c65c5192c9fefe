using System.Text;
using Microkernel.Api.Configuration;
using Microkernel.Core.Configuration;

namespace Microkernel.Core.Tests.Configuration;

public sealed class CoreOptionsLoaderTests : IDisposable
{
    private const string Required = "node: a\ncluster: c\ninitial-cluster: a=1@h:1\n";

    private readonly string _file = Path.GetTempFileName();

    [Fact]
    public void Load_SameSettingEverywhere_FlagWinsOverEnvironmentOverFileOverDefault()
    {
        File.WriteAllText(_file, """
            node: a
            cluster: from-file
            data-dir: /from/file
            listen: 127.0.0.1:1
            initial-cluster:
              - a=1@127.0.0.1:1
              - b=2@127.0.0.1:2!witness
            """);
        var flags = new Dictionary<string, string> { ["cluster"] = "from-flag" };

        var options = CoreOptionsLoader.Load(_file, flags, name => name switch
        {
            "MICROKERNEL_CLUSTER" or "MICROKERNEL_DATA_DIR" => "/from/environment",
            _ => null,
        });

        Assert.Equal("from-flag", options.Cluster);
        Assert.Equal("/from/environment", options.DataDirectory);
        Assert.Equal(1, options.Listen.Port);
        Assert.Equal("/run/microkernel/drivers", options.DriverDirectory);
        Assert.Equal(["a", "b"], options.InitialCluster.Select(member => member.Name));
    }

    [Theory]
    [InlineData("", 50, 100, 500)]
    [InlineData("raft-election: 250ms", 50, 50, 250)]
    [InlineData("raft-election-max: 400ms", 50, 50, 400)]
    [InlineData("raft-heartbeat: 80ms", 80, 80, 500)]
    public void RaftTimes_ValidBesideEarlierDefaults_StayValid(string line, int tick, int heartbeat, int election)
    {
        File.WriteAllText(_file, $"node: a\ncluster: c\ninitial-cluster: a=1@127.0.0.1:1\n{line}");

        var options = CoreOptionsLoader.Load(_file, new Dictionary<string, string>(), _ => null);

        Assert.Equal(
            (tick, heartbeat, election),
            (options.RaftTick.Milliseconds, options.RaftHeartbeat.Milliseconds, options.RaftElection.Milliseconds));
    }

    [Theory]
    [InlineData("nod: a", "unknown setting 'nod'")]
    [InlineData("node: c", "node = 'c': expected one of initial-cluster: a, b")]
    [InlineData("listen: nowhere", "listen = 'nowhere'")]
    [InlineData("data-dir: relative", "expected an absolute path")]
    [InlineData("raft-heartbeat: 5ms", "raft-heartbeat = '5ms'")]
    [InlineData("raft-heartbeat: 5", "expected a number and a unit")]
    [InlineData("raft-election: 100ms", "at least five times raft-heartbeat")]
    [InlineData("raft-election-max: 300ms", "raft-election-max = '300 ms': expected at least raft-election")]
    [InlineData("realtime-priority: 100", "expected 0 to 99")]
    [InlineData("nice: low", "nice = 'low'")]
    [InlineData("store-quota: 2GB", "store-quota = '2GB'")]
    [InlineData("store-quota: 1MiB", "expected 16MiB to 64GiB")]
    [InlineData("initial-cluster: a=1@h:1 a=2@h:2", "a is named twice")]
    [InlineData("initial-cluster: a=1@h:1 b=1@h:2", "id 1 is given to a and b")]
    [InlineData("log-level: loud", "log-level = 'loud'")]
    [InlineData("store: redis://h", "store = 'redis://h'")]
    [InlineData("store: etcd://root:hidden@h", "store = 'etcd://***@h'")]
    [InlineData("store-user: root", "expected store = etcd://")]
    [InlineData("store: etcd://h\nstore-user: root", "store-user and store-password-file: expected both or neither")]
    [InlineData("store: etcd://h\nstore-user: u\nstore-password-file: /no/file", "store-password-file = '/no/file'")]
    [InlineData("store: etcd://h\nstore-ca: /no/file", "store-ca and store-cert are for https")]
    [InlineData("store: etcd://https://h\nstore-ca: /no/file", "store-ca = '/no/file'")]
    public void Load_BadValue_NamesSettingValueAndExpectation(string line, string expected)
    {
        var name = line[..line.IndexOf(':', StringComparison.Ordinal)];
        string[] good = ["node: a", "cluster: c", "initial-cluster: a=1@h:1 b=2@h:2"];
        File.WriteAllLines(
            _file, [.. good.Where(other => !other.StartsWith(name + ":", StringComparison.Ordinal)), line]);

        var e = Assert.Throws<CoreOptionsException>(
            () => CoreOptionsLoader.Load(_file, new Dictionary<string, string>(), _ => null));

        Assert.Contains(expected, e.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hidden", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Load_RequiredSettingMissing_SaysWhereItCanBeGiven()
    {
        var e = Assert.Throws<CoreOptionsException>(
            () => CoreOptionsLoader.Load(null, new Dictionary<string, string>(), _ => null));

        Assert.Contains("--node", e.Message, StringComparison.Ordinal);
        Assert.Contains("MICROKERNEL_NODE", e.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("TRUE", true)]
    [InlineData("True", true)]
    [InlineData("FALSE", false)]
    [InlineData("'true'", true)]
    public void Load_TruthValue_IsSpeltAsInAManifest(string text, bool value)
    {
        var options = Load($"{Required}lock-memory: {text}\ndata-dir-in-memory: {text}");

        Assert.Equal((value, value), (options.Priority.LockMemory, options.DataDirectoryIsInMemory));
    }

    [Theory]
    [InlineData($"```yaml\n{Required}```", ":1:1: This line is a Markdown fence")]
    [InlineData($"{Required}nice:\u00A01\n", ":4:6: This is a no-break space")]
    [InlineData($"{Required}lock-memory: true\u00A0\n", ":4:18: This is a no-break space")]
    [InlineData($"{Required}\u200Bnice: 1\n", ":4:1: This is an invisible character")]
    [InlineData($"{Required}trusted-proxies:\n\t- 10.0.0.1\n", ":5:1: A tab indents this line")]
    [InlineData($"nice:1\n{Required}", ":1:5: There is no space after the colon")]
    [InlineData("node:a", ":1:5: There is no space after the colon")]
    [InlineData("n\0o\0d\0e\0:\0 \0a\0", ":1:2: Not a text")]
    [InlineData($"{Required}lock_memory: true", "(did you mean lock-memory?)")]
    public void Load_MistakeOfACopyOrAnEditor_IsNamed(string text, string expected) => Assert.Contains(
        expected, Assert.Throws<CoreOptionsException>(() => Load(text)).Message, StringComparison.Ordinal);

    [Fact]
    public void Load_NoBreakSpaceInAnOldCodePage_IsNamed() => Assert.Contains(
        ":4:6: This byte is not UTF-8",
        Assert.Throws<CoreOptionsException>(() => Load($"{Required}nice:\u00A01\n", Encoding.Latin1)).Message,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("socket-group: &name ops\nstore-user: !!str", "ops")]
    [InlineData("socket-group: ops\n---\nsocket-group: other", "ops")]
    [InlineData("socket-group: ops\u00A0", "ops\u00A0")]
    [InlineData("socket-group: TRUE", "TRUE")]
    [InlineData("socket-group: null", "null")]
    public void Load_WhatReleasedVersionsAccepted_KeepsItsMeaning(string lines, string group) =>
        Assert.Equal(group, Load(Required + lines).SocketGroup);

    [Theory]
    [InlineData("utf-8", "\r")]
    [InlineData("utf-16", "\r\n")]
    public void Load_WithAByteOrderMarkAndOtherLineEnds_StillOverridesAKeptSetting(string encoding, string end)
    {
        var text = $"{Required}{Model.SettingsFile.KeptMark}socket-group: old\nsocket-group: ops\n";

        Assert.Equal("ops", Load(text.ReplaceLineEndings(end), Encoding.GetEncoding(encoding)).SocketGroup);
    }

    public void Dispose() => File.Delete(_file);

    private CoreOptions Load(string text, Encoding? encoding = null)
    {
        File.WriteAllText(_file, text, encoding ?? new UTF8Encoding(false));
        return CoreOptionsLoader.Load(_file, new Dictionary<string, string>(), _ => null);
    }
}
