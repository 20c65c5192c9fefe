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

/// <summary>A patch runs its commands once on each host, and keeps a host out only while another can serve.</summary>
internal static class Patches
{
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
        var site = BeginPatchOfTheFirstHost(script);
        script.Ask(script.Leader, core => core.Create<JobServiceImpl>().CancelJob(new() { Id = 1 }, Call));

        void Up() =>
            script.Ask(script.Leader, core => core.Operations.SetLeave(new() { Node = "n1", Force = false }, Call));

        Expect(site.IsListed && IsRefused(Up));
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
        script.Change(Kind.Resource, "disk", disk => disk.Resource.TargetRole = TargetRole.Stopped, force: true);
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
        Expect(site.Drills.Values.Sum(drill => drill.Started.Count) == 1 && site.IsListed);
        script.SetLeave(script.World.Hosts[0], leave: false);
        script.Settle();
        Expect(!site.IsListed);
    }

    [Scenario(3)]
    public static void Patch_Cancelled_TakesNoFurtherStep(Script script)
    {
        var site = new JobSite(script);
        var drill = site.Drills[script.World.Hosts[0]];
        site.Start(Patch("upgrade", "n1"));
        script.Within(120, () => drill.Started.Count == 1);
        Expect(site.IsListed && IsRefused(() => site.Start(new() { Rebalance = new() })));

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
        Expect(site.Last.State == JobState.Cancelled && !site.IsListed);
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
}
