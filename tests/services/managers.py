"""The same administrator's tasks for Microkernel and for Debian's Pacemaker."""
import json

from lab import each, until


def bmc_of(host):
    return {"ip": f"10.1.4.20{host.number}", "username": "admin", "lanplus": 1, "cipher": 3}


class Manager:
    def __init__(self, hosts):
        self.hosts = hosts

    def run(self, script, text=""):
        """Types commands on the host that has been up longest."""
        on = [host for host in self.hosts if host.is_on]
        return min(on, key=lambda host: len(host.boot_ends)).run(script, text)


class Microkernel(Manager):
    def found(self, *packages):
        drivers = " ".join(f"microkernel-driver-{name}" for name in ["heartbeat", "fencing", "ocf"])
        each(self.hosts, lambda host: host.run(
            "apt-get update; apt-get install --yes --no-install-recommends "
            f"microkernel-core mkctl {drivers} {' '.join(packages)}"))
        joins = [line for line in self.hosts[0].run("mkctl init office").splitlines() if line.strip().startswith("mkctl join ")]
        for host, join in zip(self.hosts[1:], joins):
            host.run(join)
        until("all nodes online", self.is_idle)
        for host in self.hosts:
            self.run(f"mkctl create fence-device bmc-{host} fence_ipmilan --node {host} --secret password "
                     + " ".join(f"{name}={value}" for name, value in bmc_of(host).items()), "secret7")

    def status(self):
        return json.loads(self.run("mkctl status -o json || :") or "{}")

    def is_idle(self):
        return self.shows_idle(self.status())

    def shows_idle(self, status):
        states = {node["name"]: node["state"] for node in status.get("nodes", [])}
        return not status.get("transition") and all(
            states.get(host.name, "").upper().endswith("ONLINE" if host.is_on else "OFFLINE") for host in self.hosts)

    def declare_recorders(self):
        self.run("mkctl apply -f -", """
kind: Resource
metadata: { name: db }
spec:
  agent: ocf:lab:recorder
  stickiness: 5
  operations:
    - { operation: monitor, interval: 3s, role: promoted }
    - { operation: monitor, interval: 4s, role: unpromoted }
    - { operation: stop, onFail: Fence }
  clone: { notify: true, promotable: {} }
""")

    def declare_guest(self):
        self.run("mkctl apply -f -", """
kind: Resource
metadata: { name: vm }
spec: { agent: "ocf:lab:recorder", allowMigrate: true, operations: [{ operation: monitor, interval: 4s }] }
---
kind: Location
metadata: { name: home }
spec: { resource: vm, node: n1, score: 1 }
""")

    def ban_role(self, host):
        self.run("mkctl apply -f -", "kind: Location\nmetadata: { name: ban }\n"
                 f"spec: {{ resource: db, node: {host}, role: promoted, score: -INFINITY }}")

    def lift_ban(self):
        self.run("mkctl delete location ban")

    def standby(self, host, on):
        self.run(f"mkctl {'standby' if on else 'unstandby'} {host}")

    def maintenance(self, on):
        self.run(f"mkctl set cluster maintenance={str(on).lower()}")

    def set(self, resource, name, value):
        self.run(f"mkctl set {resource} {name}={value}")

    def move(self, resource, host):
        self.run(f"mkctl move {resource} {host}")

    def clean_up(self, resource):
        self.run(f"mkctl cleanup {resource}")

    def disable(self, resource):
        self.run(f"mkctl disable {resource}")


def pairs(kind, owner, values):
    return f'<{kind} id="{owner}-{kind}">' + "".join(
        f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items()) + f"</{kind}>"


class Pacemaker(Manager):
    def found(self):
        nodes = "".join(f"node {{\nnodeid: {host.number}\nname: {host}\nring0_addr: 10.20.1.{host.number}\n}}\n"
                        for host in self.hosts)
        # A user namespace allows no large socket buffers.
        settings = ("totem {\nversion: 2\ncluster_name: office\ntoken: 8000\n}\nlogging {\nto_syslog: yes\n}\n"
                    "system {\nallow_knet_handle_fallback: yes\n}\nquorum {\nprovider: corosync_votequorum\n}\n"
                    f"nodelist {{\n{nodes}}}\n")
        each(self.hosts, lambda host: host.run("""
            cat >/etc/corosync/corosync.conf
            rm -f /var/lib/pacemaker/cib/*
            systemctl reset-failed; systemctl enable --now corosync pacemaker""", settings))
        until("all nodes online", self.is_idle, pause=3)
        self.run("crm_attribute --name stonith-action --update off")
        for host in self.hosts:
            parameters = {**bmc_of(host), "password": "secret7", "pcmk_host_list": host}
            self.create("resources", f'<primitive id="bmc-{host}" class="stonith" type="fence_ipmilan">'
                        f'{pairs("instance_attributes", f"bmc-{host}", parameters)}</primitive>')

    def create(self, scope, xml):
        self.run(f"cibadmin --create --scope {scope} --xml-pipe", xml)

    def is_idle(self):
        page = self.run("crm_mon --output-as=xml")
        return 'unclean="true"' not in page and page.count(' online="true"') == sum(host.is_on for host in self.hosts) \
            and "S_IDLE" in self.run('crmadmin --status "$(crmadmin --dc_lookup --quiet 2>&1)" 2>&1')

    def declare_recorders(self):
        meta = {"promotable": "true", "notify": "true", "resource-stickiness": 5}
        self.create("resources", f"""
            <clone id="db-clone">{pairs("meta_attributes", "db", meta)}
              <primitive id="db" class="ocf" provider="lab" type="recorder"><operations>
                <op id="db-3" name="monitor" interval="3s" role="Promoted"/>
                <op id="db-4" name="monitor" interval="4s" role="Unpromoted"/>
              </operations></primitive>
            </clone>""")

    def declare_guest(self):
        self.run("cibadmin --modify --allow-create --scope configuration --xml-pipe", f"""
            <configuration><resources><primitive id="vm" class="ocf" provider="lab" type="recorder">
              {pairs("meta_attributes", "vm", {"allow-migrate": "true"})}
              <operations><op id="vm-4" name="monitor" interval="4s"/></operations>
            </primitive></resources>
            <constraints><rsc_location id="home" rsc="vm" node="n1" score="1"/></constraints></configuration>""")

    def ban_role(self, host):
        self.run(f"crm_resource --resource db-clone --ban --promoted --node {host}")

    def lift_ban(self):
        self.run("crm_resource --resource db-clone --clear")

    def standby(self, host, on):
        self.run(f"crm_attribute --node {host} --name standby --update {'on' if on else 'off'}")

    def maintenance(self, on):
        self.run(f"crm_attribute --name maintenance-mode --update {str(on).lower()}")

    def set(self, resource, name, value):
        self.run(f"crm_resource --resource {resource} --set-parameter {name} --parameter-value {value}")

    def move(self, resource, host):
        self.run(f"crm_resource --resource {resource} --move --node {host}")

    def clean_up(self, resource):
        self.run(f"crm_resource --resource {resource} --cleanup")

    def disable(self, resource):
        self.run(f"crm_resource --resource {resource} --meta --set-parameter target-role --parameter-value Stopped")
