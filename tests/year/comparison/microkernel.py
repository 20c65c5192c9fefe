"""Microkernel, installed as for the year, but with the ledger alone."""
import status
from comparison.system import System
from hardware import Host
from installation import form
from services.lab import each
from storage import installation


class Microkernel(System):
    name = "Microkernel"

    def install(self, first: Host, second: Host) -> None:
        each([first, second], installation.install_packages)
        form(first, second)
        for host in first, second:
            installation.try_fence_device(host)
        installation.declare_ledger(first, second)

    def is_at_rest(self, host: Host) -> bool:
        shown = status.read(host)
        for name in status.quarantined(shown):
            self.undrain(host if name == host.name else host.other)
        return not any(status.unrest(shown))

    def drain(self, host: Host) -> None:
        host.run(f"mkctl standby {host}")

    def undrain(self, host: Host) -> None:
        host.run(f"mkctl unstandby {host}")

    def forget_failures(self, host: Host) -> None:
        host.run("mkctl cleanup books")
