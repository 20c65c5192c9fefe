extern alias mkctl;
extern alias notify;

using System.Diagnostics.Metrics;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Api.Metrics;
using Microkernel.Api.StatusReporting;
using Microkernel.Api.Verdicts;
using Microkernel.Kernel.State;
using Microkernel.Kernel.Transitions;
using Microkernel.Model.Agents;
using Microkernel.Model.Goals;
using Microkernel.Model.Verdicts;
using Microkernel.Notify.V1;
using Microkernel.V1;
using mkctl::Microkernel.Cli.Commands;
using mkctl::Microkernel.Cli.Output;
using mkctl::Microkernel.Cli.StatusView;
using notify::Microkernel.Notify.Incidents;
using Simulation.Cluster;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Scenarios;
using static Microkernel.V1.Availability;
using static Microkernel.V1.Severity;

namespace Microkernel.Core.Tests.StatusReporting;

/// <summary>Brings a simulated cluster with the resource db into each state, and compares all outputs.</summary>
public sealed class VerdictTests
{
    private const string Well = "All is well";
    private const string Home = "; Location home = resource: db, node: n1, score: 100";
    private const string Plain = "Resource db =" + Home;
    private const string Clone = "Resource db = clone: {}";
    private const string Replicated = "Resource db = clone: { max: 2, promotable: {} }";
    private const string Follower = "Resource disk =; Resource db =; Group all = members: [disk, db]";

    private static readonly Row[] Rows =
    [
        new("runs", Plain, stage => stage, Available, Info, Well),
        new("has a primary and a replica", Replicated, stage => stage, Available, Info, Well),
        new("is disabled", "Resource db = targetRole: Stopped", stage => stage, Stopped, Info, Well),
        new("needs a disabled one", Follower, stage => stage.Then("Resource disk = targetRole: Stopped", force: true),
            Stopped, Info, Well),
        new("is stopped with all", Plain, Then("Cluster cluster = stopAllResources: true"), Stopped, Info, Well),
        new("is optional", "Resource db, annotations: { status/optional: 'true' } =", Ban("db", "n1", "n2", "n3"),
            Stopped, Info, Well),
        new("is to stay unpromoted", Replicated + ", targetRole: Unpromoted", stage => stage, Available, Info, Well),
        new("is a clone that a node may not run", Clone, Ban("db", "n2"), Available, Info, Well),
        new("is a clone with a node in standby", Clone, Then("Node n2 = standby: true"), Available, Info, Well),
        new("is an unmanaged clone", Replicated, Then(Replicated + ", managed: false"), Available, Info, Well),
        new("is a clone without a host", Clone, stage => stage.Break("n3").Wait(20), Degraded, Warning,
            "n3 is offline"),
        new("has no fit replica", Replicated, Report("promotion:db", "-1", "n2", "n3"), Degraded, Warning,
            "db is degraded"),
        new("has a damaged copy", Clone, Report("problem:db", "critical MK-DRBD-MISMATCH It differs.", "n2"),
            Degraded, Critical, "db has copies that differ"),
        new("has left a red host", Plain + "; Cluster cluster = nodeHealthStrategy: MigrateOnRed",
            Then("Node n1 = attributes: { '#health-disk': red }"), Available, Warning, "n1 is not healthy"),
        new("is in maintenance", Plain, Then("Resource db = maintenance: true"), Unknown, Warning,
            "db is in an unknown state"),
        new("has no primary", Replicated, Report("promotion:db", "-INFINITY", "n1", "n2", "n3"), Down, Critical,
            "db is down"),
        new("may run nowhere", Plain, Ban("db", "n1", "n2", "n3"), Down, Critical, "db is down"),
        new("needs one that may run nowhere", Follower, Ban("disk", "n1", "n2", "n3"), Down, Critical,
            "disk and db are down"),
        new("has lost its only host", Plain, stage => Ban("db", "n2", "n3")(stage).Break("n1").Wait(20), Down, Critical,
            "n1 is offline, and db is down"),
        new("waits for its drained host", Plain, stage => Ban("db", "n2", "n3")(stage).Then("Node n1 = standby: true"),
            Down, Warning, "db is down"),
        new("has died while unmanaged", Plain, stage => stage.Then("Resource db = managed: false").Kill("db", "n1"),
            Down, Critical, "db is down"),
        new("is disabled on a lost host", Plain, stage => stage.Then("FenceDevice power = agent: fence_dead")
                .Break("n1").Wait(15).Apply("Resource db = targetRole: Stopped").Wait(1),
            Unknown, Critical, "n1 is lost and not yet fenced"),
        new("is starting", "Resource db = targetRole: Stopped",
            stage => stage.Do(() => stage.Bench.Milliseconds = _ => 15_000).Apply(Plain).Wait(3), Down, Warning,
            "db is down") { Lasting = Critical },
        new("is starting after its host's loss", Plain,
            stage => stage.Do(() => stage.Bench.Milliseconds = _ => 60_000).Break("n1").Wait(15), Down, Critical,
            "n1 is offline, and db is down"),
        new("is on a host that cannot be fenced", Plain,
            stage => stage.Then("FenceDevice power = agent: fence_dead").Break("n1").Wait(15), Unknown, Critical,
            "n1 is lost and not yet fenced"),
        new("is on one of two dead hosts", Plain, stage => stage.Break("n1").Break("n2").Wait(15), Unknown, Critical,
            "n1 and n2 are silent, and the quorum is lost"),
    ];

