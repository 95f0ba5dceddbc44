#!/usr/bin/env python3
"""Runs the tests of some suites under the address sanitizer, within a fixed time.

Usage: .ci/sanitize.py BUILD_FOLDER SECONDS [ROOM...]

It begins with the suite whose turn it is, which moves on with each commit, and takes the following
ones until the time is used. Rooms that are named are taken in that order.

The exit status is 1 after a finding, and 77 if no suite was run to its end.
"""

import enum
import json
import os
import random
import re
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

JOBS = len(os.sched_getaffinity(0))

# The build is not optimised. Longer tests are left to `.ci/run all`, whose build is.
LONGEST_TEST_SECONDS = 10

# Their nodes run in real time, and this build can be too slow for their time-outs.
REAL_TIME_SUITES = {"app_cli", "app_node", "real_cluster", "real_programs", "real_systems"}


class Outcome(enum.Enum):
    PASSED = "passed"
    FAILED = "FAILED"
    TOO_SLOW = "stopped as too slow"
    NOT_CHECKED = "failed in real time without a sanitizer's report"
    NOT_RUN = "not run"


def output_of(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout


def schedule(suites: list[str], turn: int, has_time: Callable[[], bool]) -> Iterator[str]:
    """Gives each suite at most once, until the time is used."""
    first = turn % len(suites)
    for suite in suites[first:] + suites[:first]:
        if has_time():
            yield suite


def run_for(seconds: float, command: list[str], environment: dict[str, str] | None = None,
            folder: str | None = None) -> tuple[int | None, str]:
    """The command's status and output. A command that was stopped has no status."""
    with tempfile.TemporaryFile("w+", errors="replace") as output:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                   env=environment, cwd=folder, start_new_session=True)
        status = None
        try:
            with suppress(subprocess.TimeoutExpired):
                status = process.wait(seconds)
        finally:
            # Ninja needs the first signal to end its compilers.
            for ending in signal.SIGTERM, signal.SIGKILL:
                with suppress(ProcessLookupError, subprocess.TimeoutExpired):
                    os.killpg(process.pid, ending)
                    process.wait(5)
        output.seek(0)
        return status, output.read()


def run_test(suite: str, command: list[str], deadline: float) -> Outcome:
    if time.monotonic() >= deadline:
        return Outcome.NOT_RUN
    with tempfile.TemporaryDirectory() as folder:
        # Reports go to files, because a test may hide the output of the programs that it starts.
        options = {name: f"{os.environ.get(name, '')}:log_path={folder}/sanitizer"
                   for name in ("ASAN_OPTIONS", "UBSAN_OPTIONS")}
        status, output = run_for(LONGEST_TEST_SECONDS, command, os.environ | options, folder)
        reports = "".join(file.read_text(errors="replace")
                          for file in Path(folder).glob("sanitizer.*"))
    if re.search(r"ERROR: \w+Sanitizer: |runtime error: ", reports):
        outcome = Outcome.FAILED
    elif status == 0:
        return Outcome.PASSED
    elif status is None:
        outcome, output = Outcome.TOO_SLOW, ""
    else:
        # GoogleTest ends with 1 after a failed expectation. Any other status is a crash.
        is_excused = status == 1 and suite in REAL_TIME_SUITES
        outcome = Outcome.NOT_CHECKED if is_excused else Outcome.FAILED
    print(f"{outcome.value}: {' '.join(command)}\n{output[-3000:]}{reports[:12000]}".rstrip())
    return outcome


def run_suite(build: str, suite: str, turn: int, deadline: float) -> list[Outcome]:
    tests = json.loads(output_of("ctest", "--test-dir", build, "--show-only=json-v1"))["tests"]
    listed = [test for test in tests
              if any(word.endswith(f"/bin/test_{suite}") for word in test.get("command", []))]
    # Of a suite that does not fit into the time, each commit runs another part.
    random.Random(turn).shuffle(listed)
    with ThreadPoolExecutor(JOBS) as pool:
        return list(pool.map(lambda test: run_test(suite, test["command"], deadline), listed))


def main(build: str, seconds: str, *named: str) -> int:
    deadline = time.monotonic() + float(seconds)
    targets = output_of("ninja", "-C", build, "-t", "targets", "all")
    built = set(re.findall(r"^test_(\w+): phony$", targets, re.M))
    suites = list(named) or sorted(built - {"tidy"})
    turn = int(output_of("git", "rev-list", "--count", "HEAD"))
    os.environ.setdefault("LIGHTCONE_TURN", str(turn))  # for the samples of sweeps
    queue = schedule(suites, 0 if named else turn, lambda: time.monotonic() < deadline)
    finished = []
    failed = False
    # A suite's tests are one compilation, so each core builds another suite.
    while batch := [suite for _, suite in zip(range(JOBS), queue)]:
        status, output = run_for(deadline - time.monotonic(),
                                 ["ninja", "-C", build, *(f"test_{suite}" for suite in batch)])
        if status or re.search(r":\d+:\d+: warning: ", output):
            print(re.sub(r"(?m)^\[\d+/\d+\].*\n", "", output)[:12000])
            return 1
        for suite in batch if status == 0 else []:
            outcomes = run_suite(build, suite, turn, deadline)
            print(f"{suite}: " + ", ".join(f"{outcomes.count(each)} {each.value}"
                                           for each in Outcome if each in outcomes), flush=True)
            if Outcome.FAILED in outcomes or not outcomes:
                failed = True
            elif Outcome.NOT_RUN not in outcomes and Outcome.PASSED in outcomes:
                finished.append(suite)
    if left := [suite for suite in suites if suite not in finished]:
        print("left for another run:", *left)
    return 1 if failed else 0 if finished else 77


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 2 else __doc__)
