"""What is seen beside the clients: the hosts' processes, their power, the colour of the status, and the pager."""
import json
import time
from contextlib import contextmanager, suppress
from datetime import datetime
from http.server import BaseHTTPRequestHandler, HTTPServer

import status
from installation import PAGER
from services.lab import Failure
from verdict import Message, Sighting


class Processes:
    def __init__(self, hosts, services_on, note):
        self.hosts = hosts
        self.services_on = services_on
        self.note = note
        self.running = {}
        self.twice = []

    def look(self):
        first, second = self.hosts
        running = {host: self.services_on(host) for host in self.hosts}
        if running != self.running:
            self.note("; ".join(f"{host} runs {' '.join(sorted(running[host])) or 'nothing'}" for host in running))
        self.running = running
        for service in running[first] & running[second]:
            # It may have moved between the two looks.
            if service in self.services_on(first):
                self.twice.append(Sighting(time.time(), service))


class Power:
    def __init__(self, hosts, note):
        self.known = dict.fromkeys(hosts, 0)
        self.note = note
        self.cuts = []

    def look(self):
        for host, known in self.known.items():
            for end in host.boot_ends[known:]:
                self.known[host] += 1
                self.note(f"{host} is down: {end}")
                if end == "power cut":
                    self.cuts.append(Sighting(time.time(), host.name))


class Colour:
    """Reads the status while a client waits. Old warnings do not count, or one forgotten failure would hide all."""

    def __init__(self, clients):
        self.clients = clients
        self.old_warnings = set()
        self.green = []
        self.deleted = None

    @contextmanager
    def deleting(self, resource):
        """A status may be green while it shows that what the client waits for is disabled or deleted."""
        self.deleted = resource
        try:
            yield
        finally:
            self.deleted = None

    def look(self, host):
        if any(client.is_waiting and time.time() - client.served > 3 for client in self.clients):
            with suppress(Failure):
                shown = status.read(host)
                if self.deleted and not status.is_to_run(shown, self.deleted):
                    return
                if not status.is_critical(shown) and status.warnings(shown) <= self.old_warnings:
                    self.green.append(Sighting(datetime.fromisoformat(shown["time"]).timestamp(), host.name))


class Pager(HTTPServer):
    """Receives the notifications. Only a critical one that is open pages somebody."""

    class Request(BaseHTTPRequestHandler):
        timeout = 5

        def do_POST(self):
            self.server.receive(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response_only(204)
            self.end_headers()

    def __init__(self, note):
        super().__init__(PAGER, self.Request)
        self.note = note
        self.pages = []
        self.messages = {}

    def server_bind(self):
        """Does without a name server, which the lab does not have."""
        self.socket.bind(self.server_address)

    def receive(self, message):
        self.note(f"the pager shows ({message['state']}): {message['summary']}")
        is_page = status.means(message["state"], "open") and status.means(message["severity"], "critical")
        began = datetime.fromisoformat(message["began"]).timestamp()
        self.messages[message["id"]] = Message(began, is_page, message["summary"])
        if is_page:
            # A message can be delivered long after it was written.
            self.pages.append(Sighting(datetime.fromisoformat(message["time"]).timestamp(), message["summary"]))
