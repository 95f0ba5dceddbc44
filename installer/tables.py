#!/usr/bin/env python3
"""Renews the manual's lists and tables from the built programs.

The lists have only names, because the programs explain them. A caption selects the content:

    Subcommands of `lightcone-cli`:
    Options of `show`, `state`:     the options that they share, and that no wider list has
    Parameters of `raft`:
    Values written by `init`:
    Requests that need the role `operator`:
"""

import argparse
import difflib
import json
import os
import re
import subprocess
import sys
import tempfile
import tomllib
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
TABLE = re.compile(r"^((?:Subcommands|Options|Parameters|Values|Requests) [a-z ]+ `.*`:)"
                   r"(?: .*\n|\n\n(?:\|.*\n)+)", re.M)
OPTION = re.compile(r"(?:(?P<short>-\w)(?:,| \[) )?(?P<long>--[\w-]+)\s.*", re.S)
SUBCOMMAND = re.compile(r"^  ([a-z]+).*\n {6}", re.M)
COMMON = {"--help", "--help-all", "--version", "--json", "--protocol-module"}
CLI = "lightcone-cli"

Row = tuple[str, ...]


def listing(items: list[str]) -> str:
    return f" {', '.join(items)}.\n"


def markdown(head: Row, rows: list[Row]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |\n"
             for row in (head, *rows)]
    return "\n\n" + lines[0] + "|---" * len(head) + "|\n" + "".join(lines[1:])


def section_of(subcommand: str, pages: dict[Path, str]) -> str:
    """A link to the heading that names the subcommand, or else to the last list of its options."""
    link = ""
    for page, text in pages.items():
        for section in text.split("\n## ")[1:]:
            words = section.partition("\n")[0].lower().split()
            here = f"{page.name}#{'-'.join(words)}"
            if page.name == "cli.md" and subcommand in words:
                return here
            if any(f"`{subcommand}`" in caption for caption in TABLE.findall(section)):
                link = here
    return link


class Tables:
    def __init__(self, programs: Path, pages: dict[Path, str]) -> None:
        self.pages = pages
        self.programs = programs
        self.subcommands = SUBCOMMAND.findall(self.ask(CLI, "--help"))
        self.cards = {each["id"]: each for each in json.loads(self.ask(CLI, "protocols", "--json"))}
        self.protocols = set(self.cards)
        repairs = re.findall(r"^  ([a-z]+)  ", self.ask("lightcone-node", "--help"), re.M)
        commands = ["lightcone", "lightcone-node", *self.subcommands,
                    *(f"lightcone-node {subcommand}" for subcommand in ("init", *repairs))]
        self.options = {command: self.options_of(command) for command in commands}

    def ask(self, program: str, *words: str) -> str:
        """Runs a program in English, without the protocol modules that the user has installed."""
        plain = {"LC_ALL": "C.UTF-8", "LANGUAGE": "en", "XDG_DATA_HOME": str(self.programs)}
        return subprocess.check_output([self.programs / program, *words], encoding="utf-8",
                                       env=os.environ | plain)

    def options_of(self, command: str) -> list[str]:
        words = command.split() if command.startswith("lightcone") else [CLI, command]
        listed = self.ask(*words, "--help").partition("\nOptions:\n")[2]
        names: list[str] = []
        for entry in re.findall(r"^  (-.*(?:\n   .*)*)", listed, re.M):
            option = OPTION.fullmatch(entry)
            if not option:
                sys.exit(f"tables: expected an option of {command}, found '{entry}'")
            if option["long"] not in COMMON:
                short = f" (`{option['short']}`)" if option["short"] else ""
                names.append(f"`{option['long']}`{short}")
        return names

    def take_options(self, commands: list[str]) -> str:
        shared = [name for name in self.options[commands[0]]
                  if all(name in self.options[each] for each in commands)]
        for each in commands:
            self.options[each] = [name for name in self.options[each] if name not in shared]
        return listing(shared)

    def take_parameters(self, protocol: str) -> str:
        self.protocols.remove(protocol)
        listed = self.ask(CLI, "protocols", protocol).partition("\n  requests\n")[0]
        defaults = re.findall(r'^    (\w+)=(".*?"|.*?)(?: \(.*?\))?  ', listed, re.M)
        return listing([f"`{name}={value if len(value) < 40 else '…'}`"
                        for name, value in defaults])

    def values_of_init(self, protocol: str) -> list[str]:
        with tempfile.TemporaryDirectory() as folder:
            self.ask("lightcone-node", "init", "--no-tls", "--protocol", protocol, "--dir", folder)
            written = tomllib.loads(min(Path(folder).glob("*/node.toml")).read_text("utf-8"))
        return [f"{name}={value}" for name, value in written.get("parameters", {}).items()]

    def operator_requests(self, protocol: str) -> list[str]:
        return [each["name"] for each in self.cards[protocol]["requests"] if each["needsOperator"]]

    def by_protocol(self, head: str, words_of: Callable[[str], list[str]]) -> str:
        return markdown(("protocol", head), [
            (f"`{protocol}`", ", ".join(f"`{word}`" for word in words))
            for protocol in sorted(self.cards) if (words := words_of(protocol))])

    def take(self, caption: str) -> str:
        names = re.findall(r"`(.*?)`", caption)
        if caption.startswith("Options"):
            return self.take_options(names)
        if caption.startswith("Parameters"):
            return self.take_parameters(names[0])
        if caption.startswith("Values"):
            return self.by_protocol("parameters", self.values_of_init)
        if caption.startswith("Requests"):
            return self.by_protocol("requests", self.operator_requests)
        return listing([f"[`{name}`]({section_of(name, self.pages)})" for name in self.subcommands])

    def untaken(self) -> list[str]:
        return sorted(self.protocols) + [name for name, rows in self.options.items() if rows]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", nargs="?", type=Path, default=ROOT / "build/release/bin")
    parser.add_argument("--check", action="store_true", help="only show what is stale, and fail")
    given = parser.parse_args()
    if not (given.programs / CLI).exists():
        sys.exit(f"tables: expected the built programs in {given.programs}")
    pages = {page: page.read_text("utf-8")
             for page in sorted(ROOT.glob("resources/manual/reference/**/*.md"))}
    captions = [caption for text in pages.values() for caption in TABLE.findall(text)]
    tables = Tables(given.programs.resolve(), pages)
    made = {each: tables.take(each) for each in sorted(captions, key=lambda c: -c.count(","))}
    problems = [f"expected a list for {name} in the reference" for name in tables.untaken()]
    for page, text in pages.items():
        renewed = TABLE.sub(lambda table: table[1] + made[table[1]], text)
        if renewed != text and given.check:
            print(*difflib.unified_diff(text.split("\n"), renewed.split("\n"), n=0), sep="\n")
            problems.append(f"{page.relative_to(ROOT)} is stale: run installer/tables.py")
        elif renewed != text:
            page.write_text(renewed, "utf-8")
    for problem in problems:
        print("tables:", problem, file=sys.stderr)
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
