using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Jobs;
using Microkernel.Api.Objects;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Store;
using Microkernel.V1;
using Microkernel.Workflows;
using Simulation.Cluster.Administration;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Sidecars;
using static Simulation.Cluster.Scenarios.Script;
using static Simulation.Cluster.Sidecars.JobSite;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Scenarios;

/// <summary>A job needs no client, survives the node that runs it, and is never repeated from a backup.</summary>
internal static class Jobs
{
    private static readonly JobSpec Destroy = new() { DestroyVolume = new() { Volume = "data" } };
    private static readonly JobSpec Forget = new() { RepairArray = new() { Resource = "array", Forget = true } };
    private static readonly ByteString RecordKey = ByteString.CopyFromUtf8("/drivers/md/array");

    [Scenario(3)]
    public static void Rebalance_RunnerLostAtEachStep_MakesItsMove(Script script)
    {
        var site = new JobSite(script);
        site.LoseTheRunnerAtEachStep(
            steps: 3,
            () =>
            {
                var target = script.World.Hosts.First(host => !host.IsWitness && host != script.PlaceOf("mail"));
                var move = new MoveRequest { Resource = "mail", Node = target.Name };
                return new() { Rebalance = new() { Moves = { move } } };
            },
            job =>
            {
                ExpectSuccess(job);
                var target = job.Spec.Rebalance.Moves[0].Node;
                Expect(script.PlaceOf("mail").Name == target || site.Lost!.Name == target);
            });
    }

    [Scenario(3)]
    public static void Rebalance_LiveWithAMoveThatRestarts_MovesNothing(Script script)
    {
        var site = new JobSite(script);
        var from = script.PlaceOf("web");
        var to = script.World.Hosts.First(host => !host.IsWitness && host != from);
        var move = new MoveRequest { Resource = "shop", Node = to.Name };

        site.Start(new() { Rebalance = new() { Live = true, Moves = { move } } });

        Expect(site.AwaitEnd().Failure?.Kind == JobFailureKind.Refused && script.PlaceOf("web") == from);
    }

    [Scenario(3)]
    public static void DatabaseRestart_WhileAJobMovesServices_IsRefused(Script script)
    {
        var site = new JobSite(script);
        var target = script.World.Hosts.First(host => !host.IsWitness && host != script.PlaceOf("mail"));
        var move = new MoveRequest { Resource = "mail", Node = target.Name };
        site.Start(new() { Rebalance = new() { Moves = { move } } });

        var refusal = "";
        try
        {
            JobPolicy.Admit(script.Leader.Core!.Snapshot, new() { RestartDatabase = new() { Database = "pg" } });
        }
        catch (RpcException e)
        {
            refusal = e.Status.Detail;
        }

        Expect(refusal.Contains("(rebalance) is running", StringComparison.Ordinal));
        ExpectSuccess(site.AwaitEnd());
    }

    [Scenario(3)]
    public static void DestroyVolume_RunnerLostAtEachStep_LeavesNothing(Script script)
    {
        var site = new JobSite(script);
        site.LoseTheRunnerAtEachStep(
            steps: 4,
            () =>
            {
                DeclareVolume(script, site);
                return Destroy;
            },
            job =>
            {
                ExpectSuccess(job);
                Expect(Copies(site) == 0 && Declared(script, "data") is null);
            });
    }

    [Scenario(3)]
    public static void DestroyVolume_InMaintenance_ChangesNothing(Script script)
    {
        var site = new JobSite(script);
        DeclareVolume(script, site);
        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = true);

        site.Start(Destroy);

