using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using ResourceAction = Microkernel.Driver.V1.ResourceAction;

namespace Simulation.Cluster.Administration;

/// <summary>What a failed start says about a host, and for how long.</summary>
internal sealed partial class Mistakes
{
    [Scenario(2, Hazards.Administration)]
    public static void Member_ThatStartsNowhere_DoesNotMoveItsGroupToARebootedHost(Script script)
    {
        var site = new Mistakes(script);
        site.Broken.Add(("report", ResourceAction.Start));
        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));
        script.Within(30, () => site.Places == "x@n2");

        site.First.PowerOff("it is reset");
        script.Wait(60);
        site.First.PowerOn();

        script.Throughout(150, () => site.StopsOf("db") == 1);
        Expect(site.Call(new CleanupRequest { Resource = "report", Node = "n1" }));
        script.Within(60, () => site.StopsOf("db") == 2);
    }

    [Scenario(3, Hazards.Administration)]
    public static void Cleanup_ThatReachesTheOtherHostsFirst_StartsTheRepairedMemberInPlace(Script script)
    {
        var site = new Mistakes(script);
        site.Broken.Add(("report", ResourceAction.Start));
        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));
        script.Wait(20);
        var db = site.Services.Copies.Single();
        var stops = site.StopsOf("db");
        site.Broken.Clear();

        db.Host.Pause(300);
        Expect(site.Call(new CleanupRequest { Resource = "report" }));

        script.Within(20, () => site.Services.Copies.Count() == 2);
        Expect(site.StopsOf("db") == stops);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Member_ThatHasRunSinceAFailedStart_FailsOverToThatHost(Script script)
    {
        var site = new Mistakes(script);
        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));

        foreach (var places in (string[])["x@n2 r@n2", "x@n1 r@n1"])
        {
            var report = site.Services.Copies.Last();
            script.World.Agents!.Failures.Clear();
            script.Wait(70);
            script.World.Agents.Failures.AddRange(Enumerable.Repeat((report.Host, ResourceAction.Start), 100));
            site.Services.End(report);

            script.Within(40, () => site.Places == places);
        }
    }

    [Scenario(2, Hazards.Administration)]
    public static void Daemon_ThatKeepsEndingAtOnceOnOneHost_MovesToTheOther(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.EndsAtOnce = (host, _) => host == site.First;

        site.Services.End(site.Services.Copies.Single());

        script.Within(60, () => site.Places == "x@n2");
        script.Throughout(60, () => site.Places == "x@n2");
    }

    [Scenario(2, Hazards.Administration)]
    public static void Daemon_ThatKeepsEndingAtOnceEverywhere_MovesItsGroupOnceAndRunsWhenItCan(Script script)
    {
        var site = new Mistakes(script);
        script.World.Agents!.EndsAtOnce = (_, name) => name == "report";
        Expect(site.Apply($"{Report}; Group shop = members: [db, report]"));

        script.Throughout(150, () => site.StopsOf("db") <= 1);
        script.World.Agents.EndsAtOnce = (_, _) => false;

        script.Within(20, () => site.Places == "x@n2 r@n2");
    }
}
