"""Repeats slow work beside the keeper's looks."""
import subprocess
import threading
import time
from collections.abc import Callable

from postgres import Failure
from store import StoreError

RETRY_SECONDS = 60


class Errand:
    def __init__(self) -> None:
        self.due = 0.0
        self.occasion: object = None
        self.thread = threading.Thread()

    def tend(self, occasion: object, work: Callable[[], float]) -> None:
        """Begins the work if it is due, or the occasion is new. The work returns the seconds until its next turn."""
        if not self.thread.is_alive() and (occasion != self.occasion or time.monotonic() >= self.due):
            self.occasion = occasion
            self.thread = threading.Thread(target=self.do, args=[work], daemon=True)
            self.thread.start()

    def do(self, work: Callable[[], float]) -> None:
        pause: float = RETRY_SECONDS
        try:
            pause = work()
        except (Failure, StoreError, OSError, subprocess.TimeoutExpired) as failure:
            print(failure)
        finally:
            self.due = time.monotonic() + pause
