"""Draws the events of a year from a seed."""
import random
from typing import NamedTuple

OVERLAP_CHANCE = 0.7


class Day(NamedTuple):
    """An event, perhaps with a side event that begins `delay` seconds after it."""
    events: tuple
    host: int
    delay: float

    @property
    def name(self):
        return "+".join(event.name for event in self.events)


def days_of(groups, dice):
    return [Day(tuple(group), dice.randrange(2), dice.uniform(0, 4)) for group in groups]


def draw(kinds, seed, count):
    """Every kind comes once before any is repeated."""
    dice = random.Random(seed)
    kinds = sorted(kinds, key=lambda kind: kind.name)
    events = dice.sample(kinds, min(count, len(kinds)))
    events += dice.choices(kinds, [kind.often for kind in kinds], k=count - len(events))
    groups = [[event] for event in events if not event.side]
    # An expected failure must not cover that of another event.
    free = [group for group in groups if not group[0].expected]
    dice.shuffle(free)
    for side in (event for event in events if event.side):
        if free and dice.random() < OVERLAP_CHANCE:
            free.pop().append(side)
        else:
            groups.append([side])
    dice.shuffle(groups)
    return days_of(groups, dice)


def named(kinds, seed, names):
    """Returns the days for names such as `reboot` or `reboot+log_rotation`."""
    return days_of([[kinds[part] for part in name.split("+")] for name in names], random.Random(seed))
