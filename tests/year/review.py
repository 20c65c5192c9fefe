"""What can only be judged when the year is over: the messages, the job's runs and the reported downtime."""
from collections import Counter

# A run begins with the job's next monitor.
LATENESS_SECONDS = 15


def message_faults(days, messages):
    """A message belongs to the day on which its incident began, however late it was sent."""
    for number, (played, seen) in enumerate(days, 1):
        sent = [one for one in messages if seen.since < one.began <= seen.until]
        is_planned = all(one.event.planned for one in played)
        is_power_cut = all(one.event.one_page for one in played)
        pages = sum(one.is_page for one in sent)
        if (is_planned and len(sent) > 1) or (is_power_cut and (not sent or pages > 1 or len(sent) > pages + 1)):
            yield f"day {number} sent {len(sent)} messages: {' | '.join(one.summary for one in sent)}"


def job_faults(runs, interval, since, until):
    """The job's dates are the multiples of `interval`, and no outage is as long as that."""
    counts = Counter(int(run // interval) for run in runs)
    for date in range(int(since // interval) + 1, int((until - LATENESS_SECONDS) // interval) + 1):
        if counts[date] != 1:
            yield f"the job ran {counts[date]} times for its date @{date * interval}"


def downtime_faults(service, lengths, reported):
    seen = sum(lengths)
    if abs(reported - seen) > max(seen / 10, 2 * len(lengths)):
        yield f"{reported:.1f} s of downtime are reported for {service}, but its client saw {seen:.1f} s"