    public static TheoryData<string> States => [.. Rows.Select(row => row.State)];

    [Theory]
    [MemberData(nameof(States))]
    public void Outputs_ForAResourceThat_Agree(string state)
    {
        var row = Rows.Single(one => one.State == state);
        Play(stage =>
        {
            row.Story(stage.Then(row.Objects));
            foreach (var host in stage.Script.World.Hosts.Where(host => host.Core is not null))
            {
                var status = Script.Status(host);
                var db = status.Resources.Single(resource => resource.Name == "db");
                Assert.Equal(
                    (row.Verdict, row.Severity, row.Headline),
                    (db.Verdict.Availability, status.Health.Severity, status.Health.Headline));
                Assert.Equal(row.Severity, status.Problems.Select(problem => problem.Severity).Append(Info).Max());
                Assert.DoesNotContain(status.Problems, problem => problem.Code == "MK-RING-FAULT");
                AssertCommands(row, status, db);
                AssertUrls(row, status);
                AssertNotification(row, status);
                Assert.Equal(status.Leader == host.Name ? [row.Verdict.Word()] : [], Scrape(stage, host.Name));
            }
        });
    }

    [Fact]
    public void FirstStart_ThatWaitsForTheEndOfAMaintenance_FollowsFromIt() => Play(stage =>
    {
        stage.Then("Cluster cluster = maintenance: true").Then(Plain);

        var status = Script.Status(stage.Script.Leader);
        Assert.Equal(Warning, status.Health.Severity);
        Assert.Equal("MK-MAINTENANCE", Assert.Single(Fault.Among(status.Problems)).Cause.Code);
    });

    [Fact]
    public void Hosts_ThatProbeANewResource_StillCountAsOnline() => Play(stage =>
    {
        stage.Then(Plain).Do(() => stage.Bench.Milliseconds = _ => 5000)
            .Apply("Resource other = targetRole: Stopped").Wait(2);
        var status = Script.Status(stage.Script.Leader);
        using var nagios = new StringWriter();

        NagiosReport.Write(nagios, status);

        Assert.All(status.Nodes, node => Assert.Equal(NodeState.Joining, node.State));
        Assert.Contains("nodes_online=3;", $"{nagios}", StringComparison.Ordinal);
        Assert.Equal("3 nodes are probing new resources", status.Health.Headline);
    });

