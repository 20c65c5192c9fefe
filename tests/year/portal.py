"""The firm's own application, with a check, a certificate and a scheduled job, and what happens to it."""
import ssl
import time

from event import A_FAILOVER, event
from installation import ADDRESSES, PORTS, new_certificate
from services.lab import Failure
from waiting import until

JOB_SECONDS = 120
RUNS = "/var/log/invoices"
TLS_PORT = 8443


def modernise(host):
    """Adds what 0.4.0 does not have."""
    host.run(f"""mkctl set file/portal-release spec.onChange=Restart
        mkctl set file/portal-certificate spec.onChange=Reload
        mkctl set portal-app --check http://127.0.0.1:{PORTS['portal']}/ spec.check.startTimeout=15s --wait
        mkctl create resource invoices schedule:job 'calendar=*:0/{JOB_SECONDS // 60}' \
            command='date +%s >>{RUNS}' --group portal --wait""")


def deploy_and_return(pair, host, release):
    if pair.attempt(host, f"echo {release} | mkctl create file portal-release --from - --replace --wait"):
        raise Failure(f"the release '{release}' was called a success")
    pair.do(host, "mkctl rollback portal --wait")


@event(on="portal", interrupts={"portal": 1})
def release_crashes(pair, host):
    deploy_and_return(pair, host, "garbage")


@event(on="portal", interrupts={"portal": 1})
def release_answers_500(pair, host):
    deploy_and_return(pair, host, "500")


@event(on="portal", often=0)
def certificate_renewed(pair, host):
    """The status warns in time, and clients get the new certificate without an interruption."""
    for days_left in 3, 90:
        certificate = new_certificate(host, days_left)
        pair.do(host, "mkctl create file portal-certificate --from /root/portal.pem --replace --wait")
        if ssl.get_server_certificate((ADDRESSES["portal"], TLS_PORT), timeout=5).split() != certificate.split():
            raise Failure("the client got the earlier certificate")
        warns = "" if days_left < 30 else "!"
        until("the status to know", lambda warns=warns: host.succeeds(f"{warns} mkctl status | grep MK-FILE-EXPIRES"))


@event(on="portal", interrupts=A_FAILOVER, power=True, one_page=True, often=0)
def job_date_in_power_cut(pair, host):
    pair.lift_bans()
    time.sleep(-(time.time() + 2) % JOB_SECONDS)
    host.power("off")
