#!/usr/bin/env python3
"""Prints the share of a core that the window takes while a run plays: shown, hidden and
paused. It also prints the frames a second of the cluster while messages travel.

It needs xvfb and xdotool. The builds run in turn, and each gets a column of the Markdown table.
"""

import argparse
import os
import re
import statistics
import sys
import tempfile
import time
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "installer"))
from pictures import call, display, newest_window, play, press, running, scenario  # noqa: E402

CLUSTERS = ["partitioning", "load_balancer", "raft nodes=5"]


def processor_seconds(process: int) -> float:
    fields = Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def share(process: int, seconds: float) -> str:
    time.sleep(2)
    before = processor_seconds(process)
    time.sleep(seconds)
    return f"{100 * (processor_seconds(process) - before) / seconds:.1f} %"


def start(cluster: str | None) -> None:
    """Without a cluster, it plays what the dialog for a new run proposes, in real time."""
    call("xdotool", "search", "--sync", "--onlyvisible", "--name", "Lightcone")
    time.sleep(2)
    for key in ["F5"] if cluster else ["ctrl+n", "alt+l", "Return"]:
        press(key)


def files_of(cluster: str | None) -> list:
    return [scenario(f"cluster {cluster} clients=3\nload rate=20/s\n")] if cluster else []


def measure(programs: Path, cluster: str | None, seconds: float) -> None:
    with running(programs / "lightcone", "--language", "en", *files_of(cluster)) as window:
        start(cluster)
        shown = share(window.pid, seconds)
        press("F5")
        paused = share(window.pid, seconds)
        press("F5")
        call("xdotool", "windowunmap", newest_window())
        print(f" {shown}, {share(window.pid, seconds)}, {paused}", end="", flush=True)


def count_frames(programs: Path, cluster: str | None, seconds: float) -> None:
    """Reads Qt's log of painted widgets. Logging costs time, so this is a run of its own."""
    with tempfile.NamedTemporaryFile("r") as log:
        logged = ["env", "QT_LOGGING_RULES=qt.widgets.painting=true", "QT_FORCE_STDERR_LOGGING=1",
                  "QT_MESSAGE_PATTERN=%{time process} %{message}"]
        with running(*logged, programs / "lightcone", "--language", "en", *files_of(cluster),
                     log=Path(log.name)):
            start(cluster)
            time.sleep(2 + seconds)
        times = [float(found[1]) for line in log
                 if (found := re.match(r" *([\d.]+) Drawing .* of \S*::Topology\(", line))]
    # The median ignores the pauses in which nothing moves.
    gap = statistics.median(b - a for a, b in zip(times, times[1:]) if b - a > 0.003)
    print(f"; {1 / gap:.0f} frames/s |", end="", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("builds", type=lambda word: Path(word).resolve(), nargs="+",
                        help="folders with the program lightcone")
    parser.add_argument("--seconds", type=float, default=10)
    options = parser.parse_args()
    with display():
        for cluster in [*CLUSTERS, None]:
            print(f"| {cluster or 'New run'} |", end="")
            for programs in options.builds:
                play(lambda: measure(programs, cluster, options.seconds))
                play(lambda: count_frames(programs, cluster, options.seconds))
            print()


if __name__ == "__main__":
    main()
