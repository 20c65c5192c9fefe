"""Gives a database with existing data the roles that Patroni needs, with the passwords of its Secret."""
import base64
import hashlib
import hmac
import os

ITERATIONS = 4096
REWIND_FUNCTIONS = """pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
    pg_read_binary_file(text, bigint, bigint, boolean), pg_ls_waldir()"""


def verifier_of(password):
    """As in RFC 5803. The password itself could appear in the server's log."""
    salt = os.urandom(16)
    salted = hashlib.pbkdf2_hmac("sha256", password.encode(), salt, ITERATIONS)
    client, server = (hmac.digest(salted, name, "sha256") for name in (b"Client Key", b"Server Key"))
    salt, stored, server = (base64.b64encode(part).decode() for part in (salt, hashlib.sha256(client).digest(), server))
    return f"SCRAM-SHA-256${ITERATIONS}:{salt}${stored}:{server}"


def provide(member):
    # No replica can confirm the commit before it has its role.
    commands = ["begin", "set local synchronous_commit = local"]
    for key, rights in [("replication", "login replication"), ("rewind", "login")]:
        name, password = member.accounts[key]["username"], member.accounts[key]["password"]
        commands += [f"do $$ begin create role {name}; exception when duplicate_object then end $$",
                     f"alter role {name} {rights} password '{verifier_of(password)}'"]
    commands += [f"grant execute on function {REWIND_FUNCTIONS} to {name}",
                 f"grant connect on database postgres to {name}", "commit"]
    member.server.execute(";\n".join(commands))
