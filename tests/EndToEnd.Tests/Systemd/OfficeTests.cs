using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Tests.Systemd.Stacks;

namespace Microkernel.EndToEnd.Tests.Systemd;

/// <summary>The share and the containers of docs/operator-guide/services.md, on a shared directory.</summary>
public sealed class OfficeTests : LabTest
{
    /// <summary>The engines' settings only let them run inside the lab's hosts.</summary>
    private const string Prepare = """
        cd /root
        systemctl disable --now smbd nmbd
        useradd --uid 2001 accounts
        cat >/usr/local/bin/runc-lab <<'END'
        #!/bin/bash
        for word; do line+=("$word"); [ "$word" != create ] || line+=(--no-new-keyring); done
        exec runc "${line[@]}"
        END
        chmod +x /usr/local/bin/runc-lab
        mkdir -p /etc/docker /srv/shared/office image/bin
        cat >/etc/docker/daemon.json <<'END'
        { "iptables": false, "bridge": "none", "storage-driver": "vfs",
          "default-runtime": "lab", "runtimes": { "lab": { "path": "/usr/local/bin/runc-lab" } } }
        END
        systemctl stop docker.socket docker; systemctl reset-failed; systemctl start docker
        printf '[storage]\ndriver="vfs"\nrunroot="/run/containers/storage"\ngraphroot="/var/lib/containers/storage"\n' \
            >/etc/containers/storage.conf
        printf '[containers]\nkeyring=false\ndefault_ulimits=[]\npids_limit=0\n' >/etc/containers/containers.conf
        cp /usr/bin/busybox image
        printf '%s\n' '#!/busybox sh' 'trap exit TERM' '/busybox httpd -f -h /data -p $PORT & wait' >image/serve
        chmod +x image/serve
        import() { tar --sort=name --mtime=@0 -cC image . | $1 import -c 'CMD ["/serve"]' -c 'VOLUME /data' - $2; }
        import docker localhost/tickets:1
        import podman localhost/wiki:bare
        ln -s /busybox image/bin/true
        import podman localhost/wiki:1
        """;

    private const string Declare = """
        cd /root
        mkctl create resource office-files ocf:heartbeat:Filesystem device=/srv/shared/office directory=/srv/office \
            fstype=none options=bind --wait
        printf '%s\n' '[global]' 'netbios name = OFFICE' 'passdb backend = tdbsam:/srv/office/passdb.tdb' \
            '[office]' 'path = /srv/office/files' 'read only = no' >/etc/samba/smb.conf
        mkctl create file smb --from /etc/samba/smb.conf --on-change reload
        mkctl create resource share-ip ocf:heartbeat:IPaddr2 ip=10.1.4.154 cidr_netmask=24 --group share
        mkctl create colocation share office-files
        mkctl create order office-files share
        mkctl create resource share-smb systemd:smbd --needs-file smb --check 445 --group share --wait
        echo PORT=8080 | mkctl create container wiki 10.1.4.155/24 --image localhost/wiki:1 --env-file - \
            --volume office --data /data --check 8080
        cat >compose.yaml <<'END'
        services:
          init:
            image: localhost/tickets:1
            network_mode: none
            command: [/busybox, sh, -c, "echo started >>/data/index.html"]
            volumes: ["./www:/data"]
          web:
            image: localhost/tickets:1
            restart: always
            network_mode: host
            environment: { PORT: "${PORT}" }
            volumes: ["./www:/data"]
            depends_on: { init: { condition: service_completed_successfully } }
          worker:
            image: localhost/tickets:1
            restart: unless-stopped
            network_mode: none
            environment: { PORT: "9" }
            tmpfs: /data
        END
        echo PORT=8081 | mkctl create container tickets 10.1.4.156/24 --compose compose.yaml --env-file - \
            --volume office --check http://127.0.0.1:8081/
        """;

    private const string Smb = "smbclient //10.1.4.154/office -U accounts%secret -c";

