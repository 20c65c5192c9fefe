using Microkernel.EndToEnd.Clusters;
using Microkernel.EndToEnd.Probing;
using Microkernel.EndToEnd.Systemd;
using Microkernel.EndToEnd.Topology;

namespace Microkernel.EndToEnd.Tests.Systemd.Stacks;

/// <summary>The group <c>shop</c>: an address, an application with its own user, and Debian's nginx with TLS.</summary>
public sealed class ShopStack : ServiceStack
{
    /// <summary>Makes a host sound. Each host gets its own key, and its own name in its settings.</summary>
    public const string Provision = """
        rm -rf /opt/shop /etc/shop /var/lib/shop /var/www/shop /etc/nginx/sites-enabled/* /etc/nginx/conf.d/* /etc/systemd/system/app.*
        id shop >/dev/null 2>&1 || useradd --system shop
        mkdir -p /opt/shop /etc/shop /var/www/shop /var/log/nginx
        install -d -o shop /var/lib/shop /run/shop
        grep -q backend /etc/hosts || echo 127.0.0.1 backend >>/etc/hosts
        echo welcome >/var/www/shop/index.html
        printf 'PORT=9000\nNAME=%s\n' $(hostname) >/etc/shop/env
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -keyout /etc/shop/tls.key -out /etc/shop/tls.crt 2>/dev/null
        ln -sf /dev/zero /dev/dongle
        echo 'from time import time_ns as number' >/opt/shop/orders.py
        cat >/opt/shop/app <<'END'
        #!/usr/bin/python3 -S
        import os, socket, orders
        log = open("/var/lib/shop/app.log", "a")
        os.write(log.fileno(), b"started\n")
        open("/run/shop/app.pid", "w").write(str(os.getpid()))
        open("/dev/dongle", "rb").read(1)
        server = socket.create_server(("127.0.0.1", int(os.environ["PORT"])))
        socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
        while True:
            with server.accept()[0] as client:
                if client.recv(4096):
                    client.send(f"HTTP/1.0 200 OK\r\n\r\n{os.environ['NAME']} {orders.number()}\n".encode())
        END
        chmod +x /opt/shop/app
        mkdir /etc/systemd/system/app.service.d
        cat >/etc/systemd/system/app.service <<'END'
        [Unit]
        ConditionPathExists=!/etc/shop/closed
        [Service]
        Type=notify
        User=shop
        EnvironmentFile=/etc/shop/env
        ExecStart=/opt/shop/app
        END
        cat >/etc/nginx/sites-enabled/shop <<'END'
        server {
            listen 80;
            listen 443 ssl;
            ssl_certificate /etc/shop/tls.crt;
            ssl_certificate_key /etc/shop/tls.key;
            root /var/www/shop;
            location /order { proxy_pass http://backend:9000; }
        }
        END
        systemctl daemon-reload
        """;

    private const string Ip = "10.1.4.150";

    public override string Service => "shop";

    public override IReadOnlyList<Part> Parts =>
        [Address("address", Ip), new("app", "systemctl is-active app"), new("web", "systemctl is-active nginx")];

    public override string Manifests => $$"""
        { kind: Resource, metadata: { name: address }, spec: { agent: "ocf:heartbeat:IPaddr2", parameters: { ip: {{Ip}}, cidr_netmask: "24" } } }
        ---
        { kind: Resource, metadata: { name: app }, spec: { agent: "systemd:app" } }
        ---
        { kind: Resource, metadata: { name: web }, spec: { agent: "systemd:nginx" } }
        ---
        { kind: Group, metadata: { name: shop }, spec: { members: [address, app, web] } }
        """;

    public override string RestartByHand => "systemctl restart app nginx";

    public override HostSpec Equip(HostSpec host) =>
        host with { Packages = ["nginx", "nftables", "iptables", "openssl", "curl"] };

    public override Task PrepareAsync(SystemdHost host) =>
        host.ShellAsync($"systemctl disable --now nginx\n{Provision}", Cancellation);

    public override async Task<LineFeed<ProbeAnswer>> StartClientAsync() =>
        await HttpProbe.StartAsync(
            Cluster.Admin.Host, new Uri($"http://{Ip}/order"), TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2));
}
