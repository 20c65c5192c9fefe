"""What a pair runs for a year, and what can happen to it."""
from abc import ABC, abstractmethod


class Stack(ABC):
    # The names of its clients.
    services = ()
    # Its events by their names.
    events = {}
    events_in_a_year = 0

    @abstractmethod
    def create_site(self, folder):
        """Returns its hosts, which are still off."""

    @abstractmethod
    def create_clients(self, note):
        """Returns a client for each service."""

    @abstractmethod
    def install(self, site):
        """Turns the booted hosts into a pair with its services."""

    @abstractmethod
    def services_on(self, host):
        """Returns what runs on a host, without asking the cluster."""

    @abstractmethod
    def find_unrest(self, hosts):
        """Yields the copies of its data that have yet to catch up."""

    def find_damage(self, hosts):
        """Yields what is wrong with its data after a day, apart from lost writes."""
        return ()

    def modernise(self, host):  # noqa: B027
        """After an upgrade, declares what the earlier release did not have."""

    def review(self, pair, days):
        """Returns remarks on the whole year, and its faults."""
        return [], []

    def interlude(self, hosts, day):
        """Returns a day that has to come before a drawn one, if there is any."""
        return None
