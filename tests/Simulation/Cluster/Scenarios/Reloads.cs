using Microkernel.Api.Applications;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Model.Goals;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;
using Kind = Microkernel.V1.Object.SpecOneofCase;

namespace Simulation.Cluster.Scenarios;

/// <summary>A node reloads a resource or restarts it alone, and a changed File takes effect or stays visible.</summary>
internal static class Reloads
{
    private const string Pending = "MK-RESTART-PENDING";

    private static readonly ReloadRequest RestartOfWeb = new() { Resource = "web", Restart = true };

    [Scenario(3)]
    public static void RestartAlone_AskedOnAnotherNode_StartsItAgainInPlace(Script script)
    {
        var host = Begin(script);
        var before = StartOfWeb(host);

        var answer = script.Ask(
            script.World.Hosts.First(one => one != host), core => core.Operations.Reload(RestartOfWeb, Call));

        Expect(answer is { Failure: "", Nodes: [var node] } && node == host.Name && StartOfWeb(host) > before);
        script.World.Harm.AtRest();
        script.Throughout(30, () => host.Active.Contains("web"));
    }

    [Scenario(3)]
    public static void RestartAlone_OfADiskBelowARunningService_IsRefused(Script script)
    {
        var host = Begin(script);

        Expect(IsRefused(() =>
            script.Ask(host, core => core.Operations.Reload(new() { Resource = "disk", Restart = true }, Call))));
    }

    [Scenario(3)]
    public static void RestartAlone_WhoseCoreEndsAtAnyMoment_LeavesItRunningOnce(Script script)
    {
        var host = Begin(script);
        BeginRestart(script, host);

        host.KillCore();

        script.Wait(30);
        script.Settle();
    }

    [Scenario(3)]
    public static void RestartAlone_WhoseHostIsCutOffAtAnyMoment_NeverRunsItTwice(Script script)
    {
        var host = Begin(script);
        BeginRestart(script, host);

        script.Isolate(host);

        script.Within(120, () => script.World.Hosts.Any(one => one != host && one.Active.Contains("web")));
    }

    [Scenario(3)]
    public static void RestartAlone_WhoseStopFails_FencesNobodyAndLeavesItRunning(Script script)
    {
        var host = Begin(script);
        script.World.Moods.Always[(host.Name, "web", ResourceAction.Stop)] = AgentMood.Fails;

        var answer = script.Ask(host, core => core.Operations.Reload(RestartOfWeb, Call));

        Expect(answer.Failure.Length > 0);
        script.Throughout(400, () => host.Active.Contains("web"));
        Expect(Status(host).Of(["web"]).Single().Verdict.Availability == Availability.Available);
        script.World.Moods.Always.Clear();
    }

    [Scenario(3)]
    public static void RestartByACheck_WhoseStartsFail_MovesNothingAndEndsSoonAfterTheCause(Script script)
    {
        var host = BeginFailingRestartByCheck(script);
        var kept = host.Active.ToList();

        script.Throughout(1200, () => kept.Contains("disk") && kept.TrueForAll(host.Active.Contains));
        Expect(Status(host).Of(["web"]).Single().Verdict is { Availability: Availability.Down, Planned: false });
        script.World.Moods.Always.Clear();

        script.Within(70, () => host.Active.Contains("web"));
    }

    [Scenario(3)]
    public static void RestartByACheck_WhoseStartsFail_DoesNotKeepItFromFailingOver(Script script)
    {
        var host = BeginFailingRestartByCheck(script);

        script.Isolate(host);

        script.Within(120, () => script.World.Hosts.Any(one => one != host && one.Active.Contains("web")));
        script.World.Moods.Always.Clear();
    }

    [Scenario(3)]
    public static void RestartByACheck_ThatHasWorked_LetsALaterFailedStartMoveIt(Script script)
    {
        var host = Begin(script);
        RestartByCheck(script, host);
        script.Wait(60);

        script.World.Moods.Always[(host.Name, "web", ResourceAction.Start)] = AgentMood.Fails;
        script.World.Moods.Set(host, "web", ResourceAction.Monitor, AgentMood.Lies);

        script.Within(120, () => script.World.Hosts.Any(one => one != host && one.Active.Contains("web")));
        script.World.Moods.Always.Clear();
    }

    [Scenario(3)]
    public static void File_Changed_IsPendingThroughARestartOfTheCoreUntilAReload(Script script)
    {
        var host = BeginWithFile(script, OnChange.Unspecified);
        script.World.Harm.AtRest();
        script.Change(Kind.File, "site", file => file.File.Text = "two");
        script.Within(10, () => Reports(host, Pending));

        host.KillCore();
        script.Wait(30);
        script.Settle();
        Expect(Reports(host, Pending));
        script.Ask(host, core => core.Operations.Reload(new() { Resource = "web" }, Call));

        Expect(!Reports(host, Pending));
    }

