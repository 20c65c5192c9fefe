"""What the keeper and the first start of a database decide."""
import json
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.path.append(str(Path(__file__).parent.parent / "src/Sidecars/EtcdGateway/Member"))

from bounded_stop import signal_for
from decisions import (MB, Disk, Streak, admits_postgres, has_gone_back, has_missed_wal, is_outdated, last_used_timeline,
                       may_be_replaced, must_drop_slot, must_drop_users_slot, newest)
from errand import Errand
from postgres import describe_copy, rules_in
from recopy import Recopy
from repository import Backup
from restore import backup_for, foreign_to, rivals_in, timeline_at
from roles import accepts, verifier_of
from slots import IGNORED, Copies
from store import Keys, encode

ROOMY, LOW, SCARCE = Disk(1000 * MB, 9000 * MB), Disk(9000 * MB, 1000 * MB), Disk(9900 * MB, 100 * MB)


def keys(**changed):
    values = {"leader": "n1", "sync": {"leader": "n1"}, "members/n1": {"state": "running", "role": "primary"},
              **changed}
    return Keys({name: {"value": encode(value if isinstance(value, str) else json.dumps(value))}
                 for name, value in values.items()})


def copy(timeline=2, led=False, position=100, system="7"):
    return {"system": system, "timeline": timeline, "led": led, "position": position}


class DiskTests(unittest.TestCase):
    def test_level_falls_with_the_free_space(self):
        disks = [ROOMY, LOW, SCARCE, Disk(9990 * MB, 10 * MB), Disk(0, 9000 * MB, is_writable=False)]
        self.assertEqual(["ok", "low", "scarce", "full", "full"], [disk.level for disk in disks])

    def test_slot_is_dropped_only_if_its_wal_endangers_the_disk(self):
        for expected, disk, megabytes, state in [
                (False, ROOMY, 2000, {}), (True, ROOMY, 3000, {}), (True, LOW, 100, {}), (False, SCARCE, 20, {}),
                (False, LOW, 3000, {"active": True}), (True, SCARCE, 100, {"active": True}),
                (False, SCARCE, 100, {"active": True, "synchronous": True}), (True, ROOMY, 0, {"lost": True})]:
            slot = {"kept": megabytes * MB, "active": False, "synchronous": False, "lost": False, **state}
            self.assertEqual(expected, must_drop_slot(slot, disk), (disk, slot))

    def test_slot_of_a_user_outlasts_that_of_a_member(self):
        for expected, disk, megabytes, is_active in [
                (False, LOW, 2000, False), (True, ROOMY, 3000, False), (False, ROOMY, 3000, True),
                (True, SCARCE, 100, True), (False, SCARCE, 20, False)]:
            self.assertEqual(expected, must_drop_users_slot(megabytes * MB, is_active, disk), (disk, megabytes))


class StopTests(unittest.TestCase):
    def test_only_readers_and_clients_are_hurried(self):
        for title, expected in [
                (b"postgres: pg: walsender replication 10.1.4.2(5555) streaming 0/3000148", [None, None, None]),
                (b"postgres: pg: checkpointer", [None, None, None]),
                (b"postgres: pg: archiver last was 000000010000000000000003", [None, None, None]),
                (b"postgres: pg: walsender replication shop 10.1.4.9(5555) idle", [None, signal.SIGTERM, signal.SIGKILL]),
                (b"postgres: pg: walsender barman ::1(5555) streaming", [None, signal.SIGTERM, signal.SIGKILL]),
                (b"postgres: pg: shop shop [local] SELECT", [None, signal.SIGTERM, signal.SIGKILL])]:
            self.assertEqual(expected, [signal_for(title, "replication", waited) for waited in (0.5, 2, 5)], title)


class RoleTests(unittest.TestCase):
    def test_postgres_needs_a_rule_of_its_own_if_the_first_local_one_asks_for_a_password(self):
        for expected, rules in [(True, ["local replication r md5", "local all all peer"]), (False, ["host all all ::1/128 trust"]),
                                (True, ["local all postgres peer map=admins"]), (False, ["local all all md5", "local all all peer"])]:
            self.assertEqual(expected, admits_postgres(rules), rules)

    def test_verifier_accepts_only_its_own_password(self):
        verifiers = [verifier_of("own", b"salt"), verifier_of("own", b"pepper", 8192), verifier_of("other", b"salt"),
                     "md5" + "0" * 32, None]
        self.assertEqual([True, True, False, False, False], [accepts(one, "own") for one in verifiers])


