"""Restores any subset of older copies on real nodes, with restarts between.

Once all nodes have met, each acknowledged write must be readable, or an alarm must stand and a disk
must still have the write. The only exception is a write whose last copy was overwritten by the
storm. After an alarm, the manual's way out must work.

usage: older_disks_storm.py BIN [MODE…]
LIGHTCONE_SEEDS is the number of storms for each mode (1), and LIGHTCONE_SEED runs only that one.
Below 1, it is the share of the modes.
A seed fixes the acts, but not their timing.
"""

import contextlib
import math
import os
import pathlib
import random
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "support"))
from sample import sample_of  # noqa: E402

SAGA = ("script=service left n=0 service right m=0 saga mark(key) "
        "step one on left: add key 1 undo take key 1 step two on right: add key 1 pivot")
MODES = {
    "raft": ["raft", "--nodes", "3"],
    "paxos": ["paxos", "--nodes", "3"],
    "primary": ["replication", "--nodes", "3"],
    "chain": ["replication", "--nodes", "3", "--set", "strategy=chain"],
    "quorum": ["replication", "--nodes", "3", "--set", "strategy=quorum"],
    "partitioning": ["partitioning", "--nodes", "2", "--set", "routers=1"],
    "two_phase_commit": ["two_phase_commit", "--set", "participants=2"],
    "saga": ["saga", "--set", SAGA],
}
WITH_A_SURVIVOR = {"raft", "paxos", "primary", "chain", "quorum"}
PATIENCE = 120  # Seconds. It ends a hang, and is no measure of speed.


def claim_ports(stack):
    """Holds a base port in the way of cluster::PortRange, so that other tests keep away."""
    for base in random.SystemRandom().sample(range(15_000, 31_000, 200), 80):
        with contextlib.suppress(OSError):
            stack.enter_context(socket.socket()).bind(("127.0.0.1", base))
            for port in [*range(base + 1, base + 9), *range(base + 101, base + 109)]:
                socket.create_server(("127.0.0.1", port)).close()
            return base
    raise AssertionError("expected free ports")


def until(condition, what):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline, f"expected that {what}"
        time.sleep(0.1)


