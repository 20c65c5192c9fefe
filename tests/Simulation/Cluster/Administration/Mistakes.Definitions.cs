using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Administration;

/// <summary>Copies that the declaration, or the files on their host, do not describe.</summary>
internal sealed partial class Mistakes
{
    private const string ByFile = "parameters: { config: /etc/one }";
    private const string Guest = "File b = path: /etc/two, text: k; Resource guest = parameters: { config: /etc/two }";

    [Scenario(3, Hazards.Administration)]
    public static void Backup_FromBeforeAParameterChanged_TheRunningCopyIsStoppedFirst(Script script)
    {
        var site = new Mistakes(script);
        site.RestoreAfter("Resource db = parameters: { id: y }");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Backup_FromBeforeAFileChanged_TheRunningCopyIsFoundWithItsFile(Script script)
    {
        var site = new Mistakes(script, ByFile);
        site.RestoreAfter("File a = path: /etc/one, text: y", awaitsRestart: true);
    }

    [Scenario(4, Hazards.Administration)]
    public static void Backup_InWhichTheServingNodeIsAWitness_ItsCopyIsStoppedFirst(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply("Node n2 = role: Witness"));
        site.RestoreAfter("Node n2 =");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Backup_InWhichANodeIsAWitness_WhatWasMovedThereByHandIsStoppedFirst(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        Expect(site.Apply("Node n2 = role: Witness"));
        disasters.BackUp();
        Expect(site.Apply("Node n2 =") && site.Apply("Resource db = parameters: { id: x }, maintenance: true"));
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(site.Second, "db", "x");

        disasters.Restore(_ => 0);

        script.Within(40, () => site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Backup_FromBeforeAResourceWasDeclared_LeavesItRunningUntilItsNodeLeaves(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        disasters.BackUp();
        site.Apply("Resource later = parameters: { id: y }");
        disasters.Restore(_ => 0);
        script.Throughout(30, () => site.Services.Copies.Count() == 2);
        Expect(Reports(script.Leader, "MK-UNDECLARED"));

        var host = site.Services.Copies.Single(copy => copy.Instance == "later").Host;
        script.SetLeave(host, leave: true);
        script.Within(60, () => IsDown(host));

        Expect(site.Services.Copies.All(copy => copy.Host != host));
    }

    [Scenario(3, Hazards.Administration)]
    public static void Secret_NamesAnotherService_TheEarlierOneIsStoppedWithTheEarlierValue(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Secret s = values: { k: one }; Resource db = secretParameters: { id: { secret: s, key: k } }");
        site.MoveAfterTheSecretChanged();
    }

    [Scenario(3, Hazards.Administration)]
    public static void Secret_InAFileNamesAnotherService_TheEarlierOneIsStoppedWithTheEarlierValue(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Secret s = values: { k: one }; File a = path: /etc/one, secret: { secret: s, key: k }; "
            + $"Resource db = {ByFile}");
        site.MoveAfterTheSecretChanged();
        Expect(site.First.Files["/etc/one"] == "two");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Secret_WhoseEarlierValueIsRevoked_DoesNotFailTheStop(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Secret s = values: { k: one }; "
            + "Resource db = parameters: { id: x }, secretParameters: { password: { secret: s, key: k } }");
        site.Apply("Secret s = values: { k: two }");
        script.World.Agents!.Revoked = "one";
        site.Call(new MoveRequest { Resource = "db", Node = "n2" });
        Expect(site.Places == "x@n2" && site.First is { HasPower: true, Boots: 1 });
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_DeclaredForARunningServiceAndThenChanged_TheServiceIsStoppedWithItsFirstContents(
        Script script)
    {
        var site = new Mistakes(script);
        foreach (var host in script.World.Hosts)
        {
            host.Files["/etc/two"] = "k";
        }
        site.Apply("Resource guest = parameters: { config: /etc/two }");
        site.Apply("File b = path: /etc/two, text: k");
        site.Apply("File b = path: /etc/two, text: m");

        site.Delete("Resource guest");

        script.Within(30, () => site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_ChangedUnderAPrimary_NoOtherIsPromotedUntilThatOneHasStopped(Script script)
    {
        var site = new Mistakes(script, $"{ByFile}, clone: {{ promotable: {{ max: 1 }} }}, "
            + "operations: [{ operation: Monitor, interval: 1h }]");
        script.World.Agents!.DemotesWhatIsNotThere = true;
        site.Delete("Location home");
        var primary = site.Services.Copies.Single(copy => copy.IsPromoted);
        var other = (primary.Host == site.First ? site.Second : site.First).Name;
        site.Apply("File a = path: /etc/one, text: y");
        Expect(site.Apply($"Node {other} = standby: true") && site.Apply($"Node {other} ="));

        site._commands.Call(site._site.Leader!, new MoveRequest { Resource = "db", Node = other });

        script.Within(60, () => site.Services.Copies.Any(copy => copy is { IsPromoted: true, Id: "y" }));
        Expect(site.Services.Copies.Count(copy => copy.IsPromoted) == 1);
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_ChangedAndThenDeleted_ItsServiceIsStillStopped(Script script)
    {
        var site = new Mistakes(script, $"{ByFile}, operations: [{{ operation: Monitor, interval: 1h }}]");
        Expect(site.Apply("File a = path: /etc/one, text: y") && site.Delete("File a") && site.Places == "x@n1");

        site.Apply("Node n1 = standby: true");

        script.Within(30, () => site.Places is "y@n2" or "y@n3");
    }

    [Scenario(5, Hazards.Administration)]
    public static void Backup_RestoredWithoutAWitnessAndAHost_TheHostIsFencedAndTheWitnessCanBeRemoved(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        Expect(site.Apply("Node n4 = role: Witness"));
        script.Wait(20);
        disasters.BackUp();
        script.World.Hosts.Skip(3).ToList().ForEach(Break);

        disasters.Restore(_ => 0);

        script.Within(180, () => site.First.Core?.Snapshot.Members.GetValueOrDefault("n5")?.Proof is not null);
        Expect(site.Call(new RemoveNodeRequest { Node = "n4", WithReferences = true }));
        script.Within(60, () => site.First.Core!.Snapshot.Members.ContainsKey("n4") is false);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Backup_InWhichAFencedNodeIsAWitness_ItsOldClaimBlocksNoStart(Script script)
    {
        var site = new Mistakes(script);
        var disasters = new Disasters(site._site, site._commands);
        Break(site.First);
        script.Within(60, () => site.Places is "x@n2" or "x@n3" && site._site.IsSteady);
        Expect(site.Delete("Location home") && site.Apply("Node n1 = role: Witness"));
        disasters.BackUp();
        disasters.Restore(_ => 0);
        script.Within(60, () => site._site.IsSteady);
        Expect(site.Call(new ConfirmFencedRequest { Node = "n1" }));

        Expect(site.Apply("Resource db = parameters: { id: y }"));

        script.Within(30, () => site.Places is "y@n2" or "y@n3");
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_NotWrittenOnANodeInMaintenance_ItsServiceIsFoundThere(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n2 = maintenance: true");
        site.Services.Start(site.Second, "guest", "k");
        Expect(site.Apply(Guest));
        script.Throughout(30, () => site.Places == "x@n1 k@n2" && !site.Second.Files.ContainsKey("/etc/two"));
        site.Apply("Node n2 =");
        script.Throughout(20, () => site.Places == "x@n1 k@n2");
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_WhoseEarlierContentsCannotBePutBack_ItsServiceIsStillStopped(Script script)
    {
        var site = new Mistakes(script);
        site.Services.Start(site.Second, "guest", "k");
        Expect(site.Apply(Guest));
        site.Apply("Resource guest = parameters: { config: /etc/two }, maintenance: true");
        Expect(site.Apply("File b = path: /etc/two, text: m"));
        site.Second.ReadOnlyPath = "/etc";
        site.Apply("Resource guest = parameters: { config: /etc/two }, targetRole: Stopped");
        script.Within(30, () => site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_PutBackForOneResource_IsNotReadByTheAgentOfAnother(Script script)
    {
        var site = new Mistakes(script, ByFile);
        site.Apply($"Resource db = {ByFile}, maintenance: true");
        site.Apply("File a = path: /etc/one, text: y");
        site.Apply($"Resource web = {ByFile}, operations: [{{ operation: Monitor, interval: 1s }}]; "
            + "Location web-home = resource: web, node: n2, score: 10");
        var web = site.Services.Copies.Single(copy => copy.Instance == "web");

        // The end of its maintenance has db probed on n2, also with the contents that it was started with.
        script.World.Agents!.Slow = "db";
        site.Apply($"Resource db = {ByFile}");

        script.Throughout(40, () => site.Services.Copies.Contains(web));
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_ThatAHostCannotWrite_ItsServiceIsFoundAndStoppedThere(Script script)
    {
        var site = new Mistakes(script);
        site.Second.ReadOnlyPath = "/etc";
        site.Services.Start(site.Second, "guest", "k");
        Expect(site.Apply(Guest));
        script.Throughout(30, () => site.Places == "x@n1 k@n2");
        site.Call(new MoveRequest { Resource = "guest", Node = "n1" });
        Expect(site.Places == "x@n1 k@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void File_WrittenAtLastByAHostThatCouldWriteNothing_HasItProbedAgain(Script script)
    {
        var site = new Mistakes(script);
        site.Second.ReadOnlyPath = "";
        site.Services.Start(site.Second, "guest", "k");
        Expect(site.Apply($"{Guest}, targetRole: Stopped"));
        site.Second.ReadOnlyPath = null;
        script.Within(30, () => site.Places == "x@n1");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Service_MovedByHandOffANodeThatThenRebootsInMaintenance_IsFound(Script script)
    {
        var site = MovedByHandAndSwitchedOff(script);
        script.Repair(site.First);
        script.Throughout(40, () => site.Places == "x@n4");
    }

    [Scenario(4, Hazards.Administration)]
    public static void Service_MovedByHandOffANodeThatIsConfirmedOffInMaintenance_IsFound(Script script)
    {
        var site = MovedByHandAndSwitchedOff(script);
        script.World.Truth.Proven(site.First);
        Expect(site.Call(new ConfirmFencedRequest { Node = "n1" }));
        script.Throughout(40, () => site.Places == "x@n4");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Discovery_Never_AlsoHoldsAtTheEndOfAMaintenance(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Location not-there = resource: db, node: n2, score: -INFINITY, discovery: Never");
        site.Apply("Resource db = parameters: { id: x }, maintenance: true");
        script.World.Agents!.Failures.Add((site.Second, ResourceAction.Monitor));
        site.Apply("Resource db = parameters: { id: x }");
        Expect(script.World.Agents.Failures.Count == 1 && site.Places == "x@n1");
    }

    [Scenario(3, Hazards.Administration)]
    public static void Demote_WhoseFailureIsIgnored_IsRepeatedWithGrowingPauses(Script script)
    {
        const string Promotable =
            "parameters: { id: x }, clone: { promotable: {} }, operations: [{ operation: Demote, onFail: Ignore }]";
        var site = new Mistakes(script, Promotable);
        script.Within(20, () => site.Services.Copies.Any(copy => copy.IsPromoted));
        var primary = site.Services.Copies.Single(copy => copy.IsPromoted);
        var failures = script.World.Agents!.Failures;
        failures.AddRange(Enumerable.Repeat((primary.Host, ResourceAction.Demote), 100));
        site.Apply($"Resource db = {Promotable}, targetRole: Unpromoted");
        script.Wait(30);
        Expect(100 - failures.Count is > 1 and < 10);
        failures.Clear();
        script.Within(40, () => !primary.IsPromoted);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Cleanup_DuringAMonitor_IsNotUndoneAndHoldsUpNoOther(Script script)
    {
        var site = new Mistakes(
            script, "parameters: { id: x }, operations: [{ operation: Monitor, interval: 1s, timeout: 60s }]");
        site.Apply("Resource web = parameters: { id: y }; Location web-home = resource: web, node: n1, score: 10");
        site.Services.Copies.ToList().ForEach(site.Services.End);
        script.Within(30, () => site.Services.Copies.Count() == 2 && site._site.IsSteady);
        Expect(FailuresOf("db") == 1 && FailuresOf("web") == 1);
        script.World.Agents!.Hanging = "db";
        script.Wait(3);
        site.Call(new CleanupRequest { Resource = "db" });
        site.Call(new CleanupRequest { Resource = "web" });
        script.Within(5, () => FailuresOf("db") == 1 && FailuresOf("web") == 0);
        script.World.Agents.Hanging = null;
        script.Within(5, () => FailuresOf("db") == 0);
        script.Throughout(5, () => FailuresOf("db") == 0);

        // What that monitor finds comes after the cleanup.
        site.Services.Copies.ToList().ForEach(site.Services.End);
        script.Within(30, () => site.Services.Copies.Count() == 2 && site._site.IsSteady);
        script.World.Agents.Hanging = "db";
        script.Wait(3);
        site.Call(new CleanupRequest { Resource = "db" });
        site.Services.Copies.ToList().ForEach(site.Services.End);
        script.Wait(1);
        script.World.Agents.Hanging = null;
        script.Wait(10);
        Expect(FailuresOf("db") == 1);

        uint FailuresOf(string resource) => site.First.Core!.Snapshot.Resources[new("n1", resource)].Failures;
    }

    /// <summary>Backs up, makes a change, moves db to n2, and restores; n2 comes last.</summary>
    private void RestoreAfter(string change, bool awaitsRestart = false)
    {
        var disasters = new Disasters(_site, _commands);
        disasters.BackUp();
        Expect(Apply(change) && Call(new MoveRequest { Resource = "db", Node = "n2" }));
        _site.Script.Within(20, () => Places is "x@n2" or "y@n2");
        var running = Services.Copies.Single();
        disasters.Restore(host => host == Second ? 4000 : 0);
        _site.Script.Throughout(40, () => Services.Copies.Count() <= 1);
        if (awaitsRestart)
        {
            Expect(Services.Copies.Single() == running && Call(new RestartRequest { Resources = { "db" } }));
            _site.Script.Wait(10);
        }

        Expect(Services.Stopped.Contains(running) && Services.Copies.ToList() is [{ Id: "x" }]);
    }

    private void MoveAfterTheSecretChanged()
    {
        Expect(Places == "one@n1" && Apply("Secret s = values: { k: two }"));
        Call(new MoveRequest { Resource = "db", Node = "n2" });
        _site.Script.Within(20, () => Places == "two@n2");
    }

    private static Mistakes MovedByHandAndSwitchedOff(Script script)
    {
        var site = new Mistakes(script);
        site.Apply("Node n1 = maintenance: true");
        site.Services.End(site.Services.Copies.Single());
        site.Services.Start(script.World.Hosts[3], "db", "x");
        Break(site.First);
        script.Wait(15);
        return site;
    }
}
