#!/usr/bin/env python3
"""Offers three real nodes behind narrow links ten times their capacity. Prints a Markdown table.

The capacity is the throughput of 16 clients in a closed loop. A put is useful if it succeeds before
its deadline. Service is normal again when a second at half of the capacity passes without an error.
The exit status is 1 if the useful throughput is not above half of the capacity, or if service is
not normal within 10 s. With --old, a throughput without overload below 0.9 of that release's
throughput fails too.
"""

import argparse
import statistics
import sys
import time
from pathlib import Path
from typing import Any

from beside_release import real_speed
from capacity import Cluster, started

PROTOCOLS = ["raft", "paxos", "replication"]
LENGTH = 1000  # bytes of a value
MAX_RECOVERY = 10  # seconds


def open_load(cluster: Cluster, rate: int, seconds: int, deadline: int) -> Any:
    """Each operation has a client of its own, so that no operation waits in the generator."""
    return cluster.ask("load", "--loop", "open", "--rate", f"{rate}/s", "--duration", f"{seconds}s",
                       "--clients", rate * seconds, "--timeout", f"{deadline}s",
                       "--mix", "put:1", "--length", LENGTH, check=False)


def recovery_seconds(cluster: Cluster, capacity: float, load_ended: float) -> float:
    while (waited := time.monotonic() - load_ended) < 3 * MAX_RECOVERY:
        result = open_load(cluster, max(round(capacity / 2), 1), 1, 1)
        if result.get("succeeded") and not result["unknown"] + result["refused"] + result["failed"]:
            return waited
    return float("inf")


def measure(options: argparse.Namespace, protocol: str) -> bool:
    with started(options, protocol, options.rate, options.round_trip,
                 limits_clients=False) as cluster:
        capacity = max(cluster.load(16, LENGTH, "--duration", "4s")["perSecond"] for _ in range(2))
        begun = time.monotonic()
        result = open_load(cluster, round(10 * capacity), options.seconds, options.deadline)
        # The last operations can succeed until their deadline.
        useful = result["succeeded"] / (options.seconds + options.deadline)
        recovery = recovery_seconds(cluster, capacity, begun + options.seconds)
    holds = useful > capacity / 2 and recovery <= MAX_RECOVERY
    ratio = ""
    if options.old:
        median = statistics.median(
            real_speed(options, protocol, options.bin) / real_speed(options, protocol, options.old)
            for _ in range(options.pairs))
        holds, ratio = holds and median >= 0.9, f"{median:.2f}"
    print(f"| {protocol} | {capacity:.0f}/s | {useful:.0f}/s | {recovery:.1f} s | {ratio} |",
          flush=True)
    return bool(holds)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--protocol", action="append", choices=PROTOCOLS)
    parser.add_argument("--bin", type=Path,
                        default=Path(__file__).resolve().parents[2] / "build/release/bin")
    parser.add_argument("--old", type=Path, help="the folder of an earlier release's programs")
    parser.add_argument("--pairs", type=int, default=13, help="the runs of each build for --old")
    parser.add_argument("--port", type=int, default=7300, help="the base port")
    parser.add_argument("--rate", type=int, default=100_000, help="a link's bytes a second")
    parser.add_argument("--round-trip", default="50ms", help="what the timeouts are tuned for")
    parser.add_argument("--seconds", type=int, default=8, help="the length of the overload")
    parser.add_argument("--deadline", type=int, default=1, help="of each put, in seconds")
    options = parser.parse_args()
    print("| protocol | capacity | useful under overload | normal after | beside the old release |")
    print("|---|---|---|---|---|")
    results = [measure(options, protocol) for protocol in options.protocol or PROTOCOLS]
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
