"""What a plain `cmake -B build` plans. Nothing is compiled."""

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

    def test_optimises_the_hot_code_of_real_nodes_in_full(self):
        hot = re.compile("engine/(describe|kv|node|cluster/(host|storage|transport|wire))/"
                         r"|engine/protocols/\w+/protocol\.cpp")
        levels = {re.findall(r" -O\w", unit["command"])[-1] for unit in self.units
                  if "/tests/CMakeFiles/" not in unit["file"] and "/Unity/" in unit["file"]
                  and hot.search(pathlib.Path(unit["file"]).read_text())}
        self.assertEqual(levels, {" -O2"})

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