class RestoreTests(unittest.TestCase):
    """Timeline 2 was left for 103 by a restore to position 250, after a backup at position 300."""
    BEGAN = {2: 20, 103: 40}
    BACKUPS = [Backup("first", True, 10, 1, 100, 0), Backup("abandoned", False, 30, 2, 300, 0)]

    def test_newest_state_is_on_the_highest_timeline_despite_a_gap(self):
        self.assertEqual(103, timeline_at(float("inf"), self.BEGAN, self.BACKUPS))

    def test_time_is_on_the_timeline_that_was_in_use_then(self):
        self.assertEqual([1, 2, 2, 103], [timeline_at(time, self.BEGAN, self.BACKUPS) for time in (15, 25, 35, 45)])

    def test_backup_that_a_restore_has_left_behind_serves_only_its_own_timeline(self):
        self.assertEqual("first", backup_for(45, 103, {1: 200, 2: 250}, self.BACKUPS).label)
        self.assertEqual("abandoned", backup_for(35, 2, {1: 200}, self.BACKUPS).label)
        self.assertIsNone(backup_for(10.5, 1, {}, self.BACKUPS))

    def test_timeline_is_a_rival_only_if_an_earlier_one_was_served_after_its_beginning(self):
        began = {2: 1000, 3: 2000, 4: 2500}
        for expected, signs in [(set(), {1: 990, 2: 2030, 3: 2490, 4: 9000}), (set(), {}), ({3}, {2: 2400, 3: 2300}),
                                ({3, 4}, {2: 9000})]:
            self.assertEqual(expected, rivals_in(began, signs), signs)

    def test_other_copy_stays_foreign_however_often_this_one_is_restored(self):
        ancestors = {8: {1}, 9: {1, 8}, 10: {1, 8, 9}, 11: {1, 8}, 12: {1, 8, 11}}
        self.assertEqual([{9, 10}] * 3, [foreign_to(own, {9}, ancestors) for own in (8, 11, 12)])
        self.assertEqual([{11, 12}] * 2, [foreign_to(10, rivals, ancestors) for rivals in ({9, 11}, {9})])


class RestartTests(unittest.TestCase):
    def test_request_holds_only_under_the_primary_that_preceded_it(self):
        for expected, leader in [(False, {"mod_revision": "9"}), (True, {"mod_revision": "11"}), (True, {})]:
            found = Keys({"leader": leader, "restarts/n2": {"mod_revision": "10"}})
            self.assertEqual(expected, is_outdated("restarts/n2", found), leader)


class RecopyTests(unittest.TestCase):
    def test_copy_beside_a_healthy_primary_may_be_replaced(self):
        self.assertTrue(may_be_replaced("n2", keys()))

    def test_request_that_patroni_has_emptied_after_a_switchover_holds_up_no_copy(self):
        self.assertTrue(may_be_replaced("n2", keys(failover={})))

    def test_copy_that_may_be_needed_is_never_replaced(self):
        for changed in [
                {"leader": ""}, {"leader": "n2"}, {"sync": {"leader": "n1", "sync_standby": "n3,N2"}},
                {"sync": {"leader": "n2"}}, {"sync": {"leader": "n3"}}, {"config": {"pause": True}},
                {"failover": {"member": "n2"}}, {"members/n1": {"state": "starting", "role": "primary"}},
                {"members/n1": {"state": "running", "role": "replica"}}, {"keepers/n1": {"disk": "full"}},
                {"keepers/n1": {"silent": True}}, {"maintenance/n2": "true"}]:
            self.assertFalse(may_be_replaced("n2", keys(**changed)), changed)

    def test_damaged_synchronous_copy_is_replaced_unless_the_primary_is_damaged_too(self):
        sync = {"leader": "n1", "sync_standby": "n2"}
        self.assertTrue(may_be_replaced("n2", keys(sync=sync), is_damaged=True))
        self.assertFalse(may_be_replaced("n2", keys(sync=sync, **{"keepers/n1": {"damage": ["x"]}}), is_damaged=True))

    def test_replica_whose_receivers_keep_being_turned_away_does_not_count_as_streaming(self):
        recopy = Recopy()
        looks = [recopy.is_streaming({"is_replica": True, "receiver": pid}) for pid in [7, 8, None, 9, 9]]
        self.assertEqual([False, False, False, False, True], looks)

    def test_wal_is_missed_only_by_a_copy_that_is_behind_the_oldest_segment(self):
        primary = {"system": "7", "timeline": 2, "position": 0x1_0500_0000, "segment_size": 16 * MB,
                   "segments": ["000000020000000100000004", "000000020000000100000005"]}
        for expected, own, position in [
                (True, copy(), 0x1_03FF_FFFF), (False, copy(), 0x1_0400_0000), (False, copy(), 0x1_0900_0000),
                (False, copy(timeline=3), 0), (False, copy(system="8"), 0)]:
            self.assertEqual(expected, has_missed_wal({**own, "next": position}, primary), (own, position))


