using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;
using Microkernel.V1;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>
/// The drill against a standby that drifts. Whether a change does harm is settled by starting the units there by hand
/// and asking them from the other host.
/// </summary>
public sealed class StandbyTests : LabTest
{
    private const string Site = "/etc/nginx/sites-enabled/shop", DropIn = "/etc/systemd/system/app.service.d/own.conf";

    private const string Harmless = $$"""
        sed -i '1i # checked in March' {{Site}} /etc/nginx/nginx.conf /etc/shop/env /etc/systemd/system/app.service
        sed -i 's/worker_processes auto/worker_processes 3/' /etc/nginx/nginx.conf
        sed -i 's/^  */\t/; s/listen 80;/listen   80; # plain/' {{Site}}
        cp /etc/nginx/nginx.conf /etc/nginx/nginx.conf.bak
        echo '# empty' >/etc/nginx/conf.d/notes.conf
        echo '# a remark' >>/opt/shop/app
        chmod 600 /etc/nginx/nginx.conf /etc/shop/env
        rm -f /var/log/nginx/*
        hostname >/var/www/shop/index.html
        printf '[Unit]\nDescription=Spare\n[Service]\nLimitNOFILE=4096\n' >{{DropIn}}
        usermod --uid 4711 --shell /usr/sbin/nologin shop; chown -R shop /var/lib/shop /run/shop
        iptables -A INPUT -p tcp --dport 23 -j DROP
        iptables -A INPUT -s 192.0.2.7 -j DROP
        """;

    private static readonly Fault[] Faults =
    [
        new("rm /etc/shop/tls.key", "/etc/shop/tls.key"),
        new("openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out /etc/shop/tls.key", "does not match"),
        new("echo 'lisen 81;' >/etc/nginx/conf.d/typo.conf", "unknown directive"),
        new($"rm {Site}", $"{Site}, which /etc/nginx/nginx.conf names, is missing"),
        new($"sed -i s/443/8443/ {Site}", "differs"),
        new("rm -r /var/log/nginx", "/var/log/nginx"),
        new("rm /var/www/shop/index.html", "/var/www/shop/index.html is missing"),
        new("chmod 700 /var/www/shop", "cannot be entered by the user www-data"),
        new("sed -i /backend/d /etc/hosts", "the host name backend"),
        new("cp /usr/sbin/nginx /root; truncate -s 50000 /usr/sbin/nginx", "is truncated", "cp /root/nginx /usr/sbin"),
        new("mv /usr/lib/*/libcrypt.so.1.1.0 /root", "libcrypt.so.1", "mv /root/libcrypt* /usr/lib/$(uname -m)-*/"),
        new(
            "systemd-run --socket-property=ListenStream=443 --unit squatter sleep 600", "is in use by systemd",
            "systemctl stop squatter.socket; systemctl stop 'squatter.*'"),
        new(
            "nft 'add table inet own; add chain inet own in { type filter hook input priority 0; }; add rule inet own in tcp dport { 80, 443 } reject'",
            "is blocked by the firewall", "nft flush ruleset"),
        new("iptables -A OUTPUT -p tcp --dport 9000 -j DROP", "127.0.0.1:9000 is blocked", "iptables -F"),
        new(": >/opt/shop/app", "is empty"),
        new(@"sed -i 's/$/\r/' /opt/shop/app", "Windows line ends"),
        new("rm /opt/shop/orders.py", "imports the module orders"),
        new("rm /etc/shop/env", "/etc/shop/env"),
        new("rm /dev/dongle", "/dev/dongle"),
        new("rm -r /run/shop", "/run/shop"),
        new("chown root /var/lib/shop", "cannot be written by the user shop"),
        new("mount -t tmpfs -o nr_inodes=1 tmpfs /var/lib/shop", "without free inodes", "umount /var/lib/shop"),
        new("mount --bind -o noexec /opt/shop /opt/shop", "noexec", "umount /opt/shop"),
        new("touch /etc/shop/closed", "does not meet ConditionPathExists"),
        new($@"printf '[Service]\nLimitNOFILE=4\n' >{DropIn}", "LimitNOFILE=4"),
        new($@"printf '[Unit]\nRequires=gone.service\n' >{DropIn}", "the unit gone.service"),
        new("userdel shop", "the user shop", "rm -r /run/shop"),
    ];

