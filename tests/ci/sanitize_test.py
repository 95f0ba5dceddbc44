"""Which rooms CI sanitizes, and what counts as a finding."""

import contextlib
import io
import math
import pathlib
import subprocess
import sys
import tempfile
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / ".ci"))
import sanitize  # noqa: E402
from sanitize import Outcome  # noqa: E402


class Schedule(unittest.TestCase):
    def taken(self, changed, turn, fitting):
        taken = []
        for room in sanitize.schedule(list("abcdef"), changed, turn, lambda: len(taken) / fitting):
            taken.append(room)
        return "".join(taken)

    def test_changed_rooms_come_first_and_none_twice(self):
        self.assertEqual(self.taken("eb", 2, 100), "ebcdfa")

    def test_rooms_that_build_quickly_come_before_the_others(self):
        costs = {"cli": 30, "sim": 18, "query": 18, "core": 4, "kv": 4}
        self.assertEqual(sanitize.first_rooms(list(costs), costs.get),
                         ["core", "describe", "kv", "sim", "query", "cli"])

    def test_each_room_gets_its_turn_though_many_have_changed(self):
        runs = [self.taken("abcd", turn, 3) for turn in range(6)]
        self.assertEqual(runs, ["abc", "abc", "abc", "abd", "abe", "abf"])

    def test_a_room_has_changed_since_its_own_commit(self):
        def commit(name):
            pathlib.Path(name).parent.mkdir(parents=True)
            pathlib.Path(name).touch()
            subprocess.run("git init -q && git add . && git -c user.name=a -c user.email=a@example"
                           " -c commit.gpgsign=false commit -qm a", shell=True, check=True)
            return sanitize.output_of("git", "rev-parse", "HEAD").strip()

        rooms = ["core", "kv", "protocol_saga", "cli"]
        with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
            ledger = dict.fromkeys(rooms, commit("engine/core/a.cpp"))
            commit("engine/protocols/saga/a.h")
            ledger["kv"] = commit("engine/kv/a.cpp")
            commit("tests/app/cli/a_test.cpp")
            self.assertEqual(sanitize.changed_rooms(rooms, ledger), ["cli", "protocol_saga"])
            ledger["kv"] = "no commit of this clone"
            pathlib.Path("engine/core/a.cpp").write_text("not committed")
            self.assertEqual(sanitize.changed_rooms(rooms, ledger),
                             ["core", "cli", "kv", "protocol_saga"])


class Outcomes(unittest.TestCase):
    def outcome(self, room, script, deadline=math.inf, longest=600):
        sanitize.LONGEST_TEST_SECONDS = longest
        with contextlib.redirect_stdout(io.StringIO()):
            return sanitize.run_test(room, ["sh", "-c", script], deadline)

    def test_a_report_fails_a_test_that_ignores_it(self):
        report = 'echo "ERROR: AddressSanitizer: heap-use-after-free" > "${ASAN_OPTIONS##*=}.1"'
        self.assertEqual(self.outcome("cli", report), Outcome.FAILED)

    def test_only_a_test_that_ends_well_has_passed(self):
        self.assertEqual(self.outcome("core", "true"), Outcome.PASSED)
        self.assertEqual(self.outcome("core", "false"), Outcome.FAILED)
        self.assertEqual(self.outcome("cli", "false"), Outcome.NOT_JUDGED)
        self.assertEqual(self.outcome("cli", "kill -KILL $$"), Outcome.FAILED)
        self.assertEqual(self.outcome("core", "sleep 9999", longest=0.1), Outcome.TOO_SLOW)
        self.assertEqual(self.outcome("core", "true", deadline=0), Outcome.NOT_RUN)


unittest.main()
