"""Holds the two recorded traces against each other, and against the manual."""
import unittest
from fnmatch import fnmatchcase

import traces

THEIRS = traces.recorded("pacemaker").read_text()
OURS = traces.recorded("microkernel").read_text()


class RecordedTraces(unittest.TestCase):
    def test_each_difference_is_in_the_manual(self):
        self.assertEqual({}, traces.undocumented(OURS))

    def test_the_manual_lists_no_difference_that_is_gone(self):
        found = traces.differences(THEIRS, OURS)
        self.assertEqual([], [row for row in traces.documented() if not any(fnmatchcase(name, row) for name in found)])

    def test_a_switchover_that_forgets_the_old_primary_is_a_difference(self):
        self.assertIn("switchover", traces.undocumented(OURS.replace(" demote=n1 promote=n2", " promote=n2", 1)))
