import unittest

from draw import draw, named
from event import A_FAILOVER, Event
from review import downtime_faults, job_faults, message_faults
from verdict import Message, Outage, Played, Seen, Sighting, has_failed, judge

FREE = Event("free", planned=True, side=True)
CRASH = Event("crash", interrupts={"site": 1})
CUT = Event("cut", interrupts=A_FAILOVER, power=True)
PLUG = Event("plug", often=0, expected={"person": "no arbiter"})
KINDS = [FREE, CRASH, CUT, PLUG]


def findings(*events, **seen):
    return judge([Played(event, "n1", {"site", "pg"}) for event in events], Seen(**seen))


def checks(*events, **seen):
    return [finding.check for finding in findings(*events, **seen)]


def outages(*services):
    return [Outage(service, 0, 20) for service in services]


def sightings(*subjects, time=10):
    return [Sighting(time, subject) for subject in subjects]


class VerdictTests(unittest.TestCase):
    def test_failover_covers_only_the_services_of_its_host_and_each_once(self):
        self.assertEqual([], checks(CUT, outages=outages("site", "pg")))
        self.assertEqual(["interrupts shop", "interrupts pg"], checks(CUT, outages=outages("shop", "pg", "pg")))

    def test_costs_of_overlapping_events_add_up(self):
        self.assertEqual([], checks(CRASH, CUT, outages=outages("site", "site")))
        self.assertEqual(["interrupts site"], checks(CRASH, FREE, outages=outages("site", "site")))

    def test_long_outage_fails_unless_a_ban_ties_the_service_to_a_lost_host(self):
        long = [Outage("site", 0, 100)]
        self.assertEqual(["seconds site"], checks(CUT, outages=long))
        self.assertEqual(["seconds site"], checks(CRASH, outages=long, pinned={"site"}))
        self.assertEqual([], checks(CUT, outages=long, pinned={"site"}))

    def test_power_may_go_only_on_the_named_host_and_once(self):
        self.assertEqual([], checks(CUT, power_cuts=sightings("n1")))
        self.assertEqual(["power"], checks(CRASH, power_cuts=sightings("n1")))
        self.assertEqual(["more power"], checks(CUT, power_cuts=sightings("n2")))
        self.assertEqual(["more power"], checks(CUT, power_cuts=sightings("n1", "n1")))

    def test_blackout_may_take_the_power_of_both_hosts_once(self):
        blackout = Event("blackout", power=True, blackout=True)
        self.assertEqual([], checks(blackout, power_cuts=sightings("n1", "n2")))
        self.assertEqual(["more power"], checks(blackout, power_cuts=sightings("n1", "n2", "n2")))

    def test_green_status_fails_except_at_the_ends_of_an_outage(self):
        found = [checks(CRASH, outages=outages("site"), green=sightings("n2", time=time)) for time in (2, 10, 19)]
        self.assertEqual([[], ["green"], []], found)

    def test_page_fails_only_if_all_was_planned(self):
        self.assertEqual(["page"], checks(FREE, pages=sightings("down")))
        self.assertEqual([], checks(CRASH, FREE, pages=sightings("down")))

    def test_second_copy_lost_write_and_error_always_fail(self):
        found = checks(CUT, twice=sightings("pg"), lost_writes=[7], errors=["refused"])
        self.assertEqual(["twice", "writes", "error"], found)

    def test_expected_failure_waives_only_its_check(self):
        self.assertTrue(has_failed(findings(CUT, calls=sightings("down"))))
        self.assertFalse(has_failed(findings(PLUG, calls=sightings("down"))))
        self.assertTrue(has_failed(findings(PLUG, calls=sightings("down"), outages=outages("site"))))


class ReviewTests(unittest.TestCase):
    def is_quiet(self, event, *pages):
        day = [Played(event, "n1", set())], Seen(since=0, until=60)
        return not list(message_faults([day], [Message(30, page, "") for page in pages]))

    def test_planned_work_may_send_one_message(self):
        self.assertEqual([True, False], [self.is_quiet(FREE, False), self.is_quiet(FREE, False, False)])

    def test_power_cut_sends_one_page_and_one_all_clear(self):
        cut = Event("cut", one_page=True)
        sent = [(True, False), (False,), (), (True, True, False), (True, False, False)]
        self.assertEqual([True, True, False, False, False], [self.is_quiet(cut, *pages) for pages in sent])

    def test_job_has_one_run_for_each_date(self):
        found = [len(list(job_faults(runs, 100, 50, 320))) for runs in ([101, 260, 305], [101, 305], [101, 102, 305])]
        self.assertEqual([0, 1, 2], found)

    def test_downtime_may_differ_by_a_tenth_or_two_seconds_an_incident(self):
        cases = [([5, 5], 6), ([5, 5], 5), ([100], 109), ([100], 111)]
        self.assertEqual([0, 1, 0, 1], [len(list(downtime_faults("a", *case))) for case in cases])


class DrawTests(unittest.TestCase):
    def test_seed_alone_decides(self):
        self.assertEqual(draw(KINDS, 1, 60), draw(reversed(KINDS), 1, 60))
        self.assertNotEqual(draw(KINDS, 1, 60), draw(KINDS, 2, 60))

    def test_year_has_its_count_and_every_kind_that_fits(self):
        for count in 2, 4, 60:
            names = [event.name for day in draw(KINDS, 1, count) for event in day.events]
            self.assertEqual((count, min(count, len(KINDS))), (len(names), len(set(names))))

    def test_side_events_overlap_but_never_with_an_expected_failure(self):
        overlaps = {day.name for seed in range(20) for day in draw(KINDS, seed, 60) if len(day.events) > 1}
        self.assertEqual({"crash+free", "cut+free"}, overlaps)

    def test_named_days_keep_their_order(self):
        days = named({kind.name: kind for kind in KINDS}, 1, ["cut+free", "crash"])
        self.assertEqual([(CUT, FREE), (CRASH,)], [day.events for day in days])
