using Google.Protobuf;
using Grpc.Core;
using Microkernel.Api.Jobs;
using Microkernel.Api.Objects;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Store;
using Microkernel.V1;
using Microkernel.Workflows.Volumes;
using Simulation.Cluster.Administration;
using Simulation.Cluster.Calls;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Sidecars;
using static Simulation.Cluster.Scenarios.Script;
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
    public static void Patch_RunnerLostAtEachStep_RunsItsCommandsOnce(Script script)
    {
        var site = new JobSite(script);
        var host = script.Leader;
        site.LoseTheRunnerAtEachStep(
            steps: 8,
            () =>
            {
                host = script.World.Hosts.First(one => one != script.Leader);
                site.Drills[host].Started.Clear();
                return Patch("upgrade", host.Name);
            },
            job =>
            {
                if (StoodInForTheRunner(script, site))
                {
                    Expect(site.Drills[host].Started is [] or ["upgrade"]);
                    return;
                }

                ExpectSuccess(job);
                Expect(site.Drills[host].Started is ["upgrade", "reboot"]);
            });
    }

    [Scenario(2)]
    public static void Patch_OfAPair_RebootsEachHostOnce(Script script)
    {
        var site = new JobSite(script);

        site.Start(Patch("upgrade"));

        ExpectSuccess(site.AwaitEnd());
        Expect(site.Drills.Values.All(drill => drill.Started is ["upgrade", "reboot"]));
        Expect(!site.Last.Notes.Any(note => note.Message.Contains("was away", StringComparison.Ordinal)));
        script.Settle();
    }

    [Scenario(2)]
    public static void Patch_OfAPairWhoseOtherHostIsLost_ThePatchedOneTakesOverWithoutAReboot(Script script)
    {
        var site = new JobSite(script);
        var patched = script.World.Hosts[1];
        site.Start(Patch("upgrade", patched.Name));
        script.Within(90, () => site.Drills[patched].Started.Count > 0);

        Break(script.World.Hosts[0]);

        script.Within(90, () => RunsAll(patched));
        Expect(site.Drills[patched].Started is ["upgrade"]);
        script.Repair(script.World.Hosts[0]);
    }

    [Scenario(2, Hazards.SlowAgents)]
    public static void Patch_OfAPairWhoseOtherHostIsLostDuringTheDrain_EndsItsStandby(Script script)
    {
        var site = new JobSite(script);
        var patched = script.PlaceOf("disk");
        var other = script.World.Hosts.Single(host => host != patched);
        script.World.Moods.Set(patched, "disk", ResourceAction.Stop, AgentMood.Long);
        site.Start(Patch("upgrade", patched.Name));
        script.Within(90, () => !patched.Active.Contains("web"));

        Break(other);

        Expect(site.AwaitEnd().Failure?.Message == $"{other.Name} was lost while {patched.Name} was emptied.");
        script.Within(90, () => RunsAll(patched));
        Expect(site.Drills[patched].Started is []);
        script.Repair(other);
    }

    [Scenario(2)]
    public static void Patch_OfAPairWhileItsCommandRuns_KeepsItsStandbyAgainstAManifest(Script script)
    {
        var site = BeginPatchOfTheFirstHost(script);

        Expect(IsRefused(() => script.Change(script.Leader, Kind.Node, "n1", found => found.Node.Standby = false)));

        ExpectSuccess(site.AwaitEnd());
    }

    [Scenario(2)]
    public static void Patch_OfAPairThatIsCancelled_KeepsTheHostOutUntilItsCommandHasEnded(Script script)
    {
        BeginPatchOfTheFirstHost(script);
        script.Ask(script.Leader, core => core.Create<JobServiceImpl>().CancelJob(new() { Id = 1 }, Call));

        void Up() =>
            script.Ask(script.Leader, core => core.Operations.SetLeave(new() { Node = "n1", Force = false }, Call));

        Expect(IsListed(script) && IsRefused(Up));
        script.Wait(60);
        Up();

        script.Settle();
    }

    [Scenario(2)]
    public static void Patch_OfAPairWhoseCommandFails_LeavesTheHostOutUntilNodeUp(Script script)
    {
        var site = new JobSite(script);

        site.Start(Patch("false", "n1"));

        Expect(site.AwaitEnd().Failure.Message == "The command exited with 1 on n1.");
        script.Within(30, () => script.World.Hosts[1].Core!.Raft.Status.IsQuorateLeader);
        Expect(script.Leader.Core!.Snapshot.Find(Kind.Node, "n1")!.Node is { Leave: true, Standby: false });
        script.SetLeave(script.World.Hosts[0], leave: false);
    }

    [Scenario(3, Hazards.SlowAgents)]
    public static void Patch_StartedDuringATransition_WaitsForItsEnd(Script script)
    {
        var site = new JobSite(script);
        var host = script.PlaceOf("disk");
        script.World.Moods.Set(host, "disk", ResourceAction.Stop, AgentMood.Long);
        script.Change(host, Kind.Resource, "disk", disk => disk.Resource.TargetRole = TargetRole.Stopped);
        script.Wait(1);

        site.Start(Patch("upgrade", host.Name));

        script.Within(30, () => site.Last.Waiting.Contains("stop disk", StringComparison.Ordinal));
        ExpectSuccess(site.AwaitEnd());
        script.Change(host, Kind.Resource, "disk", disk => disk.Resource.TargetRole = TargetRole.Started);
    }

    [Scenario(3)]
    public static void Patch_CommandFails_StaysInTheStatusUntilTheHostIsBack(Script script)
    {
        var site = new JobSite(script);

        site.Start(Patch("false", "n1", "n2"));

        Expect(site.AwaitEnd().Failure.Message == "The command exited with 1 on n1.");
        Expect(site.Drills.Values.Sum(drill => drill.Started.Count) == 1 && IsListed(script));
        script.SetLeave(script.World.Hosts[0], leave: false);
        script.Settle();
        Expect(!IsListed(script));
    }

    [Scenario(3)]
    public static void Patch_Cancelled_TakesNoFurtherStep(Script script)
    {
        var site = new JobSite(script);
        var drill = site.Drills[script.World.Hosts[0]];
        site.Start(Patch("upgrade", "n1"));
        script.Within(120, () => drill.Started.Count == 1);
        Expect(IsListed(script) && IsRefused(() => site.Start(new() { Rebalance = new() })));

        script.Ask(script.Leader, core => core.Create<JobServiceImpl>().CancelJob(new() { Id = 1 }, Call));

        script.Throughout(60, () => drill.Started.Count == 1);
        Expect(site.Last is { State: JobState.Cancelled, Spec.Patch.Command: ["run"] });
        Expect(site.Last.Situation.StartsWith("The command may still be running on n1", StringComparison.Ordinal));
        script.SetLeave(script.World.Hosts[0], leave: false);
    }

    [Scenario(3)]
    public static void Patch_MaintenanceBegins_RebootsOnlyAfterIt(Script script)
    {
        var site = BeginPatchOfTheFirstHost(script);

        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = true);

        script.Throughout(60, () => site.Drills[script.World.Hosts[0]].Started is ["upgrade"]);
        script.ChangeCluster(script.Leader, cluster => cluster.Maintenance = false);
        ExpectSuccess(site.AwaitEnd());
    }

    [Scenario(3)]
    public static void Patch_WhileItsCommandRuns_KeepsTheHostOut(Script script)
    {
        var site = BeginPatchOfTheFirstHost(script);
        var join = new SetLeaveRequest { Node = "n1", Force = false };

        Expect(IsRefused(() => script.Ask(script.Leader, core => core.Operations.SetLeave(join, Call))));

        Expect(Status(script.Leader).Problems.Any(one => one.Remedy.EndsWith("job watch 1", StringComparison.Ordinal)));
        ExpectSuccess(site.AwaitEnd());
    }

    [Scenario(3)]
    public static void Patch_AnotherHostIsLostForGood_TakesThePatchedOneBackIfNoOtherCanServe(Script script)
    {
        var site = BeginPatchOfTheFirstHost(script);
        var patched = script.World.Hosts[0];

        Break(script.World.Hosts[1]);

        script.Within(90, () => RunsAll(HasWitness(script) ? patched : script.World.Hosts[2]));
        Expect(!HasWitness(script) || site.Drills[patched].Started is ["upgrade"]);
        script.Repair(script.World.Hosts[1]);
    }

    [Scenario(4)]
    public static void Patch_AnotherHostFailsMeanwhile_SaysSo(Script script)
    {
        var site = BeginPatchOfTheFirstHost(script);

        Break(script.World.Hosts[1]);
        script.Wait(30);
        script.Repair(script.World.Hosts[1]);

        Expect(site.AwaitEnd().Notes.Any(note => note.Message.StartsWith("n2: was away", StringComparison.Ordinal)));
    }

    [Scenario(3, Hazards.Migration)]
    public static void Patch_AMigrationFails_LeavesTheGuestRunningAlsoWhenRepeated(Script script)
    {
        var site = new JobSite(script);
        var host = script.PlaceOf("mail");
        script.World.Moods.Always[(host.Name, "mail", ResourceAction.MigrateTo)] = AgentMood.Fails;

        for (var attempt = 0; attempt < 2; attempt++)
        {
            site.Start(Patch("upgrade", host.Name));

            script.Throughout(90, () => host.Active.Contains("mail"));
            Expect(site.Last.State == JobState.Failed && site.Drills[host].Started.Count == 0, $"failed: {site.Last}");
            Expect(Status(host).Nodes.All(node => node is { State: NodeState.Online, Standby: false }));
        }
    }

    [Scenario(3, Hazards.Migration)]
    public static void Patch_OfAHostWithAGuest_EndsItsStandbyThoughTheRunnerIsLost(Script script)
    {
        var site = new JobSite(script);
        site.LoseTheRunnerAtEachStep(
            steps: 5,
            () =>
            {
                var host = script.World.Hosts.First(one => !one.IsWitness && one != script.Leader);
                script.Ask(host, core => core.Operations.Move(new() { Resource = "mail", Node = host.Name }, Call));
                script.Wait(30);
                return Patch("upgrade", host.Name);
            },
            job =>
            {
                // The lost runner may have been the destination.
                var mayHaveFailedToMigrate = job.Failure?.Message.Contains("migrate_", StringComparison.Ordinal);
                Expect(mayHaveFailedToMigrate != false || StoodInForTheRunner(script, site), $"{job}");
                Expect(!Status(script.Leader).Nodes.Any(node => node.Standby));
            });
    }

    [Scenario(2, Hazards.Migration)]
    public static void Patch_WhoseStandbyLeavesOneCopyOfADisk_PatchesTheEmptyHost(Script script)
    {
        var site = new JobSite(script);
        var host = script.PlaceOf("mail");
        var other = script.World.Hosts.First(one => one != host);
        var eitherCopy = Tables.Attributes.Put(
            new(other.Name, $"needs:{ClusterManifest.Replica}"), new() { Value = "1 1 n1 n2", Lasting = true });
        script.Ask(other, core => core.Get<StateWriter>().CommitAsync(new Transaction(eitherCopy), core.Process.Ended));

        site.Start(Patch("upgrade", host.Name));

        script.Within(120, () => site.Last.Checkpoint is { Standby: true }
            && Status(other).Nodes.Any(node => node.Needed.Length > 0));
        ExpectSuccess(site.AwaitEnd());
    }

    [Scenario(3)]
    public static void Watch_OnANodeThatLosesItsQuorum_EndsAsUnavailable(Script script)
    {
        var site = BeginPatchOfTheFirstHost(script);
        var host = script.World.Hosts[0];
        var watch = script.Ask(host, core => Task.FromResult(core.Create<JobServiceImpl>()
            .WatchJob(new() { Id = 1 }, new SimulatedStream<WatchJobResponse>(deliver => deliver()), Call)));
        script.Wait(1);

        script.Isolate(host);

        script.Within(15, () => watch.Exception?.InnerException is RpcException { StatusCode: StatusCode.Unavailable });
        script.Heal();
        ExpectSuccess(site.AwaitEnd());
    }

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

    [Scenario(2)]
    public static void Patch_InTheLogOfARecoveredHost_IsCancelled(Script script)
    {
        var site = new JobSite(script);
        var (ahead, behind) = (script.Leader, script.World.Hosts.First(host => host != script.Leader));
        site.Start(Patch("upgrade", behind.Name));
        script.Within(120, () => site.Drills[behind].Started.Count == 1);
        Break(behind);
        Break(ahead);
        script.Repair(behind);
        script.Wait(20);
        Expect(!Status(behind).Quorate);

        script.Recover(behind);

        script.Within(60, () => site.Last.State == JobState.Cancelled);
        script.Throughout(60, () => site.Drills[behind].Started is ["upgrade"]);
        script.Change(behind, Kind.Node, behind.Name, node => node.Node.Standby = false);
        script.Repair(ahead);
        script.Settle();
        Expect(site.Last.State == JobState.Cancelled && !IsListed(script));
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
        Expect(site.Last.State == JobState.Cancelled && !IsListed(script));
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

    private static JobSite BeginPatchOfTheFirstHost(Script script)
    {
        var site = new JobSite(script);
        site.Start(Patch("upgrade", "n1"));
        script.Within(120, () => site.Drills[script.World.Hosts[0]].Started.Count == 1);
        return site;
    }

    private static bool HasWitness(Script script) => script.World.Hosts.Any(host => host.IsWitness);

    /// <summary>Beside a witness, only the patched host is left when the runner's is lost.</summary>
    private static bool StoodInForTheRunner(Script script, JobSite site) =>
        HasWitness(script) && site.Lost is { IsWitness: false } lost
        && site.Last.Failure?.Message.StartsWith($"{lost.Name} was lost", StringComparison.Ordinal) == true
        && Status(script.Leader).Nodes.All(node => node is { State: NodeState.Online, Standby: false });

    private static JobSpec Patch(string argument, params string[] nodes) =>
        new() { Patch = new() { Command = { "run", argument }, Nodes = { nodes }, RebootCommand = "reboot" } };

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

    private static bool IsListed(Script script) =>
        Status(script.Leader).Pending.Any(pending => pending.Kind == PendingKind.Job);

    private static void ExpectSuccess(Job job) => Expect(job.State == JobState.Succeeded, $"this job succeeds: {job}");

    private static bool IsRefused(Action call)
    {
        try
        {
            call();
            return false;
        }
        catch (RpcException e) when (e.StatusCode is StatusCode.InvalidArgument or StatusCode.FailedPrecondition)
        {
            return true;
        }
    }
}