    [Fact]
    public async Task ShareAndContainers_ThroughAPowerCutAndBadReleases_RunOnceAndKeepTheirData()
    {
        await using var cluster = await TestCluster.StartAsync(new UnitStack(Prepare)
        {
            Suite = "trixie",
            Packages =
            [
                "curl", "procps", "gawk", "kmod", "psmisc", "busybox-static", "podman", "docker.io", "docker-cli",
                "docker-compose", "samba", "smbclient",
            ],
        });
        await cluster.Hosts[0].ShellAsync(Declare, Cancellation);
        var status = await cluster.WaitForAsync(cluster.Hosts[0].Name, now => now.Transition is null, "rest");
        var first = cluster.Hosts.Single(host => status.Resources.Single(one => one.Name == "wiki-app").Nodes
            .Contains(host.Name));
        var second = cluster.Beside(first);
        await first.ShellAsync(
            $"""
            install -d -o accounts /srv/office/files; printf 'secret\nsecret\n' | smbpasswd -sa accounts
            echo page >/srv/office/wiki/index.html; echo letter >/root/letter; {Smb} 'put /root/letter letter'
            """,
            Cancellation);

        await DrillWithoutImagesAsync(second);
        await first.KillAsync(Cancellation);
        await second.ShellAsync(
            $"""
            until curl -fs 10.1.4.156:8081 | grep -c started | grep -qx 2 && curl -fs 10.1.4.155:8080 | grep page &&
                {Smb} 'get letter -' | grep -x letter; do sleep 1; done
            """,
            Cancellation);
        await first.TurnOnAsync(Cancellation);
        await cluster.WaitUntilWholeAsync();
        Assert.Equal("", await first.ShellAsync("docker ps --quiet; podman ps --quiet", Cancellation));
        Assert.DoesNotContain(
            "MK-RESOURCE", await second.ShellAsync("mkctl status || :", Cancellation), StringComparison.Ordinal);

        await second.ShellAsync(
            """
            docker rm --force microkernel-tickets-worker-1
            until docker ps | grep microkernel-tickets-worker-1; do sleep 1; done; mkctl enable tickets --wait
            """,
            Cancellation);
        await DeployBadReleasesAsync(second, cluster.Hosts);
        await StopWithoutDockerAsync(second, cluster.Hosts);
        Assert.Empty(second.BootEnds);
    }

    private static async Task DrillWithoutImagesAsync(SystemdHost standby)
    {
        var drill = await standby.ShellAsync(
            """
            podman tag localhost/wiki:1 kept; podman rmi localhost/wiki:1
            docker tag localhost/tickets:1 kept; docker rmi localhost/tickets:1
            mkctl drill -o json || :
            podman tag kept localhost/wiki:1; docker tag kept localhost/tickets:1; mkctl drill || :
            """,
            Cancellation);

        Assert.Contains("the image localhost/wiki:1 is missing", drill, StringComparison.Ordinal);
        Assert.Contains("the image localhost/tickets:1 is missing", drill, StringComparison.Ordinal);
    }

    private static async Task DeployBadReleasesAsync(SystemdHost desk, IEnumerable<SystemdHost> hosts)
    {
        var refusal = await desk.ShellAsync(
            """
            exec 2>&1
            sed 's,tmpfs: /data,volumes: ["/var/lib/queue:/data"],' /etc/microkernel-container-tickets/compose.yaml |
                mkctl create file tickets-compose --from - --replace --wait && exit 1
            mkctl logs tickets-app
            mkctl rollback tickets --wait
            mkctl set wiki-app image=localhost/wiki:bare --wait && exit 1
            mkctl disable wiki --wait
            """,
            Cancellation);

        Assert.True(refusal.Contains("the data in /data would stay on this host", StringComparison.Ordinal), refusal);
        foreach (var host in hosts)
        {
            Assert.Equal("", await host.ShellAsync("podman ps --quiet", Cancellation));
        }

        await desk.ShellAsync("mkctl rollback wiki; mkctl enable wiki --wait", Cancellation);
    }

    private static async Task StopWithoutDockerAsync(SystemdHost desk, IEnumerable<SystemdHost> hosts)
    {
        const string Servers = "pgrep -cf '^/busybox httpd .* -p (8081|9)$' || :";
        await Task.WhenAll(hosts.Select(host => host.ShellAsync(
            """
            mkdir -p /run/systemd/system/docker.service.d
            printf '[Service]\nRestart=no\n' >/run/systemd/system/docker.service.d/once.conf
            systemctl daemon-reload; systemctl mask --runtime docker.service
            systemctl kill --kill-whom=main --signal=KILL docker; systemctl stop docker.socket
            """,
            Cancellation)));

        await desk.ShellAsync("mkctl disable tickets --wait", Cancellation);

        Assert.All(
            await Task.WhenAll(hosts.Select(host => host.ShellAsync(Servers, Cancellation))),
            count => Assert.Equal("0", count.Trim()));
    }
}
