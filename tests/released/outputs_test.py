"""This build prints what a release printed, except for prose.

usage: outputs_test.py BIN RELEASE.tar.xz [PART…]
       outputs_test.py BIN RELEASE.tar.xz --record [PART…]   see README.md
       outputs_test.py BIN RELEASE.tar.xz --dump [PART…]     every compared value, for diff
"""

from collections import defaultdict
import csv
from fnmatch import fnmatchcase
import hashlib
import json
import os
from pathlib import Path
import re
import shlex
import subprocess
import sys
import tempfile
import time

from promises_test import STORED, nodes_of, run

RECORDS = Path(str(STORED).replace(".tar.xz", ".outputs"))
NODES = Path(__file__).resolve().parents[2] / "resources/nodes"

# The paths whose values may change, by kind of output. Their keys must stay, and the values of all
# other paths. `*` is any text, and `[]` is left out.
EPISODES = "episodes*.title episodes*.lines episodes*.reasons.text "
INCIDENTS = ("incidents.headline incidents.summary incidents.lines.text incidents.lines.details "
             "incidents.typical.text incidents.table.text incidents.table.rows.label ")
CAUSES = "whyFailed.text whySlow.text *.cause.text "
PROSE = {
    "protocols": "title summary sources *.text *.title *.purpose *.source",
    "scenarios": "file title summary",
    "challenge": "title text targets",
    "experiment list": "file title summary",
    "run": "failures.text remarks.text lines.why invariants.how unserved.why failedRequests.why",
    "explain": EPISODES + INCIDENTS + "failures.text remarks.text present.lines *conditions.text",
    "explain request": CAUSES + "title lines passages.text",
    "operations": CAUSES,
    "compare": EPISODES + "differences.*.text firstDifference.left firstDifference.right",
    "check": "summary remarks undecided disagreement rules.why breaches.text breaches.steps.text "
             "keys.why keys.*.operation",
    "show": "about.title",
    "show log": "about.title *.report.remarks *.refusals.why",
    "export chrome": "traceEvents.name",
    "follow": "text evidence steps.text",
    "experiment": "result method assumptions remarks runs.remarks.text runs.broken runs.notApplied",
    "experiment csv": "rows.broken",
    "sweep": "runs.what runs.failures.text",
    # `nanoseconds` is the time that the search took.
    "find": "remarks notVaried found.text found.scenario found.nanoseconds",
    "grades": "*tasks.reason sessions.error",
    "grades csv": "rows.task*reason rows.error",
    "import": "remarks summaries rules.why expectations.why",
}
# These lists grow with the product, so their elements go by name instead of by position.
CATALOGS = {"protocols", "scenarios", "challenge", "experiment list"}
# These run in real time, so only the values of these paths repeat.
LIVE = {
    "request": "answer reply*",
    "load": "protocol loop",
    "members": "name membership",
    "status": "protocol members.name members.membership",
    "host": "workload nodes good",
}
# What these hold depends on the moment.
TRANSIENT = re.compile(r"(conditions|remarks|faults)\[\]|\[\]$")
# Digests cover all values. For better messages, the record also lists a path's texts if they are
# this short in all, and are no protocol's data.
LISTED_BYTES = 1500
UNLISTED = re.compile(r"\.(payload|state\.|about\.parameters|hash|file|scenario)|(node|peer)s?\b")


def lessons():
    return sorted(Path().glob("scenarios/*/*.scenario"))


def bugs():
    for file in lessons():
        for bug in re.findall(r"^# mistake=(\w+)", file.read_text(), re.M):
            yield f"{file} --set mistake={bug}"


def short_lessons():
    return [file for file in lessons() if file.parent.name != "saved"]


def traces():
    return sorted(Path().glob("traces/*"))


def inputs(folder):
    return sorted(Path("inputs", folder).iterdir())


