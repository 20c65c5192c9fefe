"""What is compared: a cluster manager that keeps the ledger, its file system and its address on one of two hosts."""
from abc import ABC, abstractmethod

from hardware import Host
from storage import installation

# Both systems boot from the same image.
PACKAGES = [*installation.PACKAGES, "pacemaker", "pacemaker-cli-utils", "corosync"]


def prepare(host: Host) -> None:
    host.run("systemctl disable --now pacemaker corosync nfs-server; rm -r /var/lib/pacemaker/cib/* || :")
    installation.prepare(host)


class System(ABC):
    name: str

    @abstractmethod
    def install(self, first: Host, second: Host) -> None:
        """Turns two prepared hosts into a pair that serves, and tests its fence devices."""

    @abstractmethod
    def is_at_rest(self, host: Host) -> bool:
        """Returns whether, in this host's view, both are online and nothing is left to do."""

    @abstractmethod
    def drain(self, host: Host) -> None:
        """Asks for the service to leave a host."""

    @abstractmethod
    def undrain(self, host: Host) -> None:
        """Lets the host serve again."""

    @abstractmethod
    def forget_failures(self, host: Host) -> None:
        """Keeps one fault from changing the outcome of the next."""
