"""The steps in which the console, a bare call, a team's token and a repository's manifests work on a database."""
from contextlib import contextmanager

import browser
from lab import each, until
from patroni_care import CareTrial
from trial import expect

CA = "/etc/microkernel/pki/ca.crt"
# What stays in the repository when the database's manifests are removed from it.
OTHER_MANIFEST = """
kind: Resource
metadata: { name: other, labels: { source: git } }
spec: { agent: "ocf:heartbeat:Dummy" }
"""


def field(number, content):
    """Encodes a string or a message of less than 128 bytes for protobuf."""
    return chr(number << 3 | 2) + chr(len(content)) + content


class ConsoleTrial(CareTrial):
    steps = ["restart_in_console", "restart_by_bare_call", "restart_as_team", "prune", "delete_in_console"]
    planned = steps

    def restart_in_console(self, _, replica):
        with self.restarted_by("browser", replica, max_connections=110):
            browser.play(self.database, "restart")

    def restart_by_bare_call(self, primary, replica):
        """curl sends StartJobRequest.spec.restart_database.database by gRPC-Web, and does nothing else."""
        request = field(1, field(7, field(1, self.database.name)))
        token = self.token("script", "operator")
        with self.restarted_by("script", replica, max_connections=120):
            primary.run(f"""curl --silent --show-error --include --cacert {CA} --data-binary @- --output /root/answer \\
                    --header 'content-type: application/grpc-web+proto' --header 'authorization: Bearer {token}' \\
                    https://{primary}:{browser.API_PORT}/microkernel.v1.JobService/StartJob
                grep --text 'grpc-status: 0' /root/answer >/dev/null || {{ cat -v /root/answer; false; }}""",
                        "\0\0\0\0" + chr(len(request)) + request)
            until("the end of the job", lambda: self.last_job()["state"] != "JOB_STATE_RUNNING")

    def restart_as_team(self, _, replica):
        """A resource-restarter restarts the database that has its label, and no other team does."""
        def restart_as(team):
            token = self.token(team, f"resource-restarter -l team={team}")
            return f"env MKCTL_TOKEN={token} mkctl --server {self.hosts[0]} --ca {CA} restart patroni 2>&1"

        # The first host has the administrator's certificate, which mkctl would prefer to the token.
        desk = self.hosts[1]
        self.cluster.run("mkctl label patroni team=shop")
        with self.restarted_by("shop", replica, max_connections=130):
            refusal = desk.run(f"! {restart_as('billing')}")
            expect("team=billing" in refusal, refusal)
            desk.run(restart_as("shop"))

    def prune(self, *_):
        """The Secrets are not in the repository, so they are deleted by hand."""
        self.cluster.run("mkctl get all -l postgres=patroni -o name | xargs -I {} mkctl label {} source=git")
        with self.removed():
            self.cluster.run("mkctl apply -f - --prune -l source=git --wait", OTHER_MANIFEST)
            self.cluster.run("mkctl delete secret patroni-passwords patroni-tls")

    def delete_in_console(self, *_):
        with self.removed(), self.job_of("browser", "deleteDatabase"):
            browser.play(self.database, "delete")

    @contextmanager
    def restarted_by(self, caller, replica, max_connections):
        with self.pending("max_connections", max_connections), self.job_of(caller, "restartDatabase"):
            yield
        expect(self.database.holders() == [replica], "it has not switched over")

    @contextmanager
    def job_of(self, caller, work):
        """The block starts exactly one job, which has succeeded by its end."""
        before = len(self.jobs())
        yield
        started = self.jobs()[before:]
        found = [(job["startedBy"], work in job["spec"], job["state"]) for job in started]
        expect(found == [(caller, True, "JOB_STATE_SUCCEEDED")], f"the new jobs are {started}")

    @contextmanager
    def removed(self):
        """The block removes the database but not its data, so the wizard brings it back with every write."""
        yield
        left = self.cluster.run("mkctl get all -o json")
        expect("patroni" not in left, f"objects are left: {left}")
        expect(not any(host.succeeds("pgrep -x 'patroni|postgres'") for host in self.hosts), "it still runs")
        expect(self.database.holders() == [], "its address is left")
        each(self.hosts, lambda host: host.run(f"test -s {self.database.home}/patroni/global/pg_control"))
        browser.play(self.database, "create")

    def token(self, name, role):
        return self.cluster.run(f"mkctl token create --name {name} --role {role} --output name")