    [Fact]
    public async Task Apache_ProvenOnAStandbyThatThenLosesItsHttpClient_WouldFail()
    {
        const string Prepare = "systemctl disable --now apache2; echo 'Listen 8080' >/etc/apache2/ports.conf";
        var stack = new UnitStack(Prepare) { Packages = ["apache2", "curl"] };
        await using var cluster = await TestCluster.StartAsync(stack);
        await cluster.Admin.ShellAsync("""
            mkctl create resource web ocf:heartbeat:apache statusurl=http://127.0.0.1:8080/server-status
            mkctl enable web --wait
            """);
        await VerdictAsync();
        await cluster.Admin.ShellAsync("mkctl move web --wait");
        var before = await VerdictAsync();
        Assert.Equal(DrillAssurance.Proven, before.Assurance);

        var standby = cluster.Hosts.Single(host => host.Name == before.Node);
        await standby.ShellAsync("rm -f /usr/bin/curl /usr/bin/wget", Cancellation);

        Assert.Equal(DrillAssurance.WouldFail, (await VerdictAsync()).Assurance);
        Assert.Contains("needs curl or wget", await cluster.Admin.ShellAsync("! mkctl move web 2>&1"));
        var start = await standby.ShellAsync(
            "! OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=web /usr/lib/ocf/resource.d/heartbeat/apache start 2>&1",
            Cancellation);
        Assert.Contains("could not find a http client", start);

        async Task<DrillTakeover> VerdictAsync()
        {
            var report = await cluster.Workstation.DrillAsync(cluster.Hosts[0]);
            Show(string.Join('\n', report.Findings.Select(one => one.Message)));
            return report.Takeovers.Single(one => one.Resource == "web");
        }
    }

    [Fact]
    public async Task Drill_OfADriftingStandby_NamesWhatBreaksItAndProvesItInItsWindow()
    {
        await using var cluster = await TestCluster.StartAsync(new ShopStack());
        var active = await cluster.Stack.ServingAsync();
        var standby = cluster.Beside(active);
        var sound = await cluster.Workstation.DrillAsync(active);
        Assert.Empty(sound.Findings);
        Assert.Equal(DrillAssurance.NoObstacleFound, sound.Assurance);
        Assert.All(sound.Takeovers, one => Assert.Contains("a real start", one.NotChecked));
        Assert.True(await WorksAsync(standby, active));

        var wrong = new List<string>();
        foreach (var fault in Faults)
        {
            await standby.ShellAsync(fault.Plant, Cancellation);
            var report = await cluster.Workstation.DrillAsync(active);
            var found = string.Concat(report.Findings.Select(one => $"\n  {one.Weight}: {one.Message}"));
            var works = await WorksAsync(standby, active);
            Show($"{fault.Plant} (works: {works}){found}");
            if (works || !found.Contains(fault.Named, StringComparison.Ordinal))
            {
                wrong.Add(fault.Plant);
            }

            await standby.ShellAsync($"{fault.Undo}\n{ShopStack.Provision}", Cancellation);
        }

        await standby.ShellAsync(Harmless, Cancellation);
        wrong.AddRange((await cluster.Workstation.DrillAsync(active)).Findings.Select(one => one.Message));
        Assert.True(wrong.Count == 0, string.Join('\n', wrong));
        Assert.True(await WorksAsync(standby, active));

        await SwitchOverAsync(cluster, active);
    }

    private static async Task SwitchOverAsync(TestCluster<ServiceStack> cluster, SystemdHost active)
    {
        Show(await cluster.Admin.ShellAsync("mkctl drill"));
        var window = $"daily {DateTime.UtcNow:HH:mm}-{DateTime.UtcNow.AddHours(1):HH:mm}";
        await cluster.Admin.ApplyAsync(cluster.Stack.Manifests.Replace(
            "name: shop", $"name: shop, annotations: {{ drill/switchover: '{window}' }}", StringComparison.Ordinal));

        var standby = await cluster.Stack.ServingAsync(other: active);
        await cluster.Stack.ServingAsync(other: standby);

        await cluster.WaitForAsync(
            active.Name, status => status.Drill.Assurance == DrillAssurance.Proven && status.Pending.Count == 0,
            "a proof");
        Show(await cluster.Admin.ShellAsync("mkctl drill"));
        Assert.Empty(await cluster.Admin.ShellAsync("mkctl get locations -o name"));
        await cluster.AssertRunsOnlyOnAsync(active);
        await cluster.AssertUnhurtAsync(active);
    }

    private static async Task<bool> WorksAsync(SystemdHost standby, SystemdHost client)
    {
        var address = (await standby.AddressesAsync("service", Cancellation))[0].Split('/')[0];
        // The cluster lets nobody start its units by hand, so copies without its guards are started.
        await standby.ShellAsync("""
            systemctl daemon-reload
            for unit in app nginx; do
                systemctl cat $unit | grep -v microkernel >/run/systemd/system/trial-$unit.service
            done
            systemctl daemon-reload; systemctl start trial-app trial-nginx || :
            """, Cancellation);
        var answer = await client.ExecuteAsync(
            ["curl", "-fsk", "--fail-early", "-m", "5", $"https://{address}/", $"https://{address}/order"], null,
            Cancellation);
        await standby.ShellAsync("systemctl stop trial-app trial-nginx; systemctl reset-failed", Cancellation);
        return answer.ExitCode == 0;
    }

    private static void Show(string text) => TestContext.Current.TestOutputHelper?.WriteLine(text);

    /// <param name="Plant">Commands for the standby.</param>
    /// <param name="Named">What the drill must say.</param>
    /// <param name="Undo">What provisioning the host again would not repair.</param>
    private sealed record Fault(string Plant, string Named, string Undo = ":");
}
