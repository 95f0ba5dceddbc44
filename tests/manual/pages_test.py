"""The manual matches the programs, and uses the standard terms: pages_test.py BIN [TEST…]"""

import html
from pathlib import Path
import re
import subprocess
import sys
import unittest

from terminal import Terminal

ROOT = Path(__file__).resolve().parents[2]
MANUAL = ROOT / "resources/manual"
BIN = Path(sys.argv[1]).resolve()
PAGES = {page: page.read_text() for page in (ROOT / "README.md", *MANUAL.rglob("*.md"))}
GUIDES = {page.stem: text for page, text in PAGES.items() if page.parent.name == "guides"}
TRANSLATIONS = (ROOT / "resources/translations/lightcone_zh_CN.ts").read_text()


def window_texts(tags):
    """Returns the texts in these elements of the window's translation file, without mnemonics."""
    return [re.sub(r"\(&\w\)|&", "", html.unescape(text))
            for text in re.findall(rf"<(?:{tags})>([^<]*)", TRANSLATIONS)]


WINDOW = window_texts("source")
CHINESE_WINDOW = window_texts("translation|numerusform")
KEY = re.compile(r"(?:(?:Ctrl|Shift)\+)*(?:[A-Z←]|F\d+|Enter|Return|Space|Esc|End)")

# Each pattern has the standard term that replaces it.
RETIRED_WORDS = {
    r"time-outs?": "timeout",
    r"time stamps?": "timestamp",
    r"(?:un)?judg(?:e|es|ed|ing|ement)": "check, not checked",
    r"known mistakes?": "injected bug",
    r"broken (?:check|invariant|promise|rule)s?": "violated invariant, failed check",
    r"(?:check|invariant|promise|rule)s? (?:is|are|was|were|has|have) broken": "violated, failed",
    r"breach(?:es)?": "violation",
    r"under way": "in flight, pending",
    r"patience": "timeout, deadline",
    r"mend(?:s|ed|ing)?": "fix, repair",
    r"remed(?:y|ies)": "mitigation",
    r"stretch(?:es)?": "interval",
    r"time without answers": "outage",
    r"no answers?": "no response",
    r"unanswered": "timed out",
    r"usual latenc(?:y|ies)": "baseline latency",
    r"recorded runs?": "trace",
    r"wrong clocks?": "clock skew",
    r"stood still": "process pause",
    r"what if not": "Rerun without this fault",
}

# The window also translates the columns of its CSV files, whose names users' scripts depend on.
CSV_COLUMNS = {"under way"}


def retired_words_in(text):
    """Returns each retired word with its replacement. Skips code and the targets of links."""
    prose = re.sub(r"(?s:```.*?```)|`.*?`|\]\(.*?\)", "|", text)
    return [f"{word} → {standard}" for pattern, standard in RETIRED_WORDS.items()
            for word in re.findall(rf"\b{pattern}\b", prose, re.I)]


def keys_and_labels_in(page):
    """Splits the bold texts of a page into keys and labels. A menu path has several labels."""
    bold = {part for text in re.findall(r"\*\*(.+?)\*\*", page) for part in text.split(" ▸ ")}
    keys = set(filter(KEY.fullmatch, bold))
    return keys, bold - keys


