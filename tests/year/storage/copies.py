"""Compares the two copies of a volume on the hosts' disks, from outside and without DRBD's help."""
import os
import time
from contextlib import ExitStack

SECTOR = 512
BLOCK = 4096
CHUNK = 1 << 20
# Where files/prepare-host lets the pool's disk begin.
FIRST_SECTOR = 2048
DISKS = {"ubdb": "DATA.disk", "ubdc": "SPARE.disk"}
# A block that is being written differs only for a moment.
LOOKS = 20


def chunks_of(table, volume):
    """Returns where each MiB of a volume is on its disk, given the output of `dmsetup table`."""
    return [(FIRST_SECTOR + int(start)) * SECTOR + offset
            for name, _, length, _, _, start in (line.split() for line in table if " linear " in line)
            if name == f"mk_fast-{volume}:" for offset in range(0, int(length) * SECTOR, CHUNK)]


def differing(disks, places, length):
    """Returns the places, each an offset on both disks, whose contents differ."""
    return [place for place in places
            if len({os.pread(disk.fileno(), length, offset) for disk, offset in zip(disks, place, strict=True)}) > 1]


def lasting_differences(disks, chunks):
    blocks = [(here + offset, there + offset)
              for here, there in differing(disks, chunks, CHUNK) for offset in range(0, CHUNK, BLOCK)]
    for _ in range(LOOKS):
        if not (blocks := differing(disks, blocks, BLOCK)):
            break
        time.sleep(0.1)
    return blocks


def find_differences(hosts, volumes):
    tables = [host.run("cat /etc/lab-disk; dmsetup table").splitlines() for host in hosts]
    with ExitStack() as files:
        disks = [files.enter_context(open(host.disk / DISKS[table[0]], "rb"))
                 for host, table in zip(hosts, tables, strict=True)]
        for volume in volumes:
            here, there = (chunks_of(table, volume) for table in tables)
            if not here or len(here) != len(there):
                yield f"the copies of {volume} have {len(here)} and {len(there)} MiB"
            elif blocks := lasting_differences(disks, list(zip(here, there, strict=True))):
                yield f"the copies of {volume} differ in {len(blocks)} blocks"
