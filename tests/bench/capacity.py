#!/usr/bin/env python3
"""Measures three real nodes on loopback, and prints a Markdown table.

limits: the leader's processor time for each step, and the bytes that it sends in a second of
        processor time. These are the settings cpuTime and nodeBandwidth of a new run.
links:  the greatest throughput behind links of limited rates, real and simulated. The exit status
        is 1 if they differ by more than 25 %.
"""

import argparse
import contextlib
import json
import socket
import subprocess
import sys
import tempfile
import threading
import time
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

HOST = "127.0.0.1"
BEHIND_PROXY = 20  # added to a peer port
WARM_UP = 2  # seconds
ANSWER_TIMEOUT = "5s"


def output_of(*command: object, check: bool = True) -> str:
    return subprocess.run([str(word) for word in command], check=check, text=True,
                          stdout=subprocess.PIPE, timeout=600).stdout


def carry(source: socket.socket, target: socket.socket, rate: int) -> None:
    due = 0.0
    with contextlib.suppress(OSError):
        while data := source.recv(max(rate // 100, 1)):
            # The credit makes up for sleeps that end late.
            due = max(due, time.monotonic() - 0.02) + len(data) / rate
            time.sleep(max(due - time.monotonic(), 0))
            target.sendall(data)
    for end in source, target:
        with contextlib.suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)


def serve_proxy(server: socket.socket, port: int, rate: int) -> None:
    """Each direction of each connection carries `rate` bytes a second."""
    with contextlib.suppress(OSError):
        while True:
            caller = server.accept()[0]
            try:
                node = socket.create_connection((HOST, port))
            except OSError:
                caller.close()
                continue
            for source, target in (caller, node), (node, caller):
                target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                threading.Thread(target=carry, args=(source, target, rate), daemon=True).start()


class Cluster:
    def __init__(self, options: argparse.Namespace, folder: Path) -> None:
        self.options = options
        self.folder = folder
        self.pids: dict[str, int] = {}
        self.parameters: dict[str, Any] = {}

    def ask(self, verb: str, *arguments: object, check: bool = True) -> Any:
        return json.loads(output_of(self.options.bin / "lightcone-cli", verb,
                                    self.folder / "operator/cluster.toml", "--json", *arguments,
                                    check=check and verb != "status") or "{}")

    def leader(self) -> Any:
        for _ in range(60):
            for member in self.ask("status").get("members", []):
                if (member.get("status") or {}).get("leads"):
                    return member
            time.sleep(0.5)
        sys.exit("the cluster has no leader after 30 s")

    def load(self, clients: int, length: int, *more: object) -> Any:
        return self.ask("load", "--clients", clients, "--length", length, "--mix", "put:1",
                        "--answer-timeout", ANSWER_TIMEOUT, "--timeout", "30s", *more)

    def cost(self, clients: int, length: int, operations: int) -> tuple[float, int]:
        """The leader's processor seconds in all threads, and its requests and messages."""
        def reading() -> tuple[str, float, int]:
            leader = self.leader()
            threads = Path(f"/proc/{self.pids[leader['name']]}/task").glob("*/schedstat")
            return (leader["name"], sum(int(each.read_text().split()[0]) for each in threads) / 1e9,
                    leader["status"]["requests"] + leader["status"]["messages"])

        before = reading()
        done = self.load(clients, length, "--operations", operations)["succeeded"]
        after = reading()
        if before[0] != after[0] or done != operations:
            sys.exit("the leader changed or requests failed during the measurement")
        return after[1] - before[1], after[2] - before[2]


@contextlib.contextmanager
def started(options: argparse.Namespace, protocol: str, rate: int = 0, round_trip: str = "150ms",
            limits_clients: bool = True) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory() as top, contextlib.ExitStack() as stack:
        cluster = Cluster(options, Path(top) / "cluster")
        program = options.bin / "lightcone-node"
        output_of(program, "init", "--dir", cluster.folder, "--protocol", protocol, "--nodes", 3,
                  "--host", HOST, "--base-port", options.port, "--round-trip", round_trip)
        for file in sorted(cluster.folder.glob("*/node.toml")):
            name = file.parent.name
            config = tomllib.loads(file.read_text())
            cluster.parameters = config.get("parameters", {})
            if rate:
                peer = next(each["peer"] for each in config["member"] if each["name"] == name)
                port = int(peer.split(":")[1])
                text = file.read_text()
                if limits_clients:
                    front, back = port, port + BEHIND_PROXY
                    text += f'\n[listen]\npeer = "{HOST}:{back}"\n'
                else:  # Clients prefer the addresses in their own file, which stay direct.
                    front, back = port + BEHIND_PROXY, port
                    for other in {each["peer"] for each in config["member"]} - {peer}:
                        proxy = int(other.split(":")[1]) + BEHIND_PROXY
                        text = text.replace(f'"{other}"', f'"{HOST}:{proxy}"')
                file.write_text(text)
                server = stack.enter_context(socket.create_server((HOST, front)))
                stack.callback(server.shutdown, socket.SHUT_RDWR)
                threading.Thread(target=serve_proxy, args=(server, back, rate), daemon=True).start()
            log = stack.enter_context(open(Path(top) / f"{name}.log", "w"))
            node = stack.enter_context(
                subprocess.Popen([program, "--config", file], stdout=log, stderr=log))
            stack.callback(node.kill)
            cluster.pids[name] = node.pid
        cluster.leader()
        yield cluster


def simulated(cluster: Cluster, protocol: str, rate: int, clients: int) -> float:
    options = cluster.options
    settings = " ".join(f"{key}={json.dumps(value)}" for key, value in cluster.parameters.items())
    start = 10  # seconds, for the first election
    lines = [f"cluster {protocol} {settings} clients={clients} latency=100us..300us "
             f"clientTimeout={ANSWER_TIMEOUT} clientPatience=30s",
             *(f"link {one} {other} bandwidth={rate}B/s"
               for one in cluster.pids for other in cluster.pids if one < other),
             f'at {start}s load rate=max mix="put:1" length={options.length}',
             f"run {WARM_UP + options.seconds}s"]
    file = cluster.folder / "twin.scenario"
    file.write_text("\n".join(lines) + "\n")
    query = f"kind == reply and answer == done and time > {start + WARM_UP}s"
    events = output_of(options.bin / "lightcone-cli", "show", file, "--where", query, "--json",
                       check=False)
    return len(json.loads(events)["events"]) / float(options.seconds)


def measure_limits(options: argparse.Namespace) -> bool:
    print("| protocol | processor time for a step | sent in a second of processor time |")
    print("|---|---|---|")
    length, writes, followers = 50_000, 500, 2
    for protocol in options.protocols:
        with started(options, protocol) as cluster:
            seconds, steps = cluster.cost(64, 8, 40_000)
            sending = cluster.cost(8, length, writes)[0]
        print(f"| {protocol} | {seconds / steps * 1e6:.1f} µs "
              f"| {length * writes * followers / sending / 1e6:.0f} MB |", flush=True)
    return True


def compare_links(options: argparse.Namespace) -> bool:
    print("| protocol | each link | real, puts a second | simulated | difference |")
    print("|---|---|---|---|---|")
    agrees = True
    for protocol in options.protocols:
        for rate in options.rates:
            with started(options, protocol, rate) as cluster:
                real = max(cluster.load(clients, options.length, "--warm-up", f"{WARM_UP}s",
                                        "--duration", f"{options.seconds}s")["perSecond"]
                           for clients in options.clients)
                twin = max(simulated(cluster, protocol, rate, each) for each in options.clients)
            difference = real / twin - 1 if twin else float("inf")
            agrees = agrees and abs(difference) <= 0.25
            print(f"| {protocol} | {rate / 1000:g} kB/s | {real:.1f} | {twin:.1f} "
                  f"| {difference * 100:+.0f} % |", flush=True)
    return agrees


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("what", choices=["limits", "links"])
    parser.add_argument("--bin", type=Path,
                        default=Path(__file__).resolve().parents[2] / "build/release/bin")
    parser.add_argument("--port", type=int, default=7300, help="the base port")
    parser.add_argument("--protocols", nargs="+", default=["raft", "paxos", "replication"])
    parser.add_argument("--rates", nargs="+", type=int, default=[250_000, 1_250_000],
                        help="of each link, in bytes a second")
    parser.add_argument("--clients", nargs="+", type=int, default=[4, 16], help="to try")
    parser.add_argument("--length", type=int, default=5000, help="of a value")
    parser.add_argument("--seconds", type=int, default=5, help="of each load")
    options = parser.parse_args()
    return 0 if (measure_limits if options.what == "limits" else compare_links)(options) else 1


if __name__ == "__main__":
    sys.exit(main())
