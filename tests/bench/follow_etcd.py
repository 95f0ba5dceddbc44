#!/usr/bin/env python3
"""Follows the logs of three etcd members through ssh, rotates them and kills the leader.
Fails unless `watch` names each new leader within two seconds of its line. All stays on loopback.
Needs etcd, ssh and sshd; run it as an ordinary user."""

import argparse
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import IO, Any

NODES = ["n1", "n2", "n3"]
LIMIT = 2.0


def wait_for(what: str, condition: Callable[[], Any]) -> Any:
    end = time.monotonic() + 40
    while not (result := condition()):
        if time.monotonic() > end:
            sys.exit(f"gave up waiting for {what}")
        time.sleep(0.01)
    return result


class Bench(ExitStack):
    def __init__(self, port: int) -> None:
        super().__init__()
        self.port = port
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.members: dict[str, subprocess.Popen[str]] = {}
        self.wins: list[tuple[float, str, str]] = []  # time, node, term
        self.printed: list[tuple[float, str]] = []

    def start(self, words: list[str], on_line: Callable[[str], None]) -> subprocess.Popen[str]:
        def pump(output: IO[str]) -> None:
            for line in output:
                on_line(line)

        process = subprocess.Popen(words, cwd=self.folder, text=True, stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        thread = threading.Thread(target=pump, args=[process.stdout], daemon=True)
        thread.start()
        self.callback(thread.join, 1)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def configure_ssh(self) -> None:
        at = self.folder
        for key in ("host", "user"):
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(at / key)],
                           check=True)
        (at / "known").write_text("bench " + (at / "host.pub").read_text())
        (at / "sshd_config").write_text(
            f"ListenAddress 127.0.0.1:{self.port}\nHostKey {at}/host\nPidFile none\n"
            f"AuthorizedKeysFile {at}/user.pub\nAuthenticationMethods publickey\n"
            "StrictModes no\nDisableForwarding yes\nPermitUserRC no\nLogLevel ERROR\n")
        (at / "ssh_config").write_text(
            f"HostName 127.0.0.1\nPort {self.port}\nIdentityFile {at}/user\nIdentitiesOnly yes\n"
            f"IdentityAgent none\nHostKeyAlias bench\nUserKnownHostsFile {at}/known\n"
            "BatchMode yes\n")

    def start_member(self, node: str) -> None:
        def url(name: str, offset: int) -> str:
            return f"http://127.0.0.1:{self.port + offset + NODES.index(name)}"

        def log(line: str) -> None:  # etcd 3.4 cannot reopen a log itself
            with open(self.folder / f"{node}.log", "a") as file:
                file.write(line)
            if win := re.search(r"became leader at term (\d+)", line):
                self.wins.append((time.monotonic(), node, win[1]))

        self.members[node] = self.start(
            ["etcd", f"--name={node}", "--logger=zap", "--log-outputs=stderr",
             f"--listen-peer-urls={url(node, 1)}", f"--initial-advertise-peer-urls={url(node, 1)}",
             f"--listen-client-urls={url(node, 4)}", f"--advertise-client-urls={url(node, 4)}",
             "--initial-cluster=" + ",".join(f"{each}={url(each, 1)}" for each in NODES)], log)

    def hear(self, line: str) -> None:
        self.printed.append((time.monotonic(), line))
        print("  |", line, end="", flush=True)

    def shown(self, pattern: str) -> float:
        return float(wait_for(f"'{pattern}'", lambda: next(
            (at for at, line in self.printed if re.search(pattern, line)), None)))

    def leader_shown(self) -> tuple[float, float]:
        """When the newest leader logged its win, and when watch named it."""
        logged, node, term = self.wins[-1]
        return logged, self.shown(rf"{node} won term {term}\b")

    def failover(self, number: int) -> float:
        wins, leader = len(self.wins), self.wins[-1][1]
        killed = time.monotonic()
        self.members[leader].kill()
        for node in NODES:
            log = self.folder / f"{node}.log"
            log.rename(f"{log}.{number}")
            log.touch()
        wait_for("an election", lambda: len(self.wins) > wins)
        logged, shown = self.leader_shown()
        print(f"kill {number}: etcd elected after {logged - killed:.2f} s, "
              f"and watch named the leader {shown - logged:.2f} s later", flush=True)
        self.start_member(leader)
        time.sleep(4)
        return shown - logged


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=Path, help="the folder of lightcone-cli")
    parser.add_argument("--sshd", default=shutil.which("sshd") or "/usr/sbin/sshd")
    parser.add_argument("--port", type=int, default=25100, help="the first of seven")
    parser.add_argument("--kills", type=int, default=5)
    given = parser.parse_args()
    with Bench(given.port) as bench:
        bench.configure_ssh()
        for node in NODES:
            bench.start_member(node)
        bench.start([str(given.bin.resolve() / "lightcone-cli"), "watch"] + [
            f"--command={node}=ssh -F ssh_config {node} tail -n +1 -F {bench.folder}/{node}.log"
            for node in NODES], bench.hear)
        bench.shown("Connection refused")  # the hosts are late
        bench.start([given.sshd, "-D", "-e", "-f", f"{bench.folder}/sshd_config"], print)
        for node in NODES:
            bench.shown(f"{node}: following")
        wait_for("the first leader", lambda: bench.wins)
        bench.leader_shown()
        slowest = max(bench.failover(number + 1) for number in range(given.kills))
    print(f"slowest: {slowest:.2f} s, limit: {LIMIT:.0f} s")
    sys.exit(slowest > LIMIT)


main()