def runs():
    for folder in sorted(Path("scenarios").iterdir()):
        yield "run", f"run {folder}/* --json"
    for each in bugs():
        yield "run", f"run {each} --json"
    for file in traces():
        if "-" in file.name and not file.name.startswith("programs"):
            yield "replay", f"replay {file} --json"


def names():
    yield "protocols", "protocols --json"
    yield "scenarios", "scenarios --json"
    yield "challenge", "challenge --json"
    yield "experiment list", "experiment --list --json"


def explanations():
    for each in [*short_lessons()[::3], *[*bugs()][::4], *traces(), *inputs("logs")]:
        yield "explain", f"explain {each} --all --no-reruns --json"
    for file in inputs("faults"):
        yield "explain", f"explain {file} --json"
        yield "explain request", f"explain {file} --request slowest --json"


def analyses():
    faults = inputs("faults")
    for file in [*faults, *traces()]:
        yield "show", f"show {file} --limit 1500 --json"
        yield "stats", f"stats {file} --json"
    for file in traces():
        yield "check", f"check {file} --json"
        yield "export csv", f"export {file} -o out.csv"
    for file in faults:
        yield "operations", f"operations {file} --json"
        yield "operations csv", f"operations {file} -o out.csv"
    yield "state", "state inputs/faults/raft.scenario --at 600ms --json"
    for query in ("kind == crash", "max(term) > 99"):
        yield "when", f"when inputs/faults/raft.scenario '{query}' --json"
    for file in faults:
        yield "compare", f"compare {file} {file} --right seed=9 --json"
    yield "compare", f"compare {faults[2]} {faults[3]} --json"
    yield "export chrome", "export inputs/faults/raft.scenario --to chrome"
    for each in [*bugs()][::2]:
        file, _, bug = each.split()
        if Path(file).parent.name in ("raft", "replication", "two_phase_commit"):
            yield "check", f"check {each} --json"
            yield "compare", f"compare {file} {file} --right {bug} --first --json"
    yield "follow", "follow traces/programs-broadcast.lightcone --json"


def searches():
    for file in inputs("experiments"):
        yield "experiment", f"experiment {file} --seeds 3 --threads 1 --json"
    for file in inputs("faults")[:3]:
        words = "--vary latency=1ms,20ms --seeds 6 --measure p50 --threads 1"
        yield "experiment", f"experiment {file} {words} --json"
        yield "experiment csv", f"experiment {file} {words} -o out.csv"
    points = "scenarios/two_phase_commit/crash_points.scenario"
    for node in ("coordinator", "p1"):
        yield "sweep", (f"sweep {points} --crash {node} --while 'doubt: any(inDoubt)' "
                        "--end 'up: all(up)' --json")
    crashes = "scenarios/raft/the_leader_crashes.scenario"
    yield "sweep", f"sweep {crashes} --crash leader --json"
    for words in ("--broken --set mistake=acknowledgesBeforeDurable", "--where 'max(term) > 3'",
                  "--broken --strategy all --crashes 1", "--not-linearizable"):
        yield "find", f"find {crashes} {words} --steps 20000 --threads 1 --json"
    for file in short_lessons()[::16]:
        yield "lesson", f"lesson {file} --json"
    yield "grades", f"lesson {crashes} --session inputs/sessions/solved.scenario --json"
    yield "grades", f"lesson {crashes} --session inputs/sessions --json"
    yield "grades csv", f"lesson {crashes} --session inputs/sessions --csv"


def imports():
    for file in ["nodes.log", *inputs("logs"), *inputs("exports")]:
        yield "import", f"import {file} --expect 'never kind == crash' --json"
        yield "show log", f"show {file} --json"
    for file in [*inputs("histories"), *inputs("exports")]:
        yield "check", f"check {file} --json"
    for file in inputs("scenarios"):
        yield "run", f"run {file} --json"


