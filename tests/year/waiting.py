"""Waiting for conditions, and looking at something again and again."""
import _thread
import threading
import time
import traceback

from services.lab import Failure


def within(seconds, condition, pause=0.5):
    """Returns the first result of `condition` that is true and no Failure, or None if there is none in time."""
    end = time.monotonic() + seconds
    while True:
        try:
            result = condition()
        except Failure:
            result = None
        if result or time.monotonic() > end:
            return result or None
        time.sleep(pause)


def until(expected, condition, seconds=180, pause=0.5):
    result = within(seconds, condition, pause)
    if not result:
        raise Failure(f"waited {seconds} s for {expected}")
    return result


def keep_doing(act, pause):
    """Repeats `act` in the background. An error ends the program, since a year without an observer would pass."""
    def repeat():
        try:
            while True:
                act()
                time.sleep(pause)
        except Exception:
            traceback.print_exc()
            _thread.interrupt_main()

    threading.Thread(target=repeat, daemon=True).start()
