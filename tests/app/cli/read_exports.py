"""Reads every export of every lesson with Python's own parsers and the formats' published rules.

Usage: read_exports.py LIGHTCONE_CLI SCENARIO_FOLDER
LIGHTCONE_SEEDS=0.1 reads every tenth lesson.
"""
import collections
import csv
import io
import json
import os
import pathlib
import re
import subprocess
import sys
import xml.etree.ElementTree

MOST_EVENTS = 3000  # of each lesson


def read_csv(text, events):
    rows = list(csv.DictReader(io.StringIO(text, newline=""), strict=True))
    assert [(int(row["event"]), row["kind"]) for row in rows] == [
        (event["event"], event["kind"]) for event in events]
    assert not any(row["payload"].startswith(("=", "+", "@")) for row in rows), "a formula"


def read_shiviz(text, _events):
    expression, delimiter, log = text.split("\n", 2)
    assert expression == delimiter == "", "ShiViz must use its default expression"
    counts = collections.Counter()
    entries = re.findall(r"(.*)\n(\S*) (\{.*\})", log)
    assert entries and 2 * len(entries) == log.count("\n")
    for _, host, clock in entries:
        clock = json.loads(clock)
        counts[host] += 1
        assert clock[host] == counts[host], "a host counts its own events"
        assert all(count <= counts[other] for other, count in clock.items())


def read_chrome(text, _events):
    rows = [row for row in json.loads(text)["traceEvents"] if row["ph"] != "M"]
    assert rows and all({"name", "pid", "ts"} <= row.keys() for row in rows)

    def of(phase, *keys):
        return sorted(tuple(row.get(key, 0) for key in keys) for row in rows if row["ph"] == phase)

    def arrows(end):
        return sorted(row["bind_id"] for row in rows if row.get(end))

    assert arrows("flow_out") == arrows("flow_in"), "an arrow has two ends"
    assert of("b", "id") == of("e", "id"), "an operation ends"
    place = ("pid", "tid", "ts")
    assert not set(of("i", *place)) & set(of("X", *place)), "Perfetto hides such an instant"


def read_mermaid(text, events):
    first, *lines = text.splitlines()
    assert first == "sequenceDiagram"
    words = r"(?:[^#;<>%]|#\w+;|<br/>)+"
    statement = re.compile(
        rf" *(?:(?:participant|actor) \w+ as |\w+(->>|--x|-\))\w+: "
        rf"|Note over \w+(?:,\w+)?: ){words}")
    arrows = [statement.fullmatch(line)[1] for line in lines]
    assert arrows.count("->>") == sum(event["kind"] == "deliver" for event in events)


def read_svg(text, _events):
    picture = xml.etree.ElementTree.fromstring(text)
    assert picture.tag == "{http://www.w3.org/2000/svg}svg" and len(list(picture.iter())) > 10


def main(program, folder):
    lessons = sorted(pathlib.Path(folder).glob("*/*.scenario"))
    assert len(lessons) > 100
    share = float(os.environ.get("LIGHTCONE_SEEDS", 1))
    for lesson in lessons[::max(1, round(1 / share))]:
        def export(name, *limit):
            print(lesson.name, name, flush=True)
            return subprocess.run([program, "export", lesson, "--to", name, *limit],
                                  check=True, capture_output=True).stdout.decode()

        end = json.loads(export("json", "--where", f"event <= {MOST_EVENTS}"))["events"][-1]["at"]
        limit = ("--until", f"{end}ns")
        events = json.loads(export("json", *limit))["events"]
        for read in read_csv, read_shiviz, read_chrome, read_mermaid, read_svg:
            read(export(read.__name__.removeprefix("read_"), *limit), events)


main(*sys.argv[1:])