def live():
    with nodes_of(Path("data/raft")) as cluster:
        give_up = time.monotonic() + 120
        while any(run("lightcone-cli", *words).returncode for words in (
                ("request", cluster, "get", "x"), ("status", cluster))):
            assert time.monotonic() < give_up, "the nodes did not become healthy"
            time.sleep(0.1)
        yield "request", f"request {cluster} get x --json"
        yield "members", f"members {cluster} --json"
        yield "status", f"status {cluster} --json"
        yield "load", f"load {cluster} --clients 1 --operations 40 --mix put:1 --json"
    yield "host", ("host --workload echo --nodes 1 --duration 500ms --timeout 30s --json -- "
                   f"python3 -B {shlex.quote(str(NODES / 'echo.py'))}")


PARTS = {part.__name__: part
         for part in (runs, names, explanations, analyses, searches, imports, live)}


def output_of(kind, command):
    """Returns the exit status and the parsed output, which is None if the input is refused."""
    words = [each for word in shlex.split(command)
             for each in (sorted(Path().glob(word)) if word.endswith("/*") else [word])]
    done = run("lightcone-cli", *words)
    text = done.stdout
    if "-o out.csv" in command:
        text = Path("out.csv").read_text() if Path("out.csv").exists() else ""
        Path("out.csv").unlink(missing_ok=True)
    if not text:
        return done.returncode, None
    if kind.endswith("csv"):
        header, *rows = csv.reader(text.splitlines(keepends=True))
        return done.returncode, {"header": {f"{i} {name}": 0 for i, name in enumerate(header)},
                                 "rows": [dict(zip(header, row)) for row in rows]}
    output = json.loads(text)
    for event in output["events"] if kind == "show log" else ():
        # The importer words these notes itself. The others quote the file.
        payload = event.get("payload")
        if isinstance(payload, dict) and "text" in payload and (
                "invariant" in event or payload.get("report") or payload.get("episode")):
            payload["text"] = ""
    return done.returncode, output


def collect(value, path, found):
    """Appends each leaf to found[its path]. A key that holds no leaf gets an empty list."""
    leaves = found[path]
    if isinstance(value, dict):
        for key, each in value.items():
            collect(each, f"{path}.{key}", found)
    elif isinstance(value, list):
        for each in value:
            collect(each, f"{path}[]", found)
    else:
        leaves.append(value)


def entries_of(value, owner=""):
    """Yields a catalog's leaves as (path, value), with the names of their owners in the path."""
    if isinstance(value, list):
        for each in value:
            yield from entries_of(each, owner)
    elif isinstance(value, dict):
        name = value.get("id") or value.get("name") or value.get("file") or ""
        for key, each in value.items():
            yield from entries_of(each, f"{owner}<{Path(name).stem}>.{key}")
    else:
        yield owner, value


def digest(value):
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()[:8]


def matches(patterns, path):
    plain = re.sub(r"\[\]|<.*?>", "", path).lstrip(".")
    return any(fnmatchcase(plain, each) for each in patterns.split())


def is_compared(kind, path):
    return matches(LIVE[kind], path) if kind in LIVE else not matches(PROSE.get(kind, ""), path)


def catalog_of(kind, output):
    """Returns such as {"<raft>.parameters<>": ["nodes", "nodes default=5", …]}."""
    facts = defaultdict(list)
    for path, value in entries_of(output):
        owner, name, key = re.fullmatch(r"(.*)<(.*?)>\.(.*)", path).groups()
        if key in ("id", "name"):
            facts[owner + "<>"].append(name)
        elif value not in ("", None) and is_compared(kind, path):
            facts[owner + "<>"].append(f"{name} {key}={value}")
    return facts