        Expect(site.AwaitEnd() is { Phase: JobPhase.Checking, Failure.Kind: JobFailureKind.Refused });
        Expect(Declared(script, "data") is not null);
        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = false);
    }

    [Scenario(3)]
    public static void DestroyVolume_InABackup_IsCancelledByTheRestore(Script script)
    {
        var (site, hosts) = (new JobSite(script), new Site(script));
        var disasters = new Disasters(hosts, new Commands(hosts));
        DeclareVolume(script, site);
        site.Start(Destroy);
        disasters.BackUp();
        ExpectSuccess(site.AwaitEnd());
        DeclareVolume(script, site);

        disasters.Restore(_ => 100);

        script.Throughout(120, () => Copies(site) == 2);
        Expect(site.Last.State == JobState.Cancelled && !site.IsListed);
    }

    [Scenario(3)]
    public static void ReplaceDisk_RunnerLostAtEachStep_DeclaresTheNewDisk(Script script)
    {
        var site = new JobSite(script);
        var disks = site.Disks[script.World.Hosts[0]];
        site.LoseTheRunnerAtEachStep(
            steps: 3,
            () =>
            {
                DeclareVolume(script, site);
                disks.Disk = null;
                script.Wait(15);
                return new() { ReplaceDisk = new() { Pool = "fast", Node = "n1", Disk = "/dev/new" } };
            },
            job =>
            {
                ExpectSuccess(job);
                Expect(disks.Disk == "/dev/new" && Declared(script, "fast")!.Parameters["on.n1.disk"] == "/dev/new");
            });
    }

    [Scenario(3)]
    public static void RepairArray_RunnerLostAtEachStep_StartsTheArray(Script script)
    {
        var site = new JobSite(script);
        var (rounds, name) = (0, "");
        site.LoseTheRunnerAtEachStep(
            steps: 3,
            () =>
            {
                name = $"array{++rounds}";
                site.Declare(Resource(name, "agent: 'md:array', parameters: { on.n1.leg: /dev/a, on.n2.leg: /dev/a }"));
                script.Wait(20);
                Expect(!site.Disks.Values.Any(disks => disks.Runs(name)));
                return new() { RepairArray = new() { Resource = name, AcceptedNodes = { "n2" } } };
            },
            job =>
            {
                ExpectSuccess(job);
                Expect(site.Disks.Values.Count(disks => disks.Runs(name)) == 1);
            });
    }

    [Scenario(3)]
    public static void ForgetArray_RunnerLostAtEachStep_DeletesItsRecord(Script script)
    {
        var site = new JobSite(script);
        site.Declare(Resource("array", "agent: 'md:array', targetRole: Stopped"));
        site.LoseTheRunnerAtEachStep(
            steps: 3,
            () =>
            {
                WriteRecord(script);
                return Forget;
            },
            job =>
            {
                ExpectSuccess(job);
                Expect(!HasRecord(script));
            });
    }

    [Scenario(3)]
    public static void ForgetArray_ThatRuns_KeepsItsRecord(Script script)
    {
        var site = new JobSite(script);
        WriteRecord(script);
        site.Declare(Resource("array", "agent: 'md:array'"));
        script.Wait(20);

        site.Start(Forget);

        Expect(site.AwaitEnd().Failure?.Kind == JobFailureKind.Refused && HasRecord(script));
    }

    [Scenario(3)]
    public static void Wait_ForAGuestWhoseVolumeIsIncomplete_IsNotStuck(Script script)
    {
        var site = new JobSite(script);
        DeclareVolume(script, site);
        var guest = ManifestReader.Read(Resource("vm", "agent: 'drbd:guest'"))[0].Object;
        script.Ask(script.Leader, core => core.Get<ObjectWriter>().ApplyAsync(
            new() { Objects = { guest, GuestObjects.Uses("vm", "data") } }, audit: null, core.Process.Ended));
        script.Wait(10);

        var answer = script.Ask(script.Leader, core =>
            core.Operations.Wait(new() { Started = "vm", Timeout = new() { Seconds = 5 } }, Call));

        Expect(answer is { Reached: false, Stuck: false, Obstacles.Count: > 0 });
        Expect(IsVolumeReady(replicated: false) && !IsVolumeReady(replicated: true));

        bool IsVolumeReady(bool replicated) => script.Ask(script.Leader, core =>
            core.Operations.Wait(new() { Started = "data", Replicated = replicated, Timeout = new() }, Call)).Reached;
    }

    [Scenario(3)]
    public static void Volume_RenamedOrGivenAnotherPool_IsRefused(Script script)
    {
        DeclareVolume(script, new JobSite(script));

        Expect(IsRefused(() => Set("pool", "slow")) && !IsRefused(() => Set("size", "16M")));
        Expect(IsRefused(() => script.Ask(script.Leader, core => core.Get<ResourceRenamer>()
            .RenameAsync(new() { Name = "data", NewName = "other" }, audit: null, core.Process.Ended))));

        void Set(string name, string value) =>
            script.Change(script.Leader, Kind.Resource, "data", volume => volume.Resource.Parameters[name] = value);
    }

    private static void DeclareVolume(Script script, JobSite site)
    {
        const string Hosts = "on.n1.address: 10.0.0.1, on.n2.address: 10.0.0.2, on.n1.disk: /dev/old";
        site.Declare(
            Resource("fast", $"agent: 'drbd:pool', clone: {{}}, parameters: {{ {Hosts} }}"),
            Resource("data", "agent: 'drbd:volume', clone: {}, parameters: { pool: fast, size: 8M }"),
            "{ kind: Location, metadata: { name: data-hosts }, spec: { resource: data, node: n3, score: -INFINITY } }");
        script.Wait(20);
        Expect(Copies(site) == 2);
    }

    private static string Resource(string name, string spec) =>
        $"{{ kind: Resource, metadata: {{ name: {name} }}, spec: {{ {spec} }} }}";

    private static ResourceSpec? Declared(Script script, string name) =>
        script.Leader.Core!.Snapshot.Find(Kind.Resource, name)?.Resource;

    private static void WriteRecord(Script script) => script.Ask(script.Leader, async core =>
        await core.Get<IKeyValueStore>().PutAsync(new() { Key = RecordKey }, core.Process.Ended));

    private static bool HasRecord(Script script) => script.Ask(script.Leader, async core =>
        await core.Get<IKeyValueStore>().RangeAsync(new() { Key = RecordKey }, core.Process.Ended)).Count > 0;

    private static int Copies(JobSite site) => site.Disks.Values.Count(disks => disks.Volumes.Contains("data"));
}
