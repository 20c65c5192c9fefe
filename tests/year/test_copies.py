import tempfile
import unittest
from pathlib import Path
from unittest.mock import patch

from storage.copies import CHUNK, find_differences


class DiskOfHost:
    """A host with a volume of 2 MiB, whose halves begin at these MiB of the pool's disk."""

    def __init__(self, folder, starts, content):
        self.disk = Path(folder)
        self.table = [f"mk_fast-data: {half * 2048} 2048 linear 254:0 {start * 2048}"
                      for half, start in enumerate(starts)]
        with open(self.disk / "DATA.disk", "wb") as disk:
            for half, start in enumerate(starts):
                disk.seek((1 + start) * CHUNK)
                disk.write(content[half * CHUNK:(half + 1) * CHUNK])

    def run(self, _script):
        return "\n".join(["ubdb", "pool-ubdb: 0 4096 error ", *self.table])


@patch("storage.copies.time.sleep", lambda _seconds: None)
class CopyTests(unittest.TestCase):
    CONTENT = b"a" * CHUNK + b"b" * CHUNK

    def differences(self, starts, content):
        with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as second:
            hosts = [DiskOfHost(first, [1, 2], self.CONTENT), DiskOfHost(second, starts, content)]
            return list(find_differences(hosts, ["data"]))

    def test_copies_are_equal_wherever_their_extents_lie(self):
        self.assertEqual([], self.differences([5, 3], self.CONTENT))

    def test_one_changed_byte_is_found(self):
        self.assertEqual(["the copies of data differ in 1 blocks"], self.differences([5, 3], self.CONTENT[:-1] + b"c"))

    def test_shorter_copy_is_found(self):
        self.assertEqual(["the copies of data have 2 and 1 MiB"], self.differences([5], self.CONTENT))
