using Google.Protobuf.WellKnownTypes;
using Microkernel.Notify.Delivery;
using Microkernel.Notify.Scripts;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Notify.Tests.Receivers;

/// <summary>The sample agents of Debian's Pacemaker, as they are installed.</summary>
public sealed class AlertScriptTests(RealReceivers receivers) : IClassFixture<RealReceivers>, IDisposable
{
    private static readonly Event[] Events =
    [
        Happened("NodeLost", "a"),
        Happened("LeaderElected", "cluster"),
        Happened("FencingSucceeded", "a"),
        Happened("OperationSucceeded", "web", new() { ["operation"] = "start" }),
        Happened(
            "MonitorFailed", "web",
            new() { ["operation"] = "monitor", ["interval_ms"] = "10000", ["exit_code"] = "7" }),
    ];

    private readonly TestFolder _folder = new();

    [Fact]
    public void Operation_TimedOut_HasPacemakersStatusForThat()
    {
        var failure = Happened("OperationFailed", "web", new() { ["outcome"] = "TimedOut" });

        var values = AlertVariables.Of(failure, new Dictionary<string, uint>())!.Values;

        Assert.Equal(("2", "1", "Timed Out"), (values["status"], values["rc"], values["desc"]));
    }

    [Theory]
    [InlineData(AlertKind.Unspecified, 0)]
    [InlineData(AlertKind.Resource, 2)]
    public async Task FileAgent_GetsTheEventsOfItsKindsInOrder(AlertKind kind, int skipped)
    {
        var script =
            new ScriptAlert { Path = Sample("file"), Recipient = _folder.File("log"), TimestampFormat = "%s.%03N" };
        if (kind != AlertKind.Unspecified)
        {
            script.Kinds.Add(kind);
        }

        string[] lines =
        [
            "1000.250: Node 'a' is now 'lost'",
            "1000.250: Fencing FencingSucceeded of a; $(touch x)",
            "1000.250: Resource operation 'start' for 'web' on 'b': ok",
            "1000.250: Resource operation 'monitor (10000)' for 'web' on 'b': not running",
        ];

        new ScriptQueues(new Failures(NullLogger.Instance), TimeProvider.System, TestContext.Current.CancellationToken)
            .Add(new ObserveRequest { Receivers = { Of(script) }, OwnEvents = { Events } });

        await Eventually.TrueAsync(() => File.Exists(script.Recipient)
            && File.ReadLines(script.Recipient).Contains(lines[^1]), "the last event");
        Assert.Equal(lines.Skip(skipped), File.ReadLines(script.Recipient));
    }

    [Fact]
    public async Task SnmpAgent_WithItsCommunityAsASecret_ReachesSnmptrapd()
    {
        var receiver = Of(new ScriptAlert
        {
            Path = Sample("snmp"),
            Recipient = $"127.0.0.1:{receivers.Snmp}",
            // Debian lacks the MIBs of the IETF, from which Pacemaker's takes this one name.
            Parameters =
            {
                ["MIBDIRS"] = $"+{_folder.Path}",
                ["trap_add_hires_timestamp_oid"] = "false",
                ["trap_snmp_persistent_dir"] = _folder.File("snmp"),
            },
        });
        await File.WriteAllTextAsync(
            _folder.File("SNMPv2-SMI.txt"),
            "SNMPv2-SMI DEFINITIONS ::= BEGIN\nenterprises OBJECT IDENTIFIER ::= { iso 3 6 1 4 1 }\nEND\n",
            TestContext.Current.CancellationToken);
        receiver.Secrets["trap_community"] = RealReceivers.Community;

        var result = await RunAsync(receiver, Events[^1]);

        await Eventually.TrueAsync(
            () => receivers.Traps.Contains(".32723.1.6 = INTEGER: 7", StringComparison.Ordinal),
            () => $"{result}: {receivers.Traps}", seconds: 20);
    }

    [Theory]
    [InlineData("echo ocf-exit-reason:no $word >&2; echo more >&2; exit 3", "exited with 3: no ********")]
    [InlineData("sleep 600", "ran out of time")]
    public async Task Agent_FailsOrHangs_IsReportedWithoutItsSecrets(string text, string reason)
    {
        var script = new ScriptAlert
        {
            Path = _folder.File("agent"),
            Timeout = new Duration { Seconds = text == "sleep 600" ? 1 : 120 },
        };
        await InstallAsync(script.Path, $"#!/bin/sh\n{text}\n");
        var receiver = Of(script);
        receiver.Secrets["word"] = "hunter2";

        var result = await RunAsync(receiver, Events[0]);

        Assert.False(result.IsDelivered);
        Assert.Contains(reason, result.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Agent_WithAUser_RunsAsThatUserWithItsVariables()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root changes its user");
        File.SetUnixFileMode(_folder.Path, File.GetUnixFileMode(_folder.Path) | UnixFileMode.OtherExecute);
        await InstallAsync(_folder.File("agent"), "#!/bin/sh\necho $(id -un) $CRM_alert_node\n");

        var result = await RunAsync(Of(new ScriptAlert { Path = _folder.File("agent"), User = "nobody" }), Events[0]);

        Assert.Equal("nobody a", result.Output);
    }

    public void Dispose() => _folder.Dispose();

    private static Event Happened(string code, string about, Dictionary<string, string>? facts = null) => new()
    {
        Code = code,
        Node = "b",
        About = new ObjectReference { Name = about },
        Time = new Timestamp { Seconds = 1000, Nanos = 250_000_000 },
        Message = $"{code} of {about}; $(touch x)",
        Facts = { facts ?? [] },
    };

    private static Receiver Of(ScriptAlert script) =>
        new() { Name = "script", Spec = new AlertSpec { Script = script } };

    private static Task<DeliveryResult> RunAsync(Receiver receiver, Event happened) => AlertScript.RunAsync(
        receiver, AlertVariables.Of(happened, new Dictionary<string, uint>())!, TimeProvider.System,
        TestContext.Current.CancellationToken);

    /// <summary>
    /// By another process: a file that this one has open for writing cannot be run by those that it starts meanwhile.
    /// </summary>
    private static async Task InstallAsync(string path, string text) =>
        (await Subprocess.RunAsync("sh", "-c", "printf %s \"$1\" >\"$0\" && chmod 755 \"$0\"", path, text)).Succeeded();

    private string Sample(string name)
    {
        Subprocess.Run("install", $"/usr/share/pacemaker/alerts/alert_{name}.sh.sample", _folder.File(name))
            .Succeeded();
        return _folder.File(name);
    }
}
