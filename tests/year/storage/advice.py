"""Reads the next steps in the status, as an administrator would."""
import re
from time import monotonic, sleep

import status
from services.lab import Failure


def read_advice_for(seconds, pair, pause=10):
    """Both hosts are healthy, so no next step in the status may harm one."""
    end = monotonic() + seconds
    while monotonic() < end:
        sleep(max(0, min(pause, end - monotonic())))
        for problem in (one for host in pair.hosts for one in status.read(host).get("problems", [])):
            text = f"{problem['message']} {problem.get('remedy', '')}"
            if harmful := re.search(r"mkctl (fence n\d|pool resolve|drbd resolve)", text):
                raise Failure(f"{problem['code']} advises '{harmful[0]}'")
