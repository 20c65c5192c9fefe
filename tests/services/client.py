"""Writes rising numbers to a database, and prints each one that was acknowledged. It runs on the lab's client host.

usage: client.py postgres|mysql|redis ADDRESS PASSWORD write FIRST | read
"""
import itertools
import os
import sys
import time

import psycopg2
import pymysql
import redis

TIMEOUT_SECONDS = 5
# The least that libpq accepts, so that a pause is the server's and not the client's. Emulated hosts need more.
POSTGRES_TIMEOUT_SECONDS = int(os.environ.get("PATIENCE", 2))
kind, address, password, command, *rest = sys.argv[1:]


class Sql:
    def __init__(self):
        if kind == "postgres":
            hosts, _, port = address.partition(":")
            self.connection = psycopg2.connect(
                host=hosts, port=port, user="shop", password=password, dbname="shop",
                target_session_attrs="read-write", connect_timeout=POSTGRES_TIMEOUT_SECONDS,
                tcp_user_timeout=1000 * POSTGRES_TIMEOUT_SECONDS, keepalives_idle=1, keepalives_interval=1)
            self.connection.autocommit = True
        else:
            self.connection = pymysql.connect(
                host=address, user="shop", password=password, database="shop", autocommit=True,
                connect_timeout=TIMEOUT_SECONDS, read_timeout=TIMEOUT_SECONDS)
        self.cursor = self.connection.cursor()

    def write(self, number):
        self.cursor.execute(f"insert into numbers values ({number})")
        # PostgreSQL only warns when it stops waiting for a replica.
        if getattr(self.connection, "notices", None):
            raise psycopg2.OperationalError(self.connection.notices)

    def read(self):
        self.cursor.execute("select n from numbers")
        return [number for number, in self.cursor.fetchall()]


class Redis:
    def __init__(self):
        self.connection = redis.Redis(address, password=password, socket_timeout=TIMEOUT_SECONDS)

    def write(self, number):
        self.connection.sadd("numbers", number)

    def read(self):
        return map(int, self.connection.smembers("numbers"))


def write(connect, first):
    database = None
    for number in itertools.count(first):
        try:
            database = database or connect()
            database.write(number)
            print(number, time.time(), flush=True)
            time.sleep(0.05)
        except (psycopg2.Error, pymysql.Error, redis.RedisError):
            database = None
            time.sleep(0.5)


Database = Redis if kind == "redis" else Sql
if command == "write":
    write(Database, int(rest[0]))
else:
    print(*Database().read())
