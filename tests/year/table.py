"""The table of a year: the seconds that each client lost, and the number of interruptions if there were several."""
from verdict import has_failed


def line(number, name, host, lost, power="", person="", pages="", verdict=""):
    seconds = "".join(f"{one:>9}" for one in lost)
    return f"{number:>3} {name:<44} {host:<4}{seconds}  {power:<6}{person:<7}{pages:<6}{verdict}".rstrip()


def cell(lengths):
    return f"{sum(lengths):.1f}" + (f"/{len(lengths)}" if len(lengths) > 1 else "") if lengths else "-"


def heading(services):
    return line("DAY", "EVENTS", "HOST", map(str.upper, services), "POWER", "PERSON", "PAGES", "VERDICT")


def row(services, number, name, host, seen, findings):
    first = line(
        number, name, host, [cell(seen.lengths(service)) for service in services],
        ",".join(sorted({cut.subject for cut in seen.power_cuts})) or "-", "yes" if seen.calls else "-",
        len(seen.pages) or "-", "FAILED" if has_failed(findings) else "expected" if findings else "ok")
    reasons = [f"      {one.text}" + (f" (expected: {one.expected})" if one.expected else "") for one in findings]
    return "\n".join([first, *reasons])


def total(services, days):
    lost = [cell([length for seen in days for length in seen.lengths(service)]) for service in services]
    return line("", "seconds lost/interruptions", "", lost, sum(len(seen.power_cuts) for seen in days),
                sum(bool(seen.calls) for seen in days), sum(len(seen.pages) for seen in days))
