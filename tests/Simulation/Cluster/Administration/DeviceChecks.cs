using Microkernel.Api.Drills;
using Microkernel.Driver.V1;
using Microkernel.V1;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Fields;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;
using Answer = Microkernel.V1.CheckFenceStepResponse.Types.Answer;

namespace Simulation.Cluster.Administration;

/// <summary>The cluster's own checks of fence devices that are declared once for each node.</summary>
internal sealed class DeviceChecks
{
    private readonly Script _script;
    private readonly Site _site;
    private readonly SimulatedLogins _logins;

    private DeviceChecks(Script script, bool isOnePdu)
    {
        _script = script;
        _site = new Site(script);
        _logins = new SimulatedLogins(script.World);
        script.World.Moods.Logins = _logins;
        script.Within(60, () => _site.IsSteady);
        Apply("Secret bmc = values: { password: old }" + string.Concat(_site.Hosts.Select(host =>
            $"; FenceDevice d{host.Id} = agent: fence_model, parameters: {{ ip: {(isOnePdu ? "pdu" : host.Name)} }}, "
            + "secretParameters: { password: { secret: bmc, key: password } }; "
            + $"FencingLevel {host.Name} = node: {host.Name}, level: 1, devices: [{{ device: d{host.Id} }}]")));
        script.Wait(40);
    }

    private bool IsReported => Reports(_script.Leader, "MK-FENCE-DEVICE");

    private SimulatedHost Follower => _site.Hosts.First(host => host != _script.Leader);

    [Scenario(2, Hazards.Administration)]
    public static void Bmc_IsOutOfReach_IsReportedOnlyIfTheOtherHostCannotReachIt(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: false);

        site._logins.Unreachable.UnionWith(script.World.Hosts.Select(host => (host, host.Name)));
        script.Throughout(150, () => !site.IsReported);

        site._logins.Unreachable.Add((site.Follower, script.Leader.Name));
        script.Within(70, () => site.IsReported);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Bmc_IsOutOfReachOfItsHostThatIsLeftAlone_IsNotReported(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: false);
        site._logins.Unreachable.UnionWith(script.World.Hosts.Select(host => (host, host.Name)));

        script.ShutDown(site.Follower);

        script.Throughout(150, () => !site.IsReported);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Pdu_TakesOneSession_IsAskedOnceAMinuteForEachNodeDespiteDrills(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: true);
        site._logins.Accepted.Clear();

        for (var round = 0; round < 18; round++)
        {
            Expect(site.Drill(isPeriodic: true).All(answer => answer == Answer.On));
            script.Throughout(10, () => !site.IsReported);
        }

        Expect(site._logins is { Collisions: 0, Accepted.Count: >= 4 and <= 8 });
        Expect(site._logins.Accepted.All(login =>
            login.Request.Action == FenceAction.Status && login.From.Name != login.Request.Node));
    }

    [Scenario(4, Hazards.Administration)]
    public static void Password_IsChanged_NeverFailsThriceInAMinuteAndItsCorrectionIsCheckedAtOnce(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: true);
        var failed = site._logins.FailedMs;
        site._logins.Password = "new";
        script.Within(70, () => site.IsReported);

        for (var round = 0; round < 10; round++)
        {
            site.Drill(isPeriodic: false);
            script.Wait(10);
        }

        var (leader, next) = (script.Leader, site.Follower);
        script.Insist("hands over", core => core != leader.Core
            ? Task.CompletedTask
            : core.Get<Microkernel.Kernel.State.IQuorum>().HandOverAsync(next.Name, core.Process.Ended));
        script.Wait(70);

        Expect(failed.Zip(failed.Skip(2)).All(pair => pair.Second - pair.First > 60_000));
        site.Apply("Secret bmc = values: { password: new }");
        script.Within(30, () => !site.IsReported);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Device_KeepsFailing_IsAskedLessOftenUntilADrillFindsItRepaired(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: false);
        site._logins.Password = "new";

        script.Wait(400);

        Expect(site.IsReported && site._logins.FailedMs.Count == 2 * 3);
        site._logins.Password = "old";
        Expect(site.Drill(isPeriodic: false).All(answer => answer == Answer.On));
        script.Within(3, () => !site.IsReported);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Check_HangsWhenOneOfTwoIsLost_GivesWayToTheFencing(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: true);
        var asker = site.HangNextCheck();

        Break(script.World.Hosts.Single(host => host != asker));

        script.Within(20, () => site._logins.Accepted.Exists(login => login.Request.Action == FenceAction.Off));
        Expect(site._logins.Collisions == 0);
    }

    [Scenario(4, Hazards.Administration)]
    public static void Check_HangsWhenAnOperatorFences_GivesWayToTheFencing(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: true);
        var asker = site.HangNextCheck();
        var victim = script.World.Hosts.First(host => host != asker && host != script.Leader);
        script.World.Harm.Troubled(victim);

        script.Ask(script.Leader, core => core.Operations.Fence(new() { Node = victim.Name }, Call));

        Expect(site._logins.Collisions == 0 && !site.IsReported);
    }

    [Scenario(2, Hazards.Administration)]
    public static void Check_HangsWhenItsSecretIsChanged_IsRepeatedAtOnce(Script script)
    {
        var site = new DeviceChecks(script, isOnePdu: true);
        site.HangNextCheck();
        site._logins.Accepted.Clear();
        site._logins.Password = "new";

        site.Apply("Secret bmc = values: { password: new }");

        script.Within(10, () => site._logins.Accepted.Count == 2);
    }

    /// <summary>Returns the host whose check hangs; the seed draws which check that is.</summary>
    private SimulatedHost HangNextCheck()
    {
        var before = _logins.Accepted.Count + _script.World.HazardRandom.Next(_script.World.Hosts.Count);
        _script.Within(100, () => _logins.Accepted.Count >= before);
        _logins.Takes = TimeSpan.FromSeconds(55);
        _script.Within(100, () => _logins.Accepted.Count > before);
        _logins.Takes = TimeSpan.FromSeconds(0.2);
        return _logins.Accepted[^1].From;
    }

    private List<Answer> Drill(bool isPeriodic) =>
    [
        .. from asker in _site.Hosts
           from lost in _site.Hosts
           where lost != asker
           select _script.Ask(asker, core => core.Create<DrillServiceImpl>()
               .CheckFenceStep(new() { Level = lost.Name, ReuseAnswer = isPeriodic }, Call)).Answer,
    ];

    private void Apply(string objects) =>
        Expect(new Commands(_site).Call(_script.Leader.Core!, new ApplyRequest { Objects = { Stage.Read(objects) } }));
}
