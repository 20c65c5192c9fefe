"""Installs the pair as docs/operator-guide/getting-started.md says up to its arbiter, and its services."""
import re
from pathlib import Path

from hardware import SUBNETS
from services.lab import each
from waiting import until

FILES = Path(__file__).parent / "files"
ADDRESSES = {"site": "10.1.4.152", "shop": "10.1.4.153", "ledger": "10.1.4.154", "portal": "10.1.4.155",
             "pg": "10.1.4.164"}
PORTS = {"site": 80, "shop": 8080, "ledger": 8081, "portal": 8082}
PAGER = ("10.1.4.100", 8000)
PASSWORD = "lab-password"
LEDGER_AGENT = "/usr/lib/ocf/resource.d/office/ledger"
MEMBERS = {
    "site": "site-web systemd:apache2",
    "shop": "shop-app ocf:heartbeat:docker image=localhost/shop:1 "
            "run_opts='--network=host --volume=/var/www/html:/www'",
    "ledger": "ledger-app ocf:office:ledger home=/opt/ledger-1",
    "portal": "portal-app systemd:portal --needs-file portal-release --needs-file portal-certificate",
}


def configure_networks(host):
    host.run("systemctl is-system-running --wait || :")
    for network, subnet in SUBNETS.items():
        host.write(f"/etc/systemd/network/{network}.network", f"""[Match]
            Name={network}
            [Network]
            Address={subnet}.{host.number}/24
            LinkLocalAddressing=no\n""")
    host.run("""ip address flush scope global; ip link set hb1 down; : >/etc/lab-network
        systemctl enable systemd-networkd; systemctl restart systemd-networkd systemd-networkd-wait-online""")


def prepare(host):
    configure_networks(host)
    host.write(LEDGER_AGENT, (FILES / "ledger").read_text(), 755)
    host.write("/opt/portal", (FILES / "portal").read_text(), 755)
    host.write("/etc/systemd/system/portal.service",
               "[Service]\nExecStart=/opt/portal\nExecReload=kill -HUP $MAINPID\n")
    host.write("/root/prepare-host", (FILES / "prepare-host").read_text(), 755)
    host.run("/root/prepare-host")
    host.run("apt-get update; apt-get install --yes --no-install-recommends microkernel microkernel-etcd-gateway")


def form(first, second):
    second.run(re.search(r"mkctl join mk1\S+", first.run("mkctl init office"))[0])
    until("both nodes", lambda: first.run("mkctl status | grep '2 of 2 nodes online'"), pause=2)
    for host in first, second:
        first.run(f"mkctl create fence-device bmc{host.number} fence_ipmilan --node {host} "
                  f"ip={host.bmc} lanplus=1 cipher=3 username=admin --secret password", "secret7")
        first.run(f"mkctl set fencinglevel/{host}-1 powerOn=true")


def add_pager(host):
    host.run("mkctl apply -f -; mkctl notify test", f"""
        kind: Alert
        metadata: {{ name: pager }}
        spec: {{ webhook: {{ url: "http://{PAGER[0]}:{PAGER[1]}/" }} }}""")


def new_certificate(host, days_left):
    """Writes a key and a certificate for 90 days to /root/portal.pem, and returns the certificate."""
    return host.run(f"""cd /root
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=portal -keyout portal.pem \
            -not_before $(date -ud '{days_left - 90} days' +%y%m%d%H%M%SZ) -days {days_left} -out portal.crt 2>/dev/null
        tee -a portal.pem <portal.crt""")


def declare_services(host):
    new_certificate(host, 90)
    host.run("""mkctl create file portal-certificate --from /root/portal.pem --path /etc/portal/certificate.pem --secret
        echo 200 | mkctl create file portal-release --from - --path /etc/portal/release""")
    for group, member in MEMBERS.items():
        address = f"{group}-ip ocf:heartbeat:IPaddr2 ip={ADDRESSES[group]} cidr_netmask=24"
        for resource in address, member:
            host.run(f"mkctl create resource {resource} --group {group} --wait")
    host.run(f"mkctl create postgres pg {ADDRESSES['pg']}/24 --timeout 3m")


def create_table(hosts):
    has_address = f"ip -oneline address | grep -F {ADDRESSES['pg']}/"
    primary, = until("a primary", lambda: [host for host in hosts if host.succeeds(has_address)], pause=2)
    primary.run("runuser -u postgres -- psql -v ON_ERROR_STOP=1", f"""
        create role shop login password '{PASSWORD}' in role pg_monitor; create database shop owner shop;
        \\c shop
        set role shop; create table numbers (n bigint primary key)""")


def install(hosts):
    each(hosts, prepare)
    form(*hosts)
    add_pager(hosts[0])
    declare_services(hosts[0])
    create_table(hosts)
