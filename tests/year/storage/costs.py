"""What the events of storage may cost."""
from event import ITS_SERVICES

SERVICES = ("ledger", "share", "lun")
# Each write waits for both hosts, so every client pauses whichever host is lost.
EVERY_CLIENT = dict.fromkeys(SERVICES, 1)
A_MOVE = {ITS_SERVICES: 1}
LOST_LINK_SECONDS = 7
