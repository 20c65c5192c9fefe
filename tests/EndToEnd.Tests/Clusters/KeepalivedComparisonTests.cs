using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.MachineTests;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Clusters;

/// <summary>Debian's keepalived, and then the import of its files, go through the same faults on two hosts.</summary>
public sealed class KeepalivedComparisonTests : LabTest
{
    private const string First = "vapp1", Second = "vapp2";
    private const string HasAddress = "ip address | grep -q 10.1.4.150";

    // The check takes each exit code from the first line of a file, and repeats the last one.
    private const string Scripts = """
        cat >/run/check <<'END'
        printf '[%s]' "$@" >/run/new; mv /run/new /run/arguments
        exec 9>/run/codes.lock; flock 9
        read code </run/codes; sed -i '1{$!d}' /run/codes; exit $code
        END
        echo 'echo $1 $2 $3 >>/run/states' >/run/notify
        echo 0 >/run/codes; : >/run/states; : >/run/arguments
        """;

    [Theory]
    [InlineData(0, "", First)]
    [InlineData(-30, "", First)]
    [InlineData(-30, "nopreempt", Second)]
    public async Task Check_FlapsFailsAndRecovers_BothMoveAndNotifyAlike(int weight, string onFirst, string last)
    {
        await using var lab = await StartLabAsync(LabTopology.TwoNodes);
        await TestCluster.StartAsync(lab, new ClusterStack());
        foreach (var host in (string[])[First, Second])
        {
            await lab[host].RunAsync($"{Scripts}\n{Conf(First, 100, weight, onFirst)}\n{Conf(Second, 90, weight, "")}");
            await lab[host].RunAsync($"keepalived --vrrp -f /run/site/{host}/keepalived.conf");
            await IsOnAsync(lab, First);
        }

        var theirs = await PlayAsync(lab, last);
        foreach (var host in (string[])[First, Second])
        {
            await lab[host].RunAsync("kill $(cat /run/keepalived.pid)");
            await UntilAsync(lab, host, "grep -q STOP /run/states && test ! -e /run/keepalived.pid");
            await lab[host].RunAsync(Scripts);
        }

        await lab[Second].RunAsync($"{ClusterPrograms.OnHost(ClusterPrograms.Client)} import /run/site --apply");

        Assert.Equal(theirs, await PlayAsync(lab, last));
    }

    private static string Conf(string host, int priority, int weight, string more) => $$"""
        mkdir -p /run/site/{{host}}; cat >/run/site/{{host}}/keepalived.conf <<'END'
        global_defs {
            script_user root
        }
        vrrp_script proxy {
            script "/bin/sh /run/check \"a b\" 'c d' e\\ f g&h *"
            interval 1
            timeout 30
            rise 3
            fall 2
            weight {{weight}}
        }
        vrrp_instance front {
            interface service
            virtual_router_id 7
            priority {{priority}}
            {{more}}
            virtual_ipaddress {
                10.1.4.150/24
            }
            track_script {
                proxy
            }
            notify "/bin/sh /run/notify"
        }
        END
        """;

    /// <summary>Returns what the scripts of both hosts have been told after each step.</summary>
    private static async Task<List<string>> PlayAsync(Lab lab, string last)
    {
        (string Codes, string Holder)[] steps =
        [
            ("0", First), ("1 0 1 0 1 0 0", First), ("1", Second), ("0 0 1 0 0 1 1", Second),
            ("0 0 0 0 0 0 0 0 0 0", last),
        ];
        var trace = new List<string>();
        foreach (var (codes, holder) in steps)
        {
            await lab[First].RunAsync($"flock /run/codes.lock sh -c 'printf \"%s\\n\" {codes} >/run/codes'");
            await UntilAsync(lab, First, "test $(wc -l </run/codes) = 1");
            await IsOnAsync(lab, holder);
            await UntilAsync(
                lab, holder == First ? Second : First,
                $"test -s /run/arguments && tail -1 /run/states | grep -qv MASTER && ! {HasAddress}");
            foreach (var host in (string[])[First, Second])
            {
                trace.Add($"{host} after {codes}: {await lab[host].RunAsync("cat /run/states /run/arguments")}");
                TestContext.Current.TestOutputHelper?.WriteLine(trace[^1]);
            }
        }

        return trace;
    }

    private static Task IsOnAsync(Lab lab, string host) =>
        UntilAsync(lab, host, $"{HasAddress} && tail -1 /run/states | grep -q MASTER");

    private static Task UntilAsync(Lab lab, string host, string condition) => Eventually.TrueAsync(
        async () => (await lab[host].RunAsync($"if {condition}; then echo yes; fi")).Length > 0,
        $"on {host}: {condition}", 120);
}