class FirstStartTests(unittest.TestCase):
    def test_newest_copy_leads(self):
        for older, newer in [(copy(), copy(position=101)), (copy(position=200), copy(led=True)),
                             (copy(led=True), copy(timeline=3, position=9))]:
            self.assertEqual(("n2", "n1"), (newest({"n1": older, "n2": newer}), newest({"n1": newer, "n2": older})))

    def test_crashed_primary_leads_before_a_copy_of_it_that_has_never_started(self):
        control = """Database system identifier: 7
Database cluster state: in production
Latest checkpoint location: 0/5000080
Latest checkpoint's REDO location: 0/5000028
Latest checkpoint's TimeLineID: 2
Minimum recovery ending location: 0/0
Min recovery ending loc's timeline: 0"""
        with tempfile.TemporaryDirectory() as folder, mock.patch("postgres.run", return_value=control):
            data = Path(folder)
            (data / "global").mkdir()
            (data / "global/pg_control").touch()
            primary = describe_copy("", data)
            (data / "backup_label").write_text("START WAL LOCATION: 0/5000028 (file 000000020000000000000005)\n")
            self.assertEqual("n2", newest({"n1": describe_copy("", data), "n2": primary}))

    def test_only_a_former_primary_after_a_reset_leads_while_another_copy_is_missing(self):
        leaders = [newest({"n1": {}, "n2": copy(led=led)}, is_reset) for led in (False, True) for is_reset in (False, True)]
        self.assertEqual([None, None, None, "n2"], leaders)

    def test_no_copy_leads_among_those_of_different_databases(self):
        self.assertIsNone(newest({"n1": copy(), "n2": copy(system="8")}))

    def test_access_rules_lose_only_their_comments(self):
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder, "pg_hba.conf")
            path.write_text('# all\n\nlocal\tall  all peer# own\n'
                            'host "a  #b",c all \\\n ::1/128 ldap ldapprefix="cn= x"\n')
            self.assertEqual(["local all all peer", 'host "a  #b",c all ::1/128 ldap ldapprefix="cn= x"'],
                             rules_in(path))


class LastStopTests(unittest.TestCase):
    def test_only_an_earlier_state_of_the_same_database_has_gone_back(self):
        for expected, now in [(True, copy(position=99)), (True, copy(timeline=1, position=200)), (False, copy()),
                              (False, copy(timeline=3, position=9)), (False, copy(position=9, system="8"))]:
            self.assertEqual(expected, has_gone_back(now, copy()), now)


class TimelineTests(unittest.TestCase):
    def test_timelines_of_other_copies_count_as_used(self):
        for expected, changed in [
                (2, {}), (2, {"timeline": copy(1)}), (4, {"timeline": copy(4)}), (2, {"timeline": copy(4, system="8")}),
                (4, {"history": [[1, 50, "promoted"], [3, 70, "promoted"]]}), (2, {"copies/n2": {}}),
                (102, {"copies/n2": copy()}), (3, {"copies/n2": copy(), "timeline": copy(3)})]:
            self.assertEqual(expected, last_used_timeline("n2", copy(), keys(**changed)), changed)

    def test_empty_history_files_are_removed_before_a_start_unless_a_timeline_follows_them(self):
        with tempfile.TemporaryDirectory() as folder:
            wal, link = Path(folder, "pg_wal"), Path(folder, "postgres")
            wal.mkdir()
            for number, text in (8, ""), (9, "1 0/0"), (10, ""), (11, ""):
                (wal / f"{number:08X}.history").write_text(text)
            link.symlink_to(Path(__file__).resolve().parent.parent / "src/Sidecars/EtcdGateway/Member/guarded-postgres")
            Path(f"{link}.real").symlink_to("/bin/true")
            subprocess.run([link, "-D", folder, "--config-file=postgresql.conf"], check=True)
            self.assertEqual(["00000008", "00000009"], sorted(path.stem for path in wal.iterdir()))


class SlotCopyTests(unittest.TestCase):
    def test_slot_that_was_not_taken_is_loaded_again_at_once_only_into_a_new_copy_of_the_data(self):
        slot = {"slot_name": "idle", "database": None, "active": False, "restart_lsn": "0/10", "wal_status": "reserved"}
        member, copies, loads = mock.MagicMock(node="n2"), Copies(), []
        member.primary().rows.return_value = [{"is_replica": False, "slots": []}]
        state = keys(config={"ignore_slots": IGNORED}, **{"keepers/n1": {"slots": ["idle"]}})
        with tempfile.TemporaryDirectory() as folder, mock.patch("slots.of_users", return_value={"idle": slot}), \
                mock.patch("slots.read_file", return_value=b""), mock.patch("slots.version_of", return_value="17"), \
                mock.patch("builtins.print"):
            member.data = Path(folder)
            (member.data / "pg_replslot").mkdir()
            for member.copy_id in 1, 1, 2:
                copies.follow(member, state, {"position": 100, "takes_slot": True, "decodes": False}, {})
                loads.append(member.patronictl.call_count)
        self.assertEqual([1, 1, 2], loads)


class ErrandTests(unittest.TestCase):
    def test_work_is_repeated_before_its_turn_only_for_a_new_occasion(self):
        errand, done = Errand(), []
        for occasion in "aabb":
            errand.tend(occasion, lambda occasion=occasion: done.append(occasion) or 86400)
            errand.thread.join()
        self.assertEqual(["a", "b"], done)


class StreakTests(unittest.TestCase):
    def test_any_change_begins_the_count_again(self):
        streak = Streak()
        self.assertEqual([1, 2, 1, 0, 1], [streak.add(seen) for seen in ["a", "a", "b", None, "b"]])