    [Scenario(3)]
    public static void File_ThatAsksForARestart_GetsOneThatTheWaitIncludes(Script script)
    {
        var host = BeginWithFile(script, OnChange.Restart);
        var before = StartOfWeb(host);

        var wait = ChangeAndWait(script, host);

        var after = StartOfWeb(host);
        Expect(wait.Reached && after > before && !Reports(host, Pending));
        script.Throughout(30, () => StartOfWeb(host) == after);
    }

    [Scenario(3)]
    public static void File_WhoseRestartFails_FailsTheWaitAndStaysPending(Script script)
    {
        var host = BeginWithFile(script, OnChange.Restart);
        script.World.Moods.Always[(host.Name, "web", ResourceAction.Stop)] = AgentMood.Fails;

        var wait = ChangeAndWait(script, host);

        Expect(wait.Stuck);
        script.Wait(30);
        Expect(Status(host).Problems.Any(one => one is { Code: Pending, Severity: Severity.Warning }));
        script.World.Moods.Always.Clear();
    }

    [Scenario(3)]
    public static void File_CorrectedAfterItsStartHasFailedEverywhere_IsTriedAtOnce(Script script)
    {
        var host = BeginWithFile(script, OnChange.Restart);
        foreach (var one in script.World.Hosts)
        {
            script.World.Moods.Always[(one.Name, "web", ResourceAction.Start)] = AgentMood.Fails;
        }

        script.Change(Kind.File, "site", file => file.File.Text = "bad");
        script.Wait(600);
        script.World.Moods.Always.Clear();

        Expect(ChangeAndWait(script, host).Reached);
    }

    [Scenario(3)]
    public static void Wait_ForAServiceThatHasCrashedAndRunsAgain_Fails(Script script)
    {
        var host = Begin(script);
        var goal = new WaitRequest { Started = "web", Revision = host.Core!.Snapshot.Revision };
        var before = StartOfWeb(host);
        script.World.Moods.Set(host, "web", ResourceAction.Monitor, AgentMood.Fails);
        script.Within(60, () => StartOfWeb(host) > before);

        Expect(script.Ask(host, core => core.Operations.Wait(goal, Call)).Stuck);
    }

    private static SimulatedHost Begin(Script script)
    {
        script.Rest();
        script.World.Harm.Changed();
        return script.PlaceOf("web");
    }

    private static void BeginRestart(Script script, SimulatedHost host)
    {
        host.Core!.Process.Do(() => _ = host.Core.Operations.Reload(RestartOfWeb, Call));
        script.World.RunUntil(script.World.NowMs + script.World.Random.Next(700), null);
    }

    private static void RestartByCheck(Script script, SimulatedHost host) =>
        script.Ask(host, core => core.Get<Reloader>().RestartAsync("web", "its check fails", isOfCheck: true));

    private static SimulatedHost BeginFailingRestartByCheck(Script script)
    {
        var host = Begin(script);
        script.World.Moods.Always[(host.Name, "web", ResourceAction.Start)] = AgentMood.Fails;
        RestartByCheck(script, host);
        script.Within(10, () => !host.Active.Contains("web"));
        return host;
    }

    private static SimulatedHost BeginWithFile(Script script, OnChange onChange)
    {
        var host = Begin(script);
        var file = ManifestReader.Read("{ kind: File, metadata: { name: site }, spec: { path: /site, text: one } }");
        file[0].Object.File.OnChange = onChange;
        Apply(script, host, file[0].Object);
        script.Change(Kind.Resource, "web", web => web.Resource.Files.Add("site"));
        script.Throughout(20, () => !Reports(host, Pending));
        return host;
    }

    private static WaitResponse ChangeAndWait(Script script, SimulatedHost host)
    {
        var file = host.Core!.Snapshot.Find(Kind.File, "site")!.Clone();
        file.File.Text = "two";
        var goal = Goal.OfApplied([file]);
        goal.Revision = Apply(script, host, file).Revision;
        return script.Ask(host, core => core.Operations.Wait(goal, Call));
    }

    private static ApplyResponse Apply(Script script, SimulatedHost host, Microkernel.V1.Object item) => script.Ask(
        host, core => core.Get<ObjectWriter>().ApplyAsync(new() { Objects = { item } }, null, core.Process.Ended));

    private static ulong StartOfWeb(SimulatedHost host) =>
        host.Core!.Snapshot.Resources[new ResourceOnNode(host.Name, "web")].StartSequence;
}
