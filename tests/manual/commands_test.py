"""Types the commands of each page, as a reader would: commands_test.py BIN [PAGE…]

A command must succeed, unless it ends with `# exit status N`. A block of `text` right below has
lines of its output. A block below a line that ends with a file's name and a colon is that file.
"""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
import re
import sys

from terminal import Terminal

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "resources/manual"
BIN = Path(sys.argv[1]).resolve()
PART = re.compile(r"(?:`(?P<file>[\w.]+\.(?:py|scenario|txt))`:\n\n)?"
                  r"^```(?P<kind>\w*)\n(?P<block>.*?)^```"
                  r"|`(?P<inline>lightcone(?:-cli|-node)? [^` ]+ [^`]+)`", re.M | re.S)

# installer/packaging/check-own-protocol and tests/app/node/bad_day.h type these pages.
TESTED_ELSEWHERE = {"own-protocol.md", "when-things-go-wrong.md"}

# Patterns and fragments, other machines, and the sites that the tests of the web make.
NOT_TYPED = re.compile(r"…|<name>|find --strategy|init --service|ssh |--course|--play")

# Fills in placeholders, and shortens slow commands.
CHANGES = [
    (r"--propose FILE", "--propose out.txt"),
    (r"CLUSTER", "demo/operator/cluster.toml"),
    (r"\bFILE\b", "busy.scenario"),
    (r"--bin \./node --node-count 25 --time-limit 20",
     "--bin python3 resources/nodes/broadcast.py --node-count 2 --time-limit 1 --settle 2"),
    (r"^parallel (.*)\{\}(.*)\{\}(.*) ::: (.*)", r"set -e; for k in \4; do \1$k\2$k\3; done"),
    (r"^lightcone (?!--picture)", "lightcone --picture window.png "),
    (r" --seeds \d+| --duration 30s", ""),
    (r"cli experiment (?!--merge)", r"\g<0>--seeds 12 "),
    (r"cli load ", r"\g<0>--duration 500ms "),
    (r"cli watch (?!.*/stats)", r"\g<0>--duration 700ms "),
    (r"/stats$", r"\g<0> --duration 5s"),
    (r"--duration 4s", "--duration 2s --settle 200ms"),
    (r"run --allow-program split", "run --set settle=200ms --allow-program split"),
    (r"challenge 3c", r"\g<0> --seed 1 --set nodes=2 --set time=1s --set rate=50/s "
                      "--set nemesisInterval=200ms --set settle=200ms"),
]

# The program behind each host of the examples, and the text that `watch` must print for it.
SERVERS = {"etcd": ("etcd", "n1 leads"), "redis": ("redis-server", "n1 leads"),
           "db": ("postgres", "n1 leads"), "lb": ("haproxy", "maintenance")}

RAFT = "cluster raft nodes=5\nuntil count(role == leader) == 1\nrequest put x 1\nuntil replied\n"
TASK = "# Crash\n# task: Crash n2.\n#   goal: n2.crashed\ncluster raft nodes=3\nrun 1ms\n"
SOLVED = TASK + "at #40 crash n2\nat #60 stop\n"
HISTORY = re.search(r"```\n(\{:process[^`]*)", (MANUAL / "reference/histories.md").read_text())[1]
LOG = "2026/03/01 14:05:09 starts\n"
FILES = {
    "mine.scenario": RAFT + "run 1s\n",
    "a.scenario": RAFT,
    "busy.scenario": "cluster raft clients=2\nload rate=20/s\nat 1s crash leader\nrun 1s\n",
    "week3.scenario": TASK, "anna.scenario": SOLVED, "handed-in/anna.scenario": SOLVED,
    "out.txt": "000100 VOTE S0|T1 votes for S0\n000200 LEAD S0|T1 becomes leader\n",
    **dict.fromkeys(["n1.log", "n2.log", "n3.log"], LOG),
    **dict.fromkeys(["history.edn", "hard.edn", "joined.edn", "store/latest/history.edn",
                     "store/lin-kv/latest/history.edn"], HISTORY),
    "keyed.edn": HISTORY.replace(":value", ":key x, :value"),
    "transactions.edn": "{:process 0, :type :invoke, :f :txn, :value [[:append 1 2]]}\n"
                        "{:process 0, :type :ok, :f :txn, :value [[:append 1 2]]}\n"
                        "{:process 1, :type :invoke, :f :txn, :value [[:r 1 nil]]}\n"
                        "{:process 1, :type :ok, :f :txn, :value [[:r 1 [2]]]}\n",
}


