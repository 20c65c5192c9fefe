using Microkernel.Api.Audit;
using Microkernel.Api.Security;
using Microkernel.Security.Identities;
using Simulation.Cluster.Faults;
using Simulation.Cluster.Hosts;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Scenarios;

/// <summary>Neither the calendar nor a wrong clock keeps members apart.</summary>
internal static class Certificates
{
    private const string Outdated = "MK-CERTIFICATE";

    [Scenario(3, Hazards.Certificates)]
    public static void List_OfANewCluster_HasTheCertificatesOfItsFounders(Script script)
    {
        script.Rest();

        var listed = script.Leader.Core!.Get<CertificateIssuer>().List().Certificates.Select(one => one.Serial);

        Expect(listed.ToHashSet().SetEquals(
            script.World.Hosts.Select(host => host.Core!.Tls!.Certificate!.SerialNumber)));
    }

    [Scenario(3, Hazards.Certificates)]
    public static void ThreeHosts_OffFor100Days_FormAgainAndRenew(Script script) => OffFor100Days(script);

    [Scenario(2, Hazards.Certificates)]
    public static void TwoHosts_OffFor100Days_FormAgainAndRenew(Script script) => OffFor100Days(script);

    [Scenario(3, Hazards.Certificates)]
    public static void Host_BootsWithItsClockYearsBehindAfterTheOthersRenewed_JoinsAndSaysSo(Script script) =>
        Expect(Reports(RejoinAfterRenewals(script, TimeSpan.FromDays(-3000)), Outdated));

    [Scenario(3, Hazards.Certificates)]
    public static void Host_BootsWithItsClockBeyondTheOthersRenewals_Joins(Script script) =>
        RejoinAfterRenewals(script, TimeSpan.FromDays(1000));

    [Scenario(3, Hazards.Certificates)]
    public static void Authority_ChangedWhileCoresRestartAndCertificatesExpire_StopsNothing(Script script)
    {
        script.Rest();
        var old = script.Leader.Core!.Tls!.Authorities.Single().Subject;

        foreach (var host in script.World.Hosts.Concat(script.World.Hosts))
        {
            if (IsTrusted(script.Leader, old))
            {
                script.World.Operator.RotateAuthority();
                // Else the request may end with the core that is killed next, in each round.
                script.Wait(1);
            }

            script.LetDaysPass(50);
            host.KillCore();
            script.Throughout(15, () => script.AllRuns);
        }

        Expect(!script.World.Hosts.Any(host => IsTrusted(host, old) || Reports(host, Outdated)));
    }

    [Scenario(2, Hazards.Certificates)]
    public static void Host_AbsentWhenAChangeOfTheAuthorityEnds_JoinsAgain(Script script)
    {
        script.Settle();
        var old = script.Leader.Core!.Tls!.Authorities.Single().Subject;
        script.World.Operator.RotateAuthority();
        script.Wait(15);
        var absent = script.World.Hosts.First(host => host != script.Leader);
        script.SetLeave(absent, leave: true);
        script.Wait(60);
        script.Isolate(absent);

        script.Ask(script.Leader, core => core.Create<CertificateIssuer>().RotateAsync(
            finish: true, new Caller(Role.Admin, "root", "", ""), core.Process.Ended));
        script.Within(15, () => !IsTrusted(script.Leader, old));
        // A connection that stands is not judged again.
        script.Leader.KillCore();
        script.Wait(30);
        script.Heal();
        script.SetLeave(absent, leave: false);

        script.Settle();
    }

    private static bool IsTrusted(SimulatedHost host, string authority) =>
        host.Core!.Tls!.Authorities.Any(one => one.Subject == authority);

    private static void OffFor100Days(Script script)
    {
        script.Settle();
        var hosts = script.World.Hosts.ToList();
        hosts.ForEach(Break);
        script.LetDaysPass(100);

        hosts.ForEach(script.Repair);

        script.Settle();
        script.Within(15, () => !hosts.Exists(host => Reports(host, Outdated)));
    }

    private static SimulatedHost RejoinAfterRenewals(Script script, TimeSpan clockError)
    {
        script.Settle();
        var host = script.World.Hosts[script.World.Random.Next(3)];
        Break(host);
        script.LetDaysPass(70);
        script.Wait(30);

        host.ClockOffset += clockError;
        script.Repair(host);

        script.Settle();
        return host;
    }
}
