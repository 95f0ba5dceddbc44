"""That set-up and the archive follow the one list of Qt's plug-ins. Nothing is installed."""

import os
import pathlib
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "installer/packaging"))
import archive  # noqa: E402

ROWS = [line.split(maxsplit=2) for line in archive.PLUGINS.read_text().splitlines()
        if line and not line.startswith("#")]


class SetUp(unittest.TestCase):
    def wanted(self, *arguments, svg="6.4.2", svg_plugins="(none)", **desktop):
        """What it would install on a Debian that has nothing."""
        stand_ins = {"apt-get": "exit 9", "dpkg-query": "true",
                     "dpkg": '[ "$3 $4" != "<< 6.7" ] || [ "$2" = 6.4.2 ]',
                     "apt-cache": f'case $2 in qt6-svg-plugins) v="{svg_plugins}" ;;\n'
                                  f'libqt6svg6) v={svg} ;; *) v=9 ;; esac\n'
                                  'echo "  Candidate: $v"'}
        with tempfile.TemporaryDirectory() as folder:
            for name, script in stand_ins.items():
                pathlib.Path(folder, name).write_text(f"#!/bin/sh\n{script}\n")
                pathlib.Path(folder, name).chmod(0o755)
            done = subprocess.run([ROOT / "installer/setup", "--check", "--run", *arguments],
                                  env={"PATH": f"{folder}:{os.environ['PATH']}", **desktop},
                                  cwd=folder, capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stderr), (1, ""))
        return set(done.stdout.split())

    def test_takes_the_package_of_svg_plugins_where_there_is_one(self):
        old, new = self.wanted(), self.wanted(svg_plugins="6.8.2-3")
        self.assertEqual((old - new, new - old), ({"libqt6svg6"}, {"qt6-svg-plugins"}))

    def test_a_newer_library_does_not_stand_in_where_the_lists_are_not_read_yet(self):
        self.assertIn("qt6-svg-plugins", self.wanted(svg="6.8.2-3"))

    def test_takes_what_this_desktop_needs(self):
        plain = self.wanted()
        self.assertIn("qt6-qpa-plugins", plain)
        for variable, value, package in [("WAYLAND_DISPLAY", "wayland-0", "qt6-wayland"),
                                         ("XDG_SESSION_TYPE", "wayland", "qt6-wayland"),
                                         ("QT_IM_MODULE", "fcitx", "fcitx5-frontend-qt6"),
                                         ("XMODIFIERS", "@im=fcitx", "fcitx5-frontend-qt6")]:
            self.assertEqual(self.wanted(**{variable: value}) - plain, {package})

    def test_takes_all_for_the_archive(self):
        for option in "--package", "--ci":
            self.assertLessEqual({choices.split()[0] for _, _, choices in ROWS},
                                 self.wanted(option, svg_plugins="6.8.2-3"))

    def test_knows_each_kind_of_desktop_in_the_list(self):
        self.assertEqual({who for _, who, _ in ROWS}, {"all", "wayland", "fcitx"})


class Archive(unittest.TestCase):
    def setUp(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.qt = folder / "qt"
        self.archive = archive.Archive(folder / "archive")
        self.files = {files.replace("*", "-generic") for files, _, _ in ROWS}
        for file in *self.files, "platforms/libqvnc.so":
            (self.qt / file).parent.mkdir(parents=True, exist_ok=True)
            (self.qt / file).touch()

    def test_has_the_plugins_of_the_list_and_no_others(self):
        self.archive.add_plugins(self.qt)
        folder = self.archive.libraries / "plugins"
        self.assertEqual({str(f.relative_to(folder)) for f in folder.glob("*/*")}, self.files)

    def test_is_not_made_without_one_of_them(self):
        (self.qt / "wayland-graphics-integration-client/libqt-plugin-wayland-egl.so").unlink()
        with self.assertRaisesRegex(SystemExit, "wayland-egl.so in .*the package qt6-wayland$"):
            self.archive.add_plugins(self.qt)

    def test_prefers_the_libwayland_that_the_hosts_graphics_driver_was_built_for(self):
        for part in "client", "cursor", "egl":
            self.assertRegex(f"libwayland-{part}.so.0", archive.FALLBACKS)


unittest.main()