def observe(part):
    """Returns {kind: {command: {path: values}}}, without the values that may change."""
    seen = defaultdict(dict)
    for kind, command in PARTS[part]():
        status, output = output_of(kind, command)
        found = defaultdict(list)
        collect(output, "", found)
        if kind in CATALOGS:
            found = {path: [] for path in found}
            found.update(catalog_of(kind, output))
        else:
            found = {path: values if is_compared(kind, path) else []
                     for path, values in found.items()
                     if not (kind in LIVE and TRANSIENT.search(path))}
        seen[kind][kind if kind in LIVE else command] = found
        if kind not in LIVE:
            found["(exit status)"] = [status]
    return seen


def summary_of(kind, calls, known=None):
    """Digests cover only the known paths, so that a new key changes none of them."""
    paths = {path for found in calls.values() for path in found}
    parents = {re.sub(r"(\.[^.]*|\[\])$", "", path) for path in paths if path}
    # A key implies its parents. When comparing, any key may have become a parent.
    summary = {f"key {path}": "" for path in paths
               if "<" not in path and (known or path not in parents)}
    paths = sorted(path for path in paths
                   if known is None or f"key {path}" in known or f"values {path}" in known)
    repeats = kind not in CATALOGS and kind not in LIVE
    for path in paths:
        columns = [found.get(path, []) for found in calls.values()]
        values = {each for column in columns for each in column
                  if isinstance(each, str) or not repeats}
        if repeats and any(columns):
            summary[f"key {path}"] = digest(columns)
        is_listed = len(str(values)) <= LISTED_BYTES and not UNLISTED.search(path)
        if values and (known or is_listed or not repeats):
            summary[f"values {path}"] = sorted(values, key=str)
    for command, found in calls.items() if repeats else ():
        summary[f"call {command}"] = digest([(p, found[p]) for p in paths if found.get(p)])
        bug = "".join(re.findall(r" mistake=\w+", command))
        for file, trace_hash in zip(found.get("[].scenario", ()), found.get("[].hash", ())):
            summary[f"hash {file}{bug}"] = trace_hash
    return summary


def differences(then, now):
    for name, old in then.items():
        new = now.get(name)
        if new is None:
            yield f"{name}: missing"
        elif name.startswith("values"):
            if lost := [each for each in old if each not in new]:
                yield f"{name}: lost {lost}, gained {[each for each in new if each not in old]}"
        elif old and new != old:
            yield f"{name}: was {old}, is {new}"


def compare(part, seen):
    failed = False
    for kind, then in json.loads((RECORDS / f"{part}.json").read_text()).items():
        lines = list(differences(then, summary_of(kind, seen[kind], then)))
        # The most telling lines come first.
        lines.sort(key=lambda line: (line.startswith("call"), line.startswith("key")
                                     and not line.endswith("missing")))
        for line in lines[:30]:
            print(f"{part}, {kind}: {line[:400]}")
        if lines:
            failed = True
            print(f"{part}, {kind}: {len(lines)} differences. Compare --dump {part} of two builds.")
    return failed


def record(part, seen):
    """One entry per line, so that the diff of a record shows what it accepts."""
    kinds = []
    for kind, calls in seen.items():
        lines = (f"{json.dumps(name)}:{json.dumps(value, separators=(',', ':'))}"
                 for name, value in sorted(summary_of(kind, calls).items()))
        kinds.append(json.dumps(kind) + ":{\n" + ",\n".join(lines) + "\n}")
    (RECORDS / f"{part}.json").write_text("{" + ",\n".join(kinds) + "}\n")


def dump(part, seen):
    for kind, calls in seen.items():
        for command, found in calls.items():
            for path, values in sorted(found.items()):
                print(kind, command, path, json.dumps(values), sep="\t")


def main(words):
    action = {"--record": record, "--dump": dump}.get(words[0]) if words else None
    parts = (words[1:] if action else words) or PARTS
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        for archive in (STORED, RECORDS / "inputs.tar.xz"):
            subprocess.run(["tar", "-xf", archive], check=True)
        return any([(action or compare)(part, observe(part)) for part in parts])


if __name__ == "__main__":
    sys.exit(int(main(sys.argv[3:])))
