"""The stack of a small firm: a web server, a container, a script and PostgreSQL, on hosts that are containers."""
import re
from contextlib import suppress

import admin_events
import database_events
import event
import fault_events
import host_events
import installation
from clients import Reader, Writer
from containers import Container
from hardware import Site
from stack import Stack

PACKAGES = """apache2 busybox-static docker.io docker-cli postgresql patroni python3-etcd needrestart logrotate
    libpam-systemd curl procps gawk psmisc""".split()
# Only a primary has a WAL writer.
COMMAND_LINES = re.compile(
    rb"(?P<site>/usr/sbin/apache2\0-k\0start)|(?P<shop>/busybox\0httpd)|(?P<ledger>/opt/ledger-\d+/busybox\0httpd)"
    rb"|(?P<pg>postgres: .*walwriter)")


class Applications(Stack):
    services = event.SERVICES
    events = event.declared_in(admin_events, database_events, fault_events, host_events)
    events_in_a_year = 60

    def create_site(self, folder):
        return Site(folder, Container, 2, [f"--package={package}" for package in PACKAGES])

    def create_clients(self, note):
        self.writer = Writer("pg", note)
        return [*(Reader(service, note) for service in installation.PORTS), self.writer]

    def install(self, site):
        installation.install(site.hosts)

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