    [Theory]
    [InlineData("40 copying the image", "MK-IN-TRANSITION")]
    [InlineData("", "MK-RESOURCE-DOWN")]
    public void NewGuest_WithoutAGoodCopy_IsAnOutageUnlessItsVolumeIsBeingFilled(string progress, string code) =>
        Play(stage =>
        {
            stage.Then("""
                Resource disk = clone: {}; Resource db =; Order after = first: disk, then: db;
                Location copy = resource: db, rules: [{ score: -INFINITY,
                    when: { terms: [{ attribute: { attribute: 'promotion:disk', comparison: NotDefined } }] } }]
                """.ReplaceLineEndings(" "), force: true);

            Report("progress:disk", progress, "n1")(stage);

            Assert.Equal([code], Script.Status(stage.Script.Leader).Problems.Select(problem => problem.Code));
        });

    [Fact]
    public void Outage_WhileAnotherResourceStarts_KeepsItsProblem() => Play(stage =>
    {
        Ban("db", "n1", "n2", "n3")(stage.Then(Plain)).Wait(6);

        stage.Do(() => stage.Bench.Milliseconds = _ => 5000).Apply("Resource other =").Wait(7);

        var problems = Script.Status(stage.Script.Leader).Problems;
        Assert.Equal(
            [("MK-RESOURCE-DOWN", "db"), ("MK-IN-TRANSITION", "other")],
            problems.Select(problem => (problem.Code, problem.Arguments["resource"])));
    });

    [Theory]
    [InlineData(8)]
    [InlineData(120)]
    public void Cluster_ThatIsStoppedAndSlowToStart_PagesNobody(int stoppedSeconds) => Play(stage =>
    {
        var script = stage.Then(Follower).Script;
        var state = new NotifyState();
        void SetLeave(bool leave, int seconds)
        {
            script.Ask(
                script.Leader, core => core.Operations.SetLeave(new() { AllNodes = true, Leave = leave }, Script.Call));
            for (var second = 0; second < seconds; second++, script.Wait(1))
            {
                // The drivers of a pair have something to report while they start.
                var status = Script.Status(script.Leader);
                status.Problems.Add(new Problem
                {
                    Code = "MK-DRBD-DISCONNECTED",
                    Severity = Warning,
                    About = new() { Kind = "Resource", Name = "db" },
                });
                IncidentTracker.Advance(state, status, [], []);
            }
        }

        SetLeave(true, stoppedSeconds);
        stage.Bench.Milliseconds = _ => 15_000;
        SetLeave(false, 90);

        Assert.Contains("db@", stage.Places, StringComparison.Ordinal);
        Assert.Equal(Warning, state.Outbox.Max(letter => letter.Notification.Severity));
    });

    [Theory]
    [InlineData("etcd:gateway", Available)]
    [InlineData("ocf:heartbeat:mariadb", Available)]
    [InlineData("ocf:heartbeat:pgsqlms", Degraded)]
    public void Replica_WithoutAScore_IsAFaultUnlessItsAgentElects(string agent, Availability expected) => Play(stage =>
    {
        Report("promotion:db", "-INFINITY", "n2", "n3")(stage.Then(Replicated));
        var status = Script.Status(stage.Script.Leader);
        var core = stage.Script.Leader.Core!;
        var judge = new ResourceJudge(status, core.Get<ClusterTracker>().Current, core.Get<TransitionPublisher>().Plan);
        var db = new ResourceStatus(status.Resources.Single(resource => resource.Name == "db"))
        {
            ElectsPrimary = AgentTraitsTable.Shipped.Of(agent).ElectsPrimary,
        };

        Assert.Equal(expected, judge.Of(db, last: null).Availability);
    });

