"""Keeps the roles that Patroni needs able to sign in, with the passwords of the database's Secret."""
import base64
import functools
import hashlib
import hmac
import os
import re

ITERATIONS = 4096
REWIND_FUNCTIONS = """pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
    pg_read_binary_file(text, bigint, bigint, boolean), pg_ls_waldir()"""


@functools.lru_cache(maxsize=8)
def verifier_of(password, salt, iterations=ITERATIONS):
    """As in RFC 5803. The password itself could appear in the server's log."""
    salted = hashlib.pbkdf2_hmac("sha256", password.encode(), salt, iterations)
    client, server = (hmac.digest(salted, name, "sha256") for name in (b"Client Key", b"Server Key"))
    salt, stored, server = (base64.b64encode(part).decode() for part in (salt, hashlib.sha256(client).digest(), server))
    return f"SCRAM-SHA-256${iterations}:{salt}${stored}:{server}"


def accepts(verifier, password):
    form = re.match(r"SCRAM-SHA-256\$(\d+):([^$]+)\$", verifier or "")
    return bool(form) and verifier == verifier_of(password, base64.b64decode(form[2]), int(form[1]))


def are_usable(member, verifiers):
    """`verifiers` has the roles that may sign in for good."""
    accounts = [member.accounts[key] for key in ("replication", "rewind")]
    return all(accepts(verifiers.get(one["username"]), one["password"]) for one in accounts)


def provide(member):
    # No replica can confirm the commit before it has its role.
    commands = ["begin", "set local synchronous_commit = local"]
    for key, rights in [("replication", "login replication"), ("rewind", "login")]:
        name, password = member.accounts[key]["username"], member.accounts[key]["password"]
        commands += [f"do $$ begin create role {name}; exception when duplicate_object then end $$",
                     f"alter role {name} {rights} connection limit -1 valid until 'infinity' "
                     f"password '{verifier_of(password, os.urandom(16))}'"]
    commands += [f"grant execute on function {REWIND_FUNCTIONS} to {name}",
                 f"grant connect on database postgres to {name}", "commit"]
    member.server.execute(";\n".join(commands))