class Pages(unittest.TestCase):
    def test_every_guide_has_a_picture_that_one_command_makes(self):
        maker = (ROOT / "installer/pictures.py").read_text()
        for guide, text in GUIDES.items():
            names = re.findall(r"\]\(\.\./pictures/([a-z-]+)\.png\)", text)
            self.assertTrue(names, guide)
            self.assertEqual([name for name in names if f'"{name}"' not in maker], [], guide)

    def test_the_tables_are_those_of_the_programs(self):
        subprocess.run([sys.executable, ROOT / "installer/tables.py", "--check", BIN], check=True)

    def test_the_window_has_the_menu_items(self):
        items = set(re.findall(r"\*\*(?:File|Edit|Run|Faults|View|Help) ▸ ([^*▸]+)\*",
                               "".join(PAGES.values())))
        self.assertGreater(len(items), 10)
        self.assertEqual(items - set(WINDOW), set())

    def test_no_text_has_a_retired_word(self):
        texts = {str(page.relative_to(ROOT)): text for page, text in PAGES.items()
                 if page.stem != "glossary"}
        texts |= {text: text for text in WINDOW if text not in CSV_COLUMNS}
        found = [f"{where}: {word}" for where, text in texts.items()
                 for word in retired_words_in(text)]
        self.assertEqual(len(found), 0, "\n" + "\n".join(found))

    def test_retired_words_are_found_only_in_prose(self):
        self.assertEqual(retired_words_in("A [Time-out](a.md#time-outs) is `not judged`.\n"
                                          "```\npatience\n```\nWe recommend a timeout."),
                         ["Time-out → timeout"])

    def test_the_window_has_the_labels_of_both_tours(self):
        for guide, window in (("tour", WINDOW), ("tour.zh_CN", CHINESE_WINDOW)):
            _, labels = keys_and_labels_in(GUIDES[guide])
            self.assertGreater(len(labels), 10, guide)
            self.assertEqual(labels - set(window), set(), guide)

    def test_the_chinese_tour_has_the_commands_of_the_english_tour(self):
        english, chinese = GUIDES["tour"], GUIDES["tour.zh_CN"]
        self.assertEqual(keys_and_labels_in(chinese)[0], keys_and_labels_in(english)[0])
        self.assertEqual([code for code in re.findall("`.*?`", english) if code not in chinese], [])

    def test_a_test_follows_each_recipe(self):
        tests = "".join(file.read_text() for file in ROOT.glob("tests/app/node/*.cpp"))
        recipes = {section.partition("\n")[0]
                   for section in GUIDES["when-things-go-wrong"].split("\n## ") if "```" in section}
        self.assertEqual(recipes, set(re.findall(r'follow\("(.*?)"\)', tests)))

    def test_the_tour_finds_what_it_asks_for(self):
        query, until, load = (re.search(before + " `(.*?)`", GUIDES["tour"])[1]
                              for before in ("Type", "run until", "enter"))
        terminal = self.enterContext(Terminal(BIN, 0))
        self.assertIn('"kind"', terminal.run(
            f"lightcone-cli show the_leader_crashes --json --where '{query}'"))
        terminal.write("a.scenario", f"cluster raft\nat 1s crash leader\nuntil {until} within 1m\n"
                                     f"{load}\nrun 3s\nuntil replied within 5s\n")
        terminal.run("lightcone-cli run a.scenario")

    def test_the_guides_patterns_draw_an_arrow_in_its_log(self):
        terminal = self.enterContext(Terminal(BIN, 0))
        terminal.write("a.log", GUIDES["logs"].split("```\n")[1])
        terminal.write("a.mapping", terminal.run("lightcone-cli import --propose a.log")
                       + "".join(re.findall(r"^match .*\n", GUIDES["logs"], re.M)))
        self.assertIn('"deliver"', terminal.run(
            "lightcone-cli show a.log --mapping a.mapping --json"))

    def test_the_tunnel_leads_to_each_port_of_the_three_machines(self):
        def addresses(name):
            return re.findall(r'"(\S+:\d+)"', terminal.run(f"cat cluster/operator/{name}.toml"))

        terminal = self.enterContext(Terminal(BIN, 0))
        terminal.run(re.search(r"`(lightcone-node init .*?)`", GUIDES["real-nodes"])[1])
        terminal.run(re.search(r"^sed .*\n.*", GUIDES["watching"], re.M)[0])
        self.assertEqual(list(map(":".join, zip(addresses("tunnel"), addresses("cluster")))),
                         re.findall(r"-L (\S+)", GUIDES["watching"]))
        self.assertEqual(len(set(addresses("tunnel"))), 6)

    def test_the_sample_mapping_draws_an_arrow(self):
        terminal = self.enterContext(Terminal(BIN, 0))
        terminal.write("a.mapping", PAGES[MANUAL / "reference/mapping.md"].split("```\n")[1])
        terminal.write("a.log", "12:00:01.250 n1 INFO sent Vote to n2, term 3\n"
                                "12:00:01.251 n2 INFO got Vote from n1\n")
        self.assertIn("n1 -> n2", terminal.run(
            "lightcone-cli show a.log --mapping a.mapping --where 'msg.term == 3'"))


unittest.main(argv=sys.argv[:1] + sys.argv[2:])
