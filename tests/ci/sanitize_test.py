"""Which suites CI sanitizes, and what counts as a finding."""

import contextlib
import io
import math
import pathlib
import sys
import unittest
from unittest import mock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / ".ci"))
import sanitize  # noqa: E402
from sanitize import Outcome  # noqa: E402


class Schedule(unittest.TestCase):
    def taken(self, turn, fitting):
        taken = []
        for suite in sanitize.schedule(list("abcdef"), turn, lambda: len(taken) < fitting):
            taken.append(suite)
        return "".join(taken)

    def test_begins_with_the_suite_whose_turn_it_is_and_takes_none_twice(self):
        self.assertEqual(self.taken(2, 100), "cdefab")

    def test_each_suite_gets_its_turn_though_few_fit(self):
        self.assertEqual([self.taken(turn, 2) for turn in range(7)],
                         ["ab", "bc", "cd", "de", "ef", "fa", "ab"])


class WholeRun(unittest.TestCase):
    def taken(self, commits, *named):
        answers = {"ninja": "".join(f"test_{suite}: phony\n" for suite in
                                    ("sim", "core", "tidy", "kv", "describe")),
                   "git": f"{commits}\n"}
        with (mock.patch.object(sanitize, "output_of", lambda program, *_: answers[program]),
              mock.patch.object(sanitize, "run_for", return_value=(0, "")),
              mock.patch.object(sanitize, "run_suite", return_value=[Outcome.PASSED]) as run_suite,
              contextlib.redirect_stdout(io.StringIO())):
            self.assertEqual(sanitize.main("build", "600", *named), 0)
        return [call.args[1] for call in run_suite.call_args_list]

    def test_the_number_of_commits_says_whose_turn_it_is(self):
        self.assertEqual(self.taken(6), ["kv", "sim", "core", "describe"])

    def test_named_suites_keep_their_order(self):
        self.assertEqual(self.taken(7, "sim", "core"), ["sim", "core"])


class Outcomes(unittest.TestCase):
    def outcome(self, suite, script, deadline=math.inf, longest=600):
        sanitize.LONGEST_TEST_SECONDS = longest
        with contextlib.redirect_stdout(io.StringIO()):
            return sanitize.run_test(suite, ["sh", "-c", script], deadline)

    def test_a_report_fails_a_test_that_ignores_it(self):
        report = 'echo "ERROR: AddressSanitizer: heap-use-after-free" > "${ASAN_OPTIONS##*=}.1"'
        self.assertEqual(self.outcome("app_cli", report), Outcome.FAILED)

    def test_only_a_test_that_ends_well_has_passed(self):
        self.assertEqual(self.outcome("core", "true"), Outcome.PASSED)
        self.assertEqual(self.outcome("core", "false"), Outcome.FAILED)
        self.assertEqual(self.outcome("app_cli", "false"), Outcome.NOT_CHECKED)
        self.assertEqual(self.outcome("app_cli", "kill -KILL $$"), Outcome.FAILED)
        self.assertEqual(self.outcome("core", "sleep 9999", longest=0.1), Outcome.TOO_SLOW)
        self.assertEqual(self.outcome("core", "true", deadline=0), Outcome.NOT_RUN)


unittest.main()
