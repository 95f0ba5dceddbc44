"""Upgrades real nodes of each protocol from release 0.8, one by one and under load.

While the releases are mixed, `status` must report a healthy cluster, and `request` and `load` must
succeed, from the command lines of both releases. At the end, each acknowledged write must be
readable, and the history of the load must be linearizable where the protocol promises that.
The programs of release 0.8 are not in the repository, so ctest does not run this.

usage: rolling_upgrade.py OLD_BIN NEW_BIN [MODE…]
"""

import contextlib
import itertools
import json
import pathlib
import re
import signal
import subprocess
import sys
from collections.abc import Iterator

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "app" / "node"))
from older_disks_storm import MODES, PATIENCE, Cluster, until  # noqa: E402

MODES["load_balancer"] = ["load_balancer"]
LINEARIZABLE = {"raft", "paxos", "primary", "chain", "partitioning"}
MIXES = {
    "two_phase_commit": "{transact [write a 1, write b 1]}:1",
    "saga": "{start mark {key=load}}:1",
    "load_balancer": "fetch:1",
}


class RememberingCluster(Cluster):
    last_output = ""

    def cli(self, verb: str, *words: str) -> subprocess.CompletedProcess[str]:
        answer = super().cli(verb, *words)
        self.last_output = answer.stdout
        return answer


class Upgrade:
    def __init__(self, stack: contextlib.ExitStack, old: pathlib.Path, new: pathlib.Path,
                 mode: str) -> None:
        self.old, self.new, self.mode = old, new, mode
        self.cluster = RememberingCluster(stack, old, mode)
        self.file = self.cluster.folder / "c/operator/cluster.toml"
        self.history = self.cluster.folder / "history.edn"
        self.keys: list[str] = []
        self.numbers = itertools.count()
        if mode == "paxos":
            # Without the setting, only the upgraded nodes use pre-vote.
            for name in self.cluster.names:
                config = self.cluster.config(name)
                config.write_text(re.sub(r"preVote = .*\n", "", config.read_text()))

    def load_options(self) -> list[str]:
        return ["--mix", MIXES.get(self.mode, "put:1 get:1"), "--clients", "2", "--timeout", "60s"]

    @contextlib.contextmanager
    def load(self) -> Iterator[None]:
        """Runs the old release's load, as an application that has not been upgraded."""
        history = ["--history", str(self.history)] if self.mode in LINEARIZABLE else []
        with subprocess.Popen(
                [self.old / "lightcone-cli", "load", self.file, *self.load_options(), *history,
                 "--rate", "40/s", "--duration", "3600s", "--json"],
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as process:
            try:
                yield
                assert process.poll() is None, "the load has ended early"
                process.send_signal(signal.SIGINT)
                result = json.loads(process.communicate(timeout=PATIENCE)[0])
            finally:
                process.kill()
        assert result["succeeded"] > 0 and result["unknown"] == 0, result
        print(f"  the load: {result['succeeded']} succeeded, {result['failed']} failed, "
              f"{result['refused']} refused; longest gap {result['longestGap'] / 1e9:.1f} s")

    def succeed(self, verb: str, *words: str) -> None:
        answer = self.cluster.cli(verb, *words)
        assert answer.returncode == 0, f"{self.cluster.programs}: {verb}: {answer.stdout}"

    def write(self) -> bool:
        """Returns false for a transaction that was aborted or compensated, as after a timeout."""
        key = f"key{next(self.numbers):03}"
        if self.cluster.write(key, 30):
            self.keys.append(key)
            return True
        output = self.cluster.last_output
        assert re.search("Aborted|compensated", output), f"{key} was not acknowledged: {output}"
        print(f"  {key}: {output.strip()}")
        return False

    def use_both_command_lines(self) -> None:
        cluster = self.cluster
        for cluster.programs in (self.old, self.new):
            try:
                until(lambda: cluster.cli("status").returncode == 0, "the cluster is healthy")
            except AssertionError as error:
                error.add_note(cluster.last_output)
                raise
            if self.mode == "load_balancer":
                self.succeed("request", "fetch page", "--timeout", "30s")
            else:
                until(self.write, "a write is acknowledged")
            self.succeed("load", *self.load_options(), "--operations", "10")

    def run(self, reverse: bool) -> None:
        cluster = self.cluster
        cluster.start(cluster.names)
        self.use_both_command_lines()
        with self.load():
            for name in sorted(cluster.names, reverse=reverse):
                cluster.stop([name], signal.SIGTERM)
                cluster.programs = self.new
                cluster.start([name])
                assert cluster.runs(name), cluster.log(name)
                self.use_both_command_lines()
        lost = [key for key in self.keys if not cluster.is_readable(key)]
        assert not lost and not cluster.refused(), f"lost {lost}"
        if self.mode in LINEARIZABLE:
            verdict = cluster.run("lightcone-cli", "check", self.history)
            assert verdict.returncode == 0, verdict.stdout


def main() -> None:
    old, new = (pathlib.Path(each).resolve() for each in sys.argv[1:3])
    for mode, reverse in itertools.product(sys.argv[3:] or MODES, [False, True]):
        print(f"{mode}, from its {'last' if reverse else 'first'} node", flush=True)
        with contextlib.ExitStack() as stack:
            Upgrade(stack, old, new, mode).run(reverse)


main()
