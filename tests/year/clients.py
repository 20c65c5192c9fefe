"""A client for each service, which records when it was not served."""
import socket
import time
from contextlib import closing

import psycopg2

from installation import ADDRESSES, PASSWORD, PORTS
from services.lab import Failure
from verdict import Outage

PAUSE_SECONDS = 0.25
CONNECT_SECONDS = 2
# A slower answer counts as an interruption.
ANSWER_SECONDS = 5


class Client:
    def __init__(self, service, note):
        self.service = service
        self.note = note
        self.ended = []
        self.served = time.time()
        self.has_failed = False
        self.acknowledged = set()

    def stored(self):
        """Returns the numbers that the service has of those that this client wrote."""
        return set()

    def newly_lost(self):
        lost = self.acknowledged.copy() - self.stored()
        self.acknowledged -= lost
        return [f"{self.service} {number}" for number in sorted(lost)]

    def ask(self):
        try:
            self.request()
        except (OSError, psycopg2.Error) as error:
            if not self.has_failed:
                self.note(f"the client of {self.service} fails: {' '.join(str(error).split())}")
            self.has_failed = True
            return
        now = time.time()
        if self.is_waiting:
            self.ended.append(Outage(self.service, self.served, now))
            self.note(f"the client of {self.service} is served again after {now - self.served:.1f} s")
        self.served = now
        self.has_failed = False

    @property
    def is_waiting(self):
        return self.has_failed or time.time() - self.served > ANSWER_SECONDS

    def is_steady(self, seconds):
        now = time.time()
        return now - self.served < 1 and all(outage.end < now - seconds for outage in self.outages())

    def outages(self):
        return self.ended + ([Outage(self.service, self.served, time.time())] if self.is_waiting else [])


class Reader(Client):
    def request(self):
        with socket.create_connection((ADDRESSES[self.service], PORTS[self.service]), CONNECT_SECONDS) as server:
            server.settimeout(ANSWER_SECONDS)
            server.sendall(b"GET / HTTP/1.0\r\n\r\n")
            answer = server.makefile("rb").read()
        if answer.split()[1:2] != [b"200"]:
            raise OSError(f"the answer is {answer[:40]}")


class Writer(Client):
    """Inserts rising numbers, and remembers those that PostgreSQL has acknowledged."""

    def __init__(self, service, note):
        super().__init__(service, note)
        self.connection = None
        self.number = 0

    def connect(self, seconds=CONNECT_SECONDS):
        connection = psycopg2.connect(
            host=ADDRESSES[self.service], user="shop", password=PASSWORD, dbname="shop", connect_timeout=seconds,
            tcp_user_timeout=1000 * seconds, keepalives_idle=1, keepalives_interval=1)
        connection.autocommit = True
        return connection

    def request(self):
        connection = self.connection or self.connect()
        self.connection = None
        self.number += 1
        connection.cursor().execute(f"insert into numbers values ({self.number})")
        # PostgreSQL only warns when it stops waiting for a replica.
        if connection.notices:
            raise psycopg2.OperationalError(connection.notices)
        self.acknowledged.add(self.number)
        self.connection = connection

    def select(self, query):
        try:
            with closing(self.connect(2 * ANSWER_SECONDS)) as connection, connection.cursor() as cursor:
                cursor.execute(query)
                return {value for value, in cursor}
        except psycopg2.Error as error:
            raise Failure(f"{query}: {error}") from error

    def has_replica(self):
        return bool(self.select("select sync_state from pg_stat_replication") & {"sync", "quorum"})

    def stored(self):
        return self.select("select n from numbers")