    private static void AssertCommands(Row row, GetStatusResponse status, ResourceStatus db)
    {
        using var screen = new StringWriter();
        StatusSummary.Write(new StatusPage(screen, new(false), 200, null, time => time.ToDateTimeOffset()), status);

        Assert.Contains(row.Headline, $"{screen}", StringComparison.OrdinalIgnoreCase);
        Assert.Equal(row.Severity switch { Info => 0, Warning => 10, _ => 11 }, StatusCommand.ExitCode(status));
        Assert.Equal(row.Severity - Info, NagiosReport.Write(screen, status));
        Assert.Equal(row.Verdict == Available && db.Managed, ResourceState.Of(db, status).Tone == Tone.Good);
        Assert.True(row.Verdict != Down || ResourceState.Of(db, status).Tone == Tone.Bad);
        // Nothing is waited for that the cluster may not act on.
        var waits = Goal.Of(ResourceTarget.Started, ["db"]).Resources.Missing(status) is not null;
        Assert.True(!db.Managed || waits != row.Verdict.Serves());
    }

    private static void AssertUrls(Row row, GetStatusResponse status)
    {
        Assert.Equal(row.Severity == Critical ? 503 : 200, VerdictEndpoint.Answer(status, "/ready/cluster").Code);
        Assert.Equal(
            (row.Verdict.Serves() ? 200 : 503, row.Verdict.Word()),
            VerdictEndpoint.Answer(status, "/ready/resource/db"));
    }

    /// <summary>What is sent if the state lasts for ten minutes.</summary>
    private static void AssertNotification(Row row, GetStatusResponse status)
    {
        var state = new NotifyState();
        foreach (var minute in Enumerable.Range(0, 70))
        {
            var time = status.Time + TimeSpan.FromMinutes(minute).ToDuration();
            IncidentTracker.Advance(state, new(status) { Time = time }, [], []);
        }

        var sent = state.Outbox.Select(letter => letter.Notification).ToList();
        Assert.Equal(row.Lasting, sent.Select(message => message.Severity).Append(Info).Max());
        Assert.Equal(
            row is { Verdict: Down, Lasting: Critical },
            sent.Exists(message => message.Outages.Any(one => one.Resource == "db")));
    }

    private static List<object?> Scrape(Stage stage, string node)
    {
        var scraped = stage.Script.Ask(stage[node], async core =>
        {
            var status = new ScrapedStatus(core.Get<StatusBuilder>());
            await status.RenewAsync();
            return status;
        });
        var labels = new List<object?>();
        using var meter = new Meter(nameof(VerdictTests));
        using var listener = new MeterListener();
        listener.InstrumentPublished = (gauge, _) =>
        {
            if (gauge.Meter == meter && gauge.Name == "microkernel_resource_availability")
            {
                listener.EnableMeasurementEvents(gauge);
            }
        };
        listener.SetMeasurementEventCallback<int>(
            (_, _, tags, _) => labels.AddRange(tags[0].Value is "db" ? [tags[1].Value] : []));
        ResourceGauges.AddTo(meter, stage[node].Core!.Get<ClusterTracker>(), scraped);
        listener.Start();
        listener.RecordObservableInstruments();
        return labels;
    }

    private static void Play(Action<Stage> story)
    {
        var scenario = new Scenario(nameof(VerdictTests), 3, Hazards.None, script => story(new Stage(script)));
        using var world = new ClusterWorld(new() { Seed = 1, Hosts = 3, Hazards = Hazards.None, Scenario = scenario });
        world.Run();
    }

    private static Func<Stage, Stage> Then(string objects) => stage => stage.Then(objects);

    private static Func<Stage, Stage> Ban(string resource, params string[] nodes) => stage => stage.Then(
        string.Join(
            ';', nodes.Select(node => $"Location {node} = resource: {resource}, node: {node}, score: -INFINITY")),
        force: true);

    private static Func<Stage, Stage> Report(string attribute, string value, params string[] nodes) => stage =>
        stage.Do(() => stage.Bench.Attributes.AddRange(nodes.Select(node => (node, attribute, value)))).Wait(20).Rest();

    private sealed record Row(
        string State, string Objects, Func<Stage, Stage> Story, Availability Verdict, Severity Severity,
        string Headline)
    {
        /// <summary>The severity of the notification if the state lasts.</summary>
        public Severity Lasting { get; init; } = Severity;
    }
}
