#!/usr/bin/python3
"""Plays sg_persist(8) and mpathpersist(8) on disks that are files, with the rules of SCSI-3 persistent reservations (SPC-4, 5.12).

The folder that it lies in stands for one host: its path is the initiator. A disk is a JSON file with the registrations
(initiator to key) and the holder of a reservation "write exclusive, registrants only", which is the only type that
the agents make. "write DISK" is what a host's write comes to.
"""
import json
import os
import re
import sys

RESERVATION_CONFLICT = 24
INITIATOR = os.path.dirname(os.path.abspath(__file__))


def option(*names):
    """The value of an option, in either program's spelling."""
    arguments = sys.argv[1:]
    for i, argument in enumerate(arguments):
        for name in names:
            if argument == name:
                return arguments[i + 1]
            if name.startswith("--") and argument.startswith(name + "="):
                return argument[len(name) + 1:]
    return None


def has(*names):
    return any(name in sys.argv[1:] for name in names)


def key_of(text):
    if not re.fullmatch("[0-9a-fA-F]{1,16}", text or ""):
        sys.exit(f"bad argument '{text}': expected a key in hexadecimal")
    return format(int(text, 16), "x")


def main():
    if has("-V", "--version"):
        return 0
    writes = sys.argv[1] == "write"
    path = sys.argv[2] if writes else option("-d")
    with open(path, encoding="utf-8") as file:
        disk = json.loads(file.read() or "{}")
    keys, holder = disk.setdefault("keys", {}), disk.get("holder")
    if writes:
        return RESERVATION_CONFLICT if holder and INITIATOR not in keys else 0
    if has("-i", "--in"):
        if has("-k"):
            print(f"  PR generation=0x1, {len(keys) or 'there are NO'} registered reservation keys" + (" follow:" if keys else ""))
            for key in keys.values():
                print(f"    0x{key}")
        elif holder:
            print(f"  PR generation=0x1, Reservation follows:\n    Key=0x{keys[holder]}")
            print("    scope: LU_SCOPE,  type: Write Exclusive, registrants only")
        else:
            print("  PR generation=0x1, there is NO reservation held")
        return 0
    if has("-I", "--register"):
        keys[INITIATOR] = key_of(option("-S", "--param-sark"))
    elif INITIATOR not in keys or keys[INITIATOR] != key_of(option("-K", "--param-rk")):
        return RESERVATION_CONFLICT
    elif has("-R", "--reserve"):
        if holder not in (None, INITIATOR):
            return RESERVATION_CONFLICT
        disk["holder"] = INITIATOR
    elif has("-A", "--preempt-abort"):
        victim = key_of(option("-S", "--param-sark"))
        gone = [initiator for initiator, key in keys.items() if key == victim]
        for initiator in gone:
            del keys[initiator]
        if holder in gone:
            disk["holder"] = INITIATOR
    with open(path, "w", encoding="utf-8") as file:
        json.dump(disk, file)
    return 0


sys.exit(main())