class Reader(Terminal):
    typed = 0
    output = ""
    end = 0  # of the last commands in the page
    adding = None

    def provide(self, command):
        """Creates the files and clusters that the page expects its reader to have."""
        def is_missing(name):
            return f" {name}" in command and not (self.folder / name).exists()

        if is_missing("run.lightcone") and not re.search(r"(-o|--record) run\.", command):
            self.run("lightcone-cli run the_leader_crashes --record run.lightcone")
        if is_missing("my.mapping"):
            self.run("lightcone-cli import --propose n1.log > my.mapping")
        if is_missing("demo/"):
            self.cluster("demo", "--base-port 7300 --allow-faults")
            self.until("lightcone-cli request demo/client/cluster.toml put x 1")
        if "# without TLS" in command:
            self.cluster("plain", "--no-tls")

    def type(self, command):
        self.typed += 1
        for pattern, replacement in CHANGES:
            command = re.sub(pattern, replacement, command)
        command = command.replace("127.0.0.1", self.host)
        self.provide(command)
        if " init " in command:
            self.run(re.sub(r" --host \S+", "", command) + f" --host {self.host}")
        elif host := re.search(r"(\w+)\.example(:\d+)?", command):
            program, words = SERVERS[host[1]]
            self.until(command.replace(host[0], self.server(program)), words)
        elif " member add " in command:
            self.adding = self.start(command)
            self.until("grep -q n4 demo/operator/cluster.toml")
        elif "lightcone-node --config" in command:
            self.start(command + "; wait")
            status, output = self.adding() if self.adding else (0, "")
            assert status == 0, output
            cluster = re.search(r"--config (\w+)", command)[1]
            self.until(f"lightcone-cli status {cluster}/operator/cluster.toml")
        else:
            status = re.search(r"# exit status (\d)", command)
            self.output = self.run(command, int(status[1]) if status else 0)
            is_quiet = re.search(r" > | -o ", command) or not command.startswith("lightcone-cli")
            assert self.output or is_quiet, f"{command}\nprints nothing"

    def read(self, part):
        text = part["inline"] or part["block"]
        if part["file"]:
            self.write(part["file"], text)
        elif part["kind"] == "text" and part.start() == self.end + 2:
            for line in text.replace("…", "").splitlines():
                assert line.strip() in self.output, f"expected '{line}' in:\n{self.output}"
        elif NOT_TYPED.search(text):
            pass
        elif re.search(r"^lightcone\S* ", text, re.M):
            for command in re.findall(r".*<<END\n[\s\S]*?\nEND|.+", re.sub(r"\\\n *", "", text)):
                self.type(command)
            self.end = part.end()
        elif re.search(r"^cluster \w", text, re.M) and not re.search(r"faultsFor=\d+m", text):
            self.write("sample.scenario", text)
            self.type("lightcone-cli run --allow-program sample.scenario")


def follow(number, page):
    with Reader(BIN, number) as reader:
        (reader.folder / "resources").symlink_to(ROOT / "resources")
        for name, text in FILES.items():
            reader.write(name, text)
        for part in PART.finditer(page.read_text()):
            reader.read(part)
        return reader.typed


def main():
    every = [page for page in (ROOT / "README.md", *sorted(MANUAL.rglob("*.md")))
             if page.name not in TESTED_ELSEWHERE]
    chosen = [MANUAL / name for name in sys.argv[2:]]
    with ThreadPoolExecutor(3) as pool:
        runs = {page: pool.submit(follow, number, page)
                for number, page in enumerate(chosen or every)}
    failures = [f"{page}: {run.exception()}" for page, run in runs.items() if run.exception()]
    if failures:
        sys.exit("\n\n".join(failures))
    typed = sum(run.result() for run in runs.values())
    print(typed, "commands")
    assert chosen or typed >= 120, "the pages have more commands than were found"


main()
