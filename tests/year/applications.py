"""The stack of a small firm: a web server, a container, a script, an application and PostgreSQL."""
import json
import re
import time
from contextlib import suppress
from datetime import UTC, datetime

import admin_events
import database_events
import event
import fault_events
import host_events
import installation
import portal
import review
from clients import Reader, Writer
from containers import Container
from hardware import Site
from stack import Stack

PACKAGES = """apache2 busybox-static docker.io docker-cli postgresql patroni python3-etcd needrestart logrotate
    libpam-systemd curl procps gawk psmisc""".split()
# Only a primary has a WAL writer.
COMMAND_LINES = re.compile(
    rb"(?P<site>/usr/sbin/apache2\0-k\0start)|(?P<shop>/busybox\0httpd)|(?P<ledger>/opt/ledger-\d+/busybox\0httpd)"
    rb"|(?P<portal>/usr/bin/python3\0/opt/portal)|(?P<pg>postgres: .*walwriter)")


class Applications(Stack):
    services = event.SERVICES
    events = event.declared_in(admin_events, database_events, fault_events, host_events, portal)
    events_in_a_year = 64
    # Since when the portal has its check and its job. A year may begin with a release that has neither.
    modern_since = None

    def create_site(self, folder):
        return Site(folder, Container, 2, [f"--package={package}" for package in PACKAGES])

    def create_clients(self, note):
        self.writer = Writer("pg", note)
        return [*(Reader(service, note) for service in installation.PORTS), self.writer]

    def install(self, site):
        installation.install(site.hosts)
        self.modernise(site.hosts[0])

    def modernise(self, host):
        if host.succeeds("mkctl availability"):
            portal.modernise(host)
            self.modern_since = time.time()

    def services_on(self, host):
        found = set()
        for process in host.processes():
            with suppress(OSError), open(f"/proc/{process}/cmdline", "rb", buffering=0) as file:
                match = COMMAND_LINES.match(file.read(80))
                if match:
                    found.add(match.lastgroup)
        return found

    def find_unrest(self, hosts):
        if not self.writer.has_replica():
            yield "pg has no synchronous replica"

    def review(self, pair, days):
        if not self.modern_since:
            return [], []
        # The last day's incident has yet to be called over.
        time.sleep(25)
        since, until = max(self.modern_since, days[0][1].since), time.time()
        runs = [int(run) for host in pair.hosts for run in host.run(f"cat {portal.RUNS} || :").split()]
        begin = datetime.fromtimestamp(since, UTC).isoformat(timespec="seconds")
        text = pair.hosts[0].run(f"mkctl availability portal --since {begin} -o json")
        (pair.folder / "availability.json").write_text(text)
        service, = json.loads(text)["services"]
        reported = sum(float(service.get(kind, "0s").removesuffix("s")) for kind in ("planned", "unplanned"))
        lengths = [length for _, seen in days for length in seen.lengths("portal")]
        messages = list(pair.pager.messages.values())
        remarks = [f"{len(messages)} messages; {len(runs)} runs of the job",
                   f"the portal's client saw {sum(lengths):.1f} s of downtime in {len(lengths)} incidents, "
                   f"and the cluster reports {reported:.1f} s"]
        return remarks, [*review.message_faults(days, messages),
                         *review.job_faults(runs, portal.JOB_SECONDS, since, until),
                         *review.downtime_faults("portal", lengths, reported)]
