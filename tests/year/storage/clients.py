"""A client that writes rising numbers to files/ledger."""
import socket

from clients import ANSWER_SECONDS, CONNECT_SECONDS, Client
from services.lab import Failure

LIST_SECONDS = 120


class NumberWriter(Client):
    def __init__(self, service, address, note):
        super().__init__(service, note)
        self.address = address
        self.connection = None
        self.number = 0

    def connect(self, seconds):
        with socket.create_connection(self.address, CONNECT_SECONDS) as server:
            server.settimeout(seconds)
            return server.makefile("rw", encoding="ascii")

    def request(self):
        connection = self.connection or self.connect(ANSWER_SECONDS)
        self.connection = None
        self.number += 1
        print(self.number, file=connection, flush=True)
        if (answer := connection.readline()) != f"{self.number}\n":
            raise OSError(answer or "the connection has ended")
        self.acknowledged.add(self.number)
        self.connection = connection

    def stored(self):
        try:
            with self.connect(LIST_SECONDS) as connection:
                print("list", self.number, file=connection, flush=True)
                return set(map(int, connection.readline().split()))
        except (OSError, ValueError) as error:
            raise Failure(f"the numbers of {self.service} cannot be read: {error}") from error
