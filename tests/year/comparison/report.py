"""The results of the comparison, and their tables in Markdown."""
from typing import NamedTuple


class Cost(NamedTuple):
    fault: str
    seconds: float
    needless_fencings: int
    needs_person: bool
    lost_writes: int


class Speed(NamedTuple):
    load: str
    volume: float
    plain: float


class Measured(NamedTuple):
    system: str
    costs: list[Cost]
    speeds: list[Speed]


def table(heading: list[str], rows: list[list[str]]) -> str:
    return "\n".join(f"| {' | '.join(cells)} |" for cells in [heading, ["---"] * len(heading), *rows])


def fault_row(name: str, costs_of_systems: list[list[Cost]]) -> list[str]:
    sums = [[sum(getattr(cost, field) for cost in costs) for costs in costs_of_systems] for field in Cost._fields[1:]]
    ours, *theirs = sums[0]
    seconds, *counts = [" / ".join(f"{value:.0f}" for value in column) for column in sums]
    return [name, seconds, f"{ours / theirs[0]:.2f}" if any(theirs) else "", *counts]


def tables(faults: list[str], measured: list[Measured]) -> str:
    if not measured:
        return ""
    rows = [fault_row(fault.replace("_", " "), [[c for c in one.costs if c.fault == fault] for one in measured])
            for fault in faults]
    rows.append(fault_row("**total**", [one.costs for one in measured]))
    speeds = [[speed.load, f"{speed.volume:.0f}", f"{speed.plain:.0f}", f"{speed.volume / speed.plain:.2f}"]
              for one in measured for speed in one.speeds]
    return "\n\n".join([
        f"Each cell gives {', then '.join(one.system for one in measured)}.",
        table(["fault", "seconds without a write", "ratio", "needless fencings", "person needed", "writes lost"], rows),
        *([table(["", "volume", "plain DRBD", "ratio"], speeds)] if speeds else [])])
