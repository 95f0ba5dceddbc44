#!/usr/bin/env python3
"""Prints the share of a core that the window takes while a run plays, shown and hidden.

It needs xvfb and xdotool. The builds run in turn, and each gets a column of the Markdown table.
"""

import argparse
import os
import sys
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


def measure(programs: Path, cluster: str | None, seconds: float) -> None:
    """Without a cluster, it plays what the dialog for a new run proposes, in real time."""
    files = [scenario(f"cluster {cluster} clients=3\nload rate=20/s\n")] if cluster else []
    with running(programs / "lightcone", "--language", "en", *files) as window:
        call("xdotool", "search", "--sync", "--onlyvisible", "--name", "Lightcone")
        time.sleep(2)
        for key in ["F5"] if cluster else ["ctrl+n", "alt+l", "Return"]:
            press(key)
        shown = share(window.pid, seconds)
        call("xdotool", "windowunmap", newest_window())
        print(f" {shown}, {share(window.pid, seconds)} |", end="", flush=True)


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
            print()


if __name__ == "__main__":
    main()