class Cluster:
    def __init__(self, stack, programs, mode):
        self.programs, self.mode, self.processes = programs, mode, {}
        self.folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.run("lightcone-node", "init", "--no-tls", "--dir", self.folder / "c", "--base-port",
                 claim_ports(stack), "--protocol", *MODES[mode]).check_returncode()
        self.names = sorted(each.parent.name for each in self.folder.glob("c/*/node.toml"))
        stack.callback(self.stop, self.names)

    def run(self, program, *words):
        return subprocess.run([self.programs / program, *map(str, words)], text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, timeout=2 * PATIENCE)

    def config(self, name):
        return self.folder / "c" / name / "node.toml"

    def data(self, name):
        return self.folder / "c" / name / "data"

    def repair(self, verb, name, *words):
        return self.run("lightcone-node", verb, "--yes", "--config", self.config(name), *words)

    def cli(self, verb, *words):
        return self.run("lightcone-cli", verb, self.folder / "c/operator/cluster.toml", *words)

    def runs(self, name):
        return name in self.processes and self.processes[name].poll() is None

    def log(self, name):
        return (self.folder / f"{name}.log").read_text()

    def start(self, names):
        names = [name for name in names if not self.runs(name)]
        for name in names:
            with open(self.folder / f"{name}.log", "w") as log:
                self.processes[name] = subprocess.Popen(
                    [self.programs / "lightcone-node", "--config", self.config(name)],
                    stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        until(lambda: all(" serving " in self.log(name) or not self.runs(name) for name in names),
              "the nodes start")

    def stop(self, names, how=signal.SIGKILL):
        ending = [self.processes[name] for name in names if self.runs(name)]
        for process in ending:
            process.send_signal(how)
        for process in ending:
            process.wait(PATIENCE)

    def refused(self):
        """The nodes that have ended by themselves. Only a refusal may do that."""
        ended = [name for name in self.names if not self.runs(name)]
        for name in ended:
            assert self.processes[name].returncode == 2, f"{name} has failed:\n{self.log(name)}"
        return ended

    def copies(self, names):
        """As snapshots of the machines' disks at one moment, which no process notices."""
        processes = [self.processes[name] for name in names if self.runs(name)]
        for process in processes:
            process.send_signal(signal.SIGSTOP)
            with contextlib.suppress(ChildProcessError):
                os.waitid(os.P_PID, process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        targets = {name: pathlib.Path(tempfile.mkdtemp(dir=self.folder)) / "data" for name in names}
        for name, target in targets.items():
            shutil.copytree(self.data(name), target, ignore=shutil.ignore_patterns("spare*"))
        for process in processes:
            process.send_signal(signal.SIGCONT)
        return targets

    def copy(self, name):
        return self.copies([name])[name]

    def keys_of(self, name):
        copy = self.copy(name)
        if self.mode == "saga":
            dump = self.repair("inspect", name, "--data", copy, "--dump").stdout
            text = "" if name == "orchestrator" else dump
        else:
            file = copy.parent / "keys"
            self.repair("snapshot", name, "--data", copy, "--output", file)
            text = file.read_text("latin-1") if file.exists() else ""
        shutil.rmtree(copy.parent)
        return set(re.findall(r"key\d{3}", text))

    def write(self, key, seconds):
        words, done = {
            "saga": (f"start mark {{key={key}}}", "completed"),
            "two_phase_commit": (f"transact [add {key}a 1, add {key}b 1]", "Committed"),
        }.get(self.mode, (f"put {key} 1", ""))
        answer = self.cli("request", words, "--timeout", f"{seconds}s")
        return answer.returncode == 0 and done in answer.stdout

    def is_readable(self, key):
        """A transaction must be there on both of its nodes."""
        if self.mode == "two_phase_commit":
            answer = self.cli("request", f"transact [read {key}a, read {key}b]", "--timeout", "30s")
            return all(f"{key}{owner}: 1" in answer.stdout for owner in "ab")
        where = [["--node", "left"], ["--node", "right"]] if self.mode == "saga" else [[]]
        return all("value 1" in self.cli("request", f"get {key}", *node, "--timeout", "30s").stdout
                   for node in where)


class Storm:
    def __init__(self, cluster, seed):
        self.cluster, self.dice = cluster, random.Random(f"{cluster.mode} {seed}")
        self.acts = []
        self.keys = 0
        self.acknowledged = []
        self.copies = {name: [] for name in cluster.names}  # with the number acknowledged by then
        self.too_early = {name: set() for name in cluster.names}
        self.gone = set()

    def some(self, names, chance):
        return [name for name in names if self.dice.random() < chance]

    def write(self, count, seconds=2):
        for _ in range(count):
            self.keys += 1
            key = f"key{self.keys:03}"
            if not self.cluster.write(key, seconds):
                return False
            self.acknowledged.append(key)
            self.acts.append(f"write {key}")
        return True

    def start(self, names):
        self.acts.append(f"start {names}")
        self.cluster.start(names)

    def stop(self, names):
        how = self.dice.choice([signal.SIGKILL, signal.SIGTERM])
        self.acts.append(f"{how.name} {names}")
        self.cluster.stop(names, how)

    def restore(self, names):
        cluster = self.cluster
        for name in names:
            copy, count = self.dice.choice(self.copies[name])
            self.acts.append(f"restore {name} from after {count} writes")
            shutil.rmtree(cluster.data(name))
            shutil.copytree(copy, cluster.data(name))
            # What a copy had before it was acknowledged is no acknowledged write there.
            self.too_early[name] |= set(self.acknowledged[count:])
        left = set().union(*(cluster.keys_of(name) - self.too_early[name]
                             for name in cluster.names))
        self.gone |= set(self.acknowledged) - left

    def rage(self):
        names = self.cluster.names
        restored = self.dice.sample(names, self.dice.randint(1, len(names)))
        others = [name for name in names if name not in restored]
        absent = self.some(others, 0.3)[:1]
        self.stop(absent)
        for name in restored:
            self.acts.append(f"copy {name}")
            self.copies[name].append((self.cluster.copy(name), len(self.acknowledged)))
            self.write(int(self.dice.random() < 0.2))
        restarted = self.some(restored, 0.2)
        self.stop(restarted)
        self.start(restarted)
        self.write(self.dice.randint(1, 2))
        self.stop(restored + self.some(others, 0.9))
        self.restore(restored)
        for _ in range(self.dice.randint(1, 3)):
            early = [name for name in self.some(others, 0.1) if name not in absent]
            self.start(self.some(restored + absent, 0.9) + early)
            self.write(self.dice.randint(3, 8))
            self.stop(self.some(names, 0.8))

    def meet(self):
        """Starts all nodes. Returns the status if an alarm stands, and nothing if all is well."""
        self.start(self.cluster.names)
        status = None

        def has_settled():
            nonlocal status
            status = self.cluster.cli("status")
            return (status.returncode == 0 or self.cluster.refused()
                    or re.search("it ignores|it refuses|two histories", status.stdout))

        until(has_settled, "the nodes meet")
        self.write(1)  # so that a leader erases what it would erase
        until(has_settled, "the nodes stay together")
        return status.stdout if status.returncode != 0 or self.cluster.refused() else None

    def judge(self, alarm):
        cluster = self.cluster
        wanted = [key for key in self.acknowledged if key not in self.gone]
        if alarm:
            assert cluster.cli("status").returncode == 1, "expected an alarm"
            kept = set().union(*map(cluster.keys_of, cluster.names))
            lost = [key for key in wanted if key not in kept]
        else:
            lost = [key for key in wanted if not cluster.is_readable(key)]
        assert not lost, f"lost {lost} under {alarm or 'healthy'}"
        return len(wanted)

    def choose_a_side(self):
        cluster = self.cluster
        cluster.stop(cluster.names)
        survivor = self.dice.choice([name for name in cluster.names if name != "monitor"])
        self.acts.append(f"recover {survivor}")
        kept = cluster.keys_of(survivor) & set(self.acknowledged)
        cluster.repair("recover", survivor).check_returncode()
        for name in set(cluster.names) - {survivor}:
            shutil.rmtree(cluster.data(name))
            cluster.repair("replace", name).check_returncode()
        cluster.start(cluster.names)
        until(lambda: cluster.cli("status").returncode == 0, "the chosen side is healthy")
        assert all(map(cluster.is_readable, kept)), f"expected all writes of {survivor}"

    def lift_marks(self):
        cluster = self.cluster

        def all_take_part():
            for name in cluster.refused():
                self.acts.append(f"unmark {name}")
                cluster.repair("unmark", name).check_returncode()
                cluster.start([name])
            status = cluster.cli("status").stdout
            return not re.search("unreachable|ignores|refuses|not reached|no connection", status)

        until(all_take_part, "all nodes take part again")

    def run(self):
        assert not self.meet() and self.write(1, PATIENCE), "expected a healthy cluster"
        judged, alarm = 0, None
        for _ in range(2):
            self.rage()
            alarm = self.meet()
            judged = self.judge(alarm)
            if alarm:
                can_choose = self.cluster.mode in WITH_A_SURVIVOR
                (self.choose_a_side if can_choose else self.lift_marks)()
                break
        return (f"{'alarm' if alarm else 'healthy'}, {judged} writes kept, "
                f"{len(self.gone)} without a copy")


def refuse_copies_without_ancestries(programs):
    """Directories of release 0.5 have only counts, which older copies catch up with."""
    with contextlib.ExitStack() as stack:
        cluster = Cluster(stack, programs, "raft")
        restored = ["n2", "n3"]
        cluster.start(cluster.names)
        assert cluster.write("key001", PATIENCE)
        # A later copy could know more records of the earlier one, and would refuse it at once.
        copies = cluster.copies(restored)
        for number in range(2, 12):
            assert cluster.write(f"key{number:03}", PATIENCE)
        # Each node reports its records before the hash that this waits for.
        until(lambda: re.search(r"n1, n2 and n3 had the same data at entry (1[2-9]|[2-9]\d)",
                                cluster.cli("status").stdout), "all nodes have all writes")
        cluster.stop(cluster.names, signal.SIGTERM)
        for name in restored:
            shutil.rmtree(cluster.data(name))
            shutil.copytree(copies[name], cluster.data(name))
        for name in cluster.names:
            (cluster.data(name) / "ancestry").unlink()
        cluster.start(restored)
        for number in range(100, 130):
            assert cluster.write(f"key{number}", PATIENCE)
        cluster.stop(restored)
        cluster.start(cluster.names)
        until(lambda: cluster.refused() == restored, "the older copies are refused")
        assert "key011" in cluster.keys_of("n1"), "expected the last copy of a write"


def main(programs, *modes):
    only = os.environ.get("LIGHTCONE_SEED")
    count = math.ceil(float(os.environ.get("LIGHTCONE_SEEDS", 1)))
    failures = 0
    for seed in [int(only)] if only else range(1, count + 1):
        for mode in modes or sample_of(MODES):
            with contextlib.ExitStack() as stack:
                storm = Storm(Cluster(stack, pathlib.Path(programs).resolve(), mode), seed)
                try:
                    print(f"{mode}, seed {seed}: {storm.run()}", flush=True)
                except (AssertionError, subprocess.CalledProcessError) as error:
                    failures += 1
                    print(f"{mode}, seed {seed}: FAILED: {error}", getattr(error, "output", ""),
                          *storm.acts, storm.cluster.cli("status").stdout, sep="\n  ", flush=True)
    if "raft" in (modes or MODES):
        refuse_copies_without_ancestries(pathlib.Path(programs).resolve())
    return 1 if failures else 0


if __name__ == "__main__":
    if len(sys.argv) < 2 or not set(sys.argv[2:]) <= set(MODES):
        sys.exit(f"{__doc__}modes: {' '.join(MODES)}")
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the nodes end too
    sys.exit(main(*sys.argv[1:]))
