using Google.Protobuf.WellKnownTypes;
using Microkernel.Cli.Tests.Cluster;
using Microkernel.Journal.Storage;
using Microkernel.Manifests;
using Microkernel.Model.History;
using Microkernel.Scheduling;
using Microkernel.Scheduling.Configuration;
using Microkernel.Scheduling.Messages;
using Microkernel.Scheduling.Observation;
using Microkernel.V1;

namespace Microkernel.Cli.Tests.History;

/// <summary>
/// A journal of a night: at one o'clock somebody lets web move after its first failure, at 03:11:40 web fails on vapp2,
/// and moves to vapp1.
/// </summary>
internal sealed class PastNight : IDisposable
{
    private const string Manifests = """
        apiVersion: microkernel/v1
        kind: Node
        metadata: {name: vapp1}
        spec: {id: 1}
        ---
        apiVersion: microkernel/v1
        kind: Node
        metadata: {name: vapp2}
        spec: {id: 2}
        ---
        apiVersion: microkernel/v1
        kind: Resource
        metadata: {name: web}
        spec:
          agent: ocf:heartbeat:apache
          migrationThreshold: 1
        """;

    private static readonly DateTimeOffset Failure = new(2026, 12, 19, 3, 11, 40, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("mkh");

    public PastNight()
    {
        var objects = ManifestReader.Read(Manifests).Select(manifest => manifest.Object).ToList();
        using var journal = new JournalWriter(new JournalOptions(_folder.FullName));
        Keep(journal, new DateTimeOffset(2026, 12, 19, 1, 0, 0, TimeSpan.Zero), "vapp1", new HistoryRecord
        {
            Change = Change(objects.Single(item => item.Resource is not null)),
        });
        Keep(journal, Failure, "vapp2", new HistoryRecord
        {
            Operation = new AgentRun
            {
                Resource = "web",
                Agent = "ocf:heartbeat:apache",
                Operation = "monitor",
                Outcome = "failed",
                ExitCode = 1,
                Reason = "generic error: no answer on port 80",
                Output = string.Join('\n', Enumerable.Range(1, 9).Select(i => $"line {i} of apache")),
                Took = TimeSpan.FromSeconds(2.5).ToDuration(),
                Timeout = TimeSpan.FromSeconds(20).ToDuration(),
                Interval = TimeSpan.FromSeconds(10).ToDuration(),
            },
        });
        var input = Input(objects);
        Keep(journal, Failure.AddMilliseconds(100), "vapp1", new HistoryRecord
        {
            Plan = new PlanRecord
            {
                Plan = PlanMessages.Of(Scheduler.Plan(input)),
                Input = PlanInputs.Write(input, objects),
                Version = "0.1.0",
            },
        });
    }

    /// <summary>Runs <c>mkctl</c> on the journal's files.</summary>
    public Task<CommandRun> RunAsync(params string[] arguments) =>
        CommandRun.StartAsync([.. arguments, "--directory", _folder.FullName]);

    public void Dispose() => _folder.Delete(recursive: true);

    private static AuditRecord Change(V1.Object web)
    {
        var before = web.Clone();
        before.Resource.MigrationThreshold = 3;
        return new AuditRecord
        {
            Who = "ada",
            Origin = "192.0.2.7",
            Action = "/microkernel.v1.ObjectService/Apply",
            Outcome = "OK",
            Changes = { new AuditChange { Old = before, New = web } },
        };
    }

    private static SchedulerInput Input(List<V1.Object> objects) => new()
    {
        Time = Failure.AddMilliseconds(100),
        Quorate = true,
        Configuration = ClusterConfiguration.FromObjects(objects),
        Nodes =
        [
            Node("vapp1", 1, new ResourceObservation { Resource = "web", State = ObservedState.Stopped }),
            Node("vapp2", 2, new ResourceObservation
            {
                Resource = "web",
                State = ObservedState.Failed,
                Digest = DefinitionDigest.Of(objects.Single(item => item.Resource is not null).Resource),
                FailureCount = 1,
                LastFailure = new FailureRecord(Operation.Monitor, Failure, Reason: "no answer on port 80"),
            }),
        ],
    };

    private static NodeObservation Node(string name, uint id, ResourceObservation web) => new()
    {
        Name = name,
        Id = id,
        Condition = NodeCondition.Online,
        Unfenced = true,
        Resources = [web],
    };

    private static void Keep(JournalWriter journal, DateTimeOffset time, string node, HistoryRecord record)
    {
        (record.Node, record.Sequence) = (node, Sequence.Of(time));
        journal.Append([HistoryRecords.Pack(record)]);
    }
}
