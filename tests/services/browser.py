"""Uses the web console in a browser. src/Console/tests/database.test.js says what is done there."""
import os
import subprocess

from lab import ROOT, Failure, Host, each

CONSOLE = ROOT / "artifacts/console"
TEST = ROOT / "src/Console/tests/database.test.js"
API_PORT = 7400


def install_console(hosts):
    """The lab's package of the console is empty, so this copies the files that `packaging/build-console` has made."""
    archive = subprocess.check_output(["tar", "--create", "--directory", CONSOLE.parent, CONSOLE.name])
    unpack = "mkdir -p /usr/share/microkernel; tar --extract --no-same-owner --directory /usr/share/microkernel"
    each(hosts, lambda host: subprocess.run([*host.enter(), "sh", "-ec", unpack], input=archive, check=True))


def play(database, operation):
    """Does one operation as an administrator on the client's network, and returns the test's output."""
    host = database.cluster.hosts[0]
    token = host.run("mkctl token create --role admin --name browser --output name")
    variables = {"CONSOLE_HOST": host.address, "CONSOLE_PORTS": f"{host}={API_PORT}", "CONSOLE_ADMIN": token,
                 "OPERATION": operation, "DATABASE": database.name, "ADDRESS": database.address}
    played = subprocess.run([*Host("client").enter_network(), "node", "--test", TEST], env=os.environ | variables,
                            capture_output=True, text=True, check=False)
    if played.returncode:
        raise Failure(f"{operation} in the console: {played.stdout}{played.stderr}")
    return played.stdout
