"""What people stored with a release opens, and what they wrote for the last release works.

usage: promises_test.py BIN RELEASE.tar.xz [TEST…]
       promises_test.py BIN FOLDER --record     with a release's programs; see README.md
"""

import contextlib
import hashlib
import json
import os
from pathlib import Path
import re
import secrets
import subprocess
import sys
import tempfile
import time
import unittest

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from sample import sample_of  # noqa: E402

BIN, STORED = (Path(each).resolve() for each in sys.argv[1:3])
RECORD = Path(str(STORED).replace(".tar.xz", ".json"))
THEN = json.loads(RECORD.read_text()) if RECORD.is_file() else {}
LESSON = "scenarios/raft/the_leader_crashes.scenario"
RUN = "traces/the_leader_crashes.lightcone"
CALLS = {
    "scenarios": [], "protocols": [], "challenge": [], "import": ["nodes.log"],
    "run": [LESSON], "lesson": [LESSON], "sweep": [LESSON, "--crash", "leader"],
    "find": [LESSON, "--broken", "--set", "mistake=acknowledgesBeforeDurable", "--steps", "20000"],
    "show": [RUN], "stats": [RUN], "explain": [RUN], "check": [RUN], "operations": [RUN],
    "state": [RUN, "--at", "100"], "compare": [RUN, RUN], "when": [RUN, "max(term) > 1"],
}
WRITTEN = {
    "raft": ("get x", "value 3"), "paxos": ("get y", "value 2"),
    "two_phase_commit": ("read b", "b: 9"), "saga": ("get balance", "5880"),
    "replication": ("get y", "value 2"), "partitioning": ("get m", "value 2"),
    "load_balancer": ("fetch x", "backend"),
}
# The steps of the upgrade page for a scenario that needs a default of the last release.
UPGRADE_STEPS = {"paxos": "preVote=false", "replication": "minCopies=1"}


def run(program, *words):
    return subprocess.run([BIN / program, *words], capture_output=True, text=True, check=False)


def json_of(*words):
    done = run("lightcone-cli", *words, "--json")
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def flags_of(command):
    return sorted(set(re.findall(r"--[a-z][a-z-]+", run(*command.split(), "--help").stdout)))


def paths_in(value, above=""):
    if isinstance(value, list):
        for each in value:
            yield from paths_in(each, above + "[]")
    elif isinstance(value, dict):
        for key, each in value.items():
            yield f"{above}.{key}"
            yield from paths_in(each, f"{above}.{key}")


def keys_of(verb):
    return sorted(set(paths_in(json_of(verb, *CALLS[verb]))))


def content_of(file):
    """Today's code repeats the steps of a flight file, so its words and states may grow."""
    events = json_of("show", file)["events"]
    rows = [[each.get(key) for key in ("at", "kind", "node", "peer", "cause")] for each in events]
    if file.endswith(".lightcone"):
        rows += [each.get("what") for each in events]
        rows += [[each.get(key) for key in ("node", "life", "state")]
                 for each in json_of("state", file, "--at", str(len(events)))]
    digest = hashlib.sha256(json.dumps(rows, sort_keys=True).encode()).hexdigest()
    return f"{len(events)} events, {digest[:16]}"


def record():
    os.chdir(STORED)
    verbs = sorted(set(re.findall(r"^  ([a-z]+) ", run("lightcone-cli", "--help").stdout, re.M)))
    commands = ["lightcone-node", "lightcone-node init", *(f"lightcone-cli {v}" for v in verbs)]
    print(json.dumps({
        "flags": {command: " ".join(flags_of(command)) for command in commands},
        "keys": {verb: "|".join(keys_of(verb)) for verb in verbs if verb in CALLS},
        "traces": {str(file): content_of(str(file)) for file in sorted(Path().glob("traces/*"))},
    }, indent=1))


def saved_sessions():
    return sorted(Path().glob("scenarios/saved/*.scenario"))


@contextlib.contextmanager
def nodes_of(folder):
    """They get a loopback address of their own, and a new token."""
    address = f"127.75.{os.getpid() // 250 % 250}.{os.getpid() % 250 + 1}"
    token = secrets.token_hex(24)
    for config in folder.glob("*/*.toml"):
        config.write_text(config.read_text().replace("127.0.0.1", address))
        config.with_name("token").touch(0o600)
        config.with_name("token").write_text(token)
    with contextlib.ExitStack() as stack:
        for config in folder.glob("*/node.toml"):
            node = subprocess.Popen([BIN / "lightcone-node", "--config", config])
            stack.callback(stack.enter_context(node).kill)
        yield folder / "operator/cluster.toml"


def setUpModule():
    os.chdir(unittest.enterModuleContext(tempfile.TemporaryDirectory()))
    subprocess.run(["tar", "-xf", STORED], check=True)


class WrittenPrograms(unittest.TestCase):
    """Only the last release has these tests."""

    def test_verbs_keep_their_flags(self):
        for command, flags in THEN["flags"].items():
            self.assertEqual(set(flags.split()) - set(flags_of(command)), set(), command)

    def test_json_keeps_its_keys(self):
        for verb, keys in THEN["keys"].items():
            self.assertEqual(set(keys.split("|")) - set(keys_of(verb)), set(), verb)

    def test_lessons_pass(self):
        files = sorted(set(Path().glob("scenarios/*/*.scenario")) - set(saved_sessions()))
        self.assertGreater(len(files), 50)
        for file in sample_of(files):
            done = run("lightcone-cli", "run", file)
            step = UPGRADE_STEPS.get(re.search(r"^cluster (\w+)", file.read_text(), re.M)[1])
            if done.returncode and step:
                done = run("lightcone-cli", "run", file, "--set", step)
            self.assertEqual(done.returncode, 0, f"{file}\n{done.stdout}{done.stderr}")


class StoredData(unittest.TestCase):
    def test_recordings_open_whole(self):
        for file, content in THEN["traces"].items():
            self.assertEqual(content_of(file), content, file)

    def test_flights_have_their_last_states(self):
        """Also one whose recorder left them out, so that they come from today's steps."""
        for file, content in THEN["traces"].items():
            if file.endswith(".flight"):
                done = run("lightcone-cli", "state", file, "--at", content.split()[0], "--json")
                self.assertEqual(done.stderr, "", file)
                self.assertTrue(any(each.get("state") for each in json.loads(done.stdout)), file)

    def test_sessions_run(self):
        for file in saved_sessions():
            done = run("lightcone-cli", "run", file)
            # A solved puzzle violates an invariant, as it did when it was saved.
            status = 1 if re.search(r"^#: branch .* ✓ ", file.read_text(), re.M) \
                and "mistake=" in file.read_text() else 0
            self.assertEqual(done.returncode, status, f"{file}\n{done.stdout}{done.stderr}")

    def test_nodes_answer_from_their_old_data(self):
        for protocol, (request, answer) in WRITTEN.items():
            with nodes_of(Path("data", protocol)) as cluster:
                give_up = time.monotonic() + 120
                command = ["lightcone-cli", "request", cluster, *request.split()]
                while (done := run(*command)).returncode:
                    self.assertLess(time.monotonic(), give_up, done.stdout + done.stderr)
                    time.sleep(0.1)
                self.assertIn(answer, done.stdout, protocol)


if __name__ == "__main__":
    if sys.argv[3:] == ["--record"]:
        record()
    else:
        suites = ["StoredData", "WrittenPrograms"] if "flags" in THEN else ["StoredData"]
        unittest.main(argv=sys.argv[:1] + (sys.argv[3:] or suites))
