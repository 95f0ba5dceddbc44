"""What a plain `cmake -B build` plans. Nothing is compiled."""

import collections
import json
import pathlib
import re
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]


def output_of(*command):
    return subprocess.check_output(command, cwd=ROOT, text=True)


class PlainBuild(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        output_of("cmake", "-B", cls.folder, "-G", "Ninja", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON")
        cls.units = cls.planned()

    @classmethod
    def planned(cls):
        return json.loads(pathlib.Path(cls.folder, "compile_commands.json").read_text())

    def test_is_the_build_of_the_release_preset(self):
        output_of("cmake", "--preset", "release", "-B", self.folder)
        self.assertEqual(self.planned(), self.units)
        self.assertLess(len(self.units), 200)

    def test_fewer_compilers_change_no_command(self):
        output_of("cmake", "-B", self.folder, "-DLIGHTCONE_COMPILERS=1")
        self.assertEqual(self.planned(), self.units)
        self.assertRegex(pathlib.Path(self.folder, "CMakeFiles/rules.ninja").read_text(),
                         r"pool compilers\s+depth = 1\n")
        plan = pathlib.Path(self.folder, "build.ninja").read_text()
        self.assertEqual(plan.count("pool = compilers"), plan.count(": CXX_COMPILER_"))

    def test_gives_the_debian_package_the_plugins_of_the_list(self):
        settings = pathlib.Path(self.folder, "CPackConfig.cmake").read_text()
        self.assertIn('_DEPENDS "qt6-qpa-plugins, qt6-svg-plugins | libqt6svg6 (<< 6.7), ',
                      settings)
        self.assertRegex(settings, "_RECOMMENDS .*, qt6-wayland, fcitx5-frontend-qt6, ")

    def product_units(self):
        """The library, the optimisation level and the sources of each unit of the engine."""
        for unit in self.units:
            if target := re.search(r"/engine/CMakeFiles/(\w+?)(_warm|_cold)?\.dir/Unity/",
                                   unit["file"]):
                text = pathlib.Path(unit["file"]).read_text()
                sources = re.findall(f'#include "{re.escape(str(ROOT))}/engine/(.*)"', text)
                yield target[1], re.findall(r" (-O\w)", unit["command"])[-1], sources

    def test_optimises_the_hot_code_of_real_nodes_in_full(self):
        hot = re.compile(r"(describe|kv|node|protocols)/"
                         r"|real/cluster/(host|storage|transport|wire)/")
        levels = {level for _, level, sources in self.product_units()
                  if any(map(hot.match, sources))}
        self.assertEqual(levels, {"-O2"})

    def test_splits_no_folder_across_libraries(self):
        parents = "(?:protocols|search|real/support|real)/"
        libraries = collections.defaultdict(set)
        for library, _, sources in self.product_units():
            for source in sources:
                libraries[re.match(rf"(?:{parents})?\w+", source)[0]].add(library)
        self.assertEqual(libraries["session"], {"lightcone_session"})
        self.assertEqual({folder for folder, names in libraries.items() if len(names) > 1}, set())

    def test_gives_a_folder_one_level_except_for_the_hot_loops(self):
        levels = collections.defaultdict(set)
        for _, level, sources in self.product_units():
            for source in sources:
                levels[source.rpartition("/")[0]].add(level)
        self.assertEqual({folder for folder, each in levels.items() if len(each) > 1},
                         {"trace", "render/timeline"})

    def test_the_window_waits_for_no_module(self):
        commands = output_of("ninja", "-C", self.folder, "-t", "commands", "lightcone")
        self.assertEqual(set(re.findall(r"-o lib/lightcone/liblightcone_(\w+)\.so", commands)),
                         {"engine", "simulation", "analysis", "session"})

    def test_optimises_all_code_of_packages_in_full(self):
        self.assertIn("-DLIGHTCONE_OPTIMISE_ALL=ON", (ROOT / "installer/package").read_text())
        with tempfile.TemporaryDirectory() as folder:
            output_of("cmake", "--preset", "release", "-B", folder, "-DLIGHTCONE_TESTS=OFF",
                      "-DLIGHTCONE_OPTIMISE_ALL=ON")
            commands = pathlib.Path(folder, "compile_commands.json").read_text()
        self.assertEqual(set(re.findall(r" -O\w", commands)), {" -O2"})

    def test_lets_no_source_of_a_program_wait_for_a_library(self):
        objects = [re.search(r" -o (\S+)", unit["command"])[1] for unit in self.units
                   if "/tests/CMakeFiles/" not in unit["file"]]
        commands = output_of("ninja", "-C", self.folder, "-t", "commands", *objects)
        self.assertEqual(re.findall(r"(?:-o|qc) (\S+\.(?:so|a)) ", commands), [])


unittest.main()
