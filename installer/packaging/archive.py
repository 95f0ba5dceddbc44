#!/usr/bin/env python3
"""Packs a build folder with its libraries, Qt and the fonts: archive.py BUILD"""

from pathlib import Path
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile

# Every Linux has these. The host's libpq must find the OpenSSL and the zlib that it was built for.
OF_THE_HOST = re.compile(r"lib(c|m|dl|rt|pthread|resolv|gcc_s|ssl|crypto|z)\.so|ld-linux")

# The host's come first, and ours serve only a host that has none. The first three read the host's
# configuration of fonts. Its graphics driver does not load beside an older libwayland, and without
# that driver Qt draws no title bars.
FALLBACKS = re.compile(r"lib(fontconfig|freetype|expat|wayland-(client|cursor|egl))\.so")
HOST_FOLDERS = [f"/usr/lib/{platform.machine()}-linux-gnu", "/usr/lib64"]

# These come with the compiler, which need not be a Debian package.
OF_GCC = re.compile(r"lib(stdc\+\+|gomp|atomic)\.so")

PLUGINS = Path(__file__).resolve().with_name("qt-plugins")
FONTS = {
    "fonts-inter": r"/Inter-(Regular|Italic|Medium|SemiBold|Bold)\.",
    "fonts-jetbrains-mono": r"/JetBrainsMono-(Regular|Medium|SemiBold|Bold)\.ttf",
    "fonts-noto-cjk": r"/NotoSansCJK-Regular\.",
}
NOTICE = """Lightcone {version}

Start bin/lightcone. The command line is bin/lightcone-cli, and a real node bin/lightcone-node.
They need Linux with glibc {glibc} or later, zlib and OpenSSL 3. The folder can be moved.
The manual begins at share/lightcone/manual/start.md.

Lightcone is under the GPL, version 3 or later; see LICENSE. The libraries and fonts come from
{system} and from GCC. The folder licences has their terms, and sources.txt there their sources.
"""


def output(*command: str | Path) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True,
                          env=os.environ | {"LC_ALL": "C"}).stdout


class Archive:
    def __init__(self, root: Path) -> None:
        self.root = root
        self.libraries = root / "lib/lightcone"
        self.taken: list[Path] = []

    def take(self, source: Path, folder: Path) -> None:
        folder.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, folder)
        self.taken.append(source.resolve())

    def binaries(self) -> list[Path]:
        files = [*self.root.glob("bin/lightcone*"), *self.libraries.rglob("*.so*")]
        return [each for each in files if not each.is_symlink()]

    def add_plugins(self, folder: Path) -> None:
        for pattern, package in re.findall(r"^(\w\S+) +\w+ +(.+)$", PLUGINS.read_text(), re.M):
            files = sorted(folder.glob(pattern))
            if not files:
                sys.exit(f"package: expected {pattern} in {folder}, from the package {package}")
            for file in files:
                self.take(file, self.libraries / "plugins" / file.parent.name)

    def add_qt(self) -> None:
        qt = dict(line.split(":", 1) for line in output("qmake6", "-query").splitlines())
        self.add_plugins(Path(qt["QT_INSTALL_PLUGINS"]))
        self.take(Path(qt["QT_INSTALL_TRANSLATIONS"], "qtbase_zh_CN.qm"),
                  self.libraries / "translations")
        (self.root / "bin/qt.conf").write_text("[Paths]\nPrefix = ../lib/lightcone\n")

    def add_fonts(self) -> None:
        for package, pattern in FONTS.items():
            files = [f for f in output("dpkg", "-L", package).splitlines() if re.search(pattern, f)]
            if not files:
                sys.exit(f"package: expected fonts like {pattern} in {package}")
            for file in files:
                self.take(Path(file), self.root / "share/lightcone/fonts")

    def add_libraries(self) -> None:
        for path in sorted(set(re.findall(r"=> (/.*) \(0x", output("ldd", *self.binaries())))):
            name = Path(path).name
            if not OF_THE_HOST.match(name) and not (self.libraries / name).exists():
                folder = "fallback" if FALLBACKS.match(name) else ""
                self.take(Path(path), self.libraries / folder)

    def set_run_paths(self) -> None:
        """Each file needs its own. Child programs would inherit LD_LIBRARY_PATH."""
        for file in self.binaries():
            ours = "$ORIGIN/" + os.path.relpath(self.libraries, file.parent)
            output("patchelf", "--set-rpath", ":".join([ours, *HOST_FOLDERS, ours + "/fallback"]),
                   file)

    def add_licences(self) -> None:
        folder = self.root / "licences"
        shutil.copytree("/usr/share/common-licenses", folder / "common-licenses")
        shutil.copy("/usr/share/doc/libstdc++6/copyright", folder / "gcc.txt")
        packaged = [each for each in self.taken if not OF_GCC.match(each.name)]
        # A package may list its file with or without /usr.
        owners = output("dpkg", "-S", *("*" + str(f).removeprefix("/usr") for f in packaged))
        packages = sorted(set(re.findall(r"^([a-z0-9.+-]+):", owners, re.M)))
        for package in packages:
            shutil.copy(f"/usr/share/doc/{package}/copyright", folder / f"{package}.txt")
        gcc = "libstdc++, libgomp, libatomic: gcc " + output("g++", "-dumpfullversion")
        (folder / "sources.txt").write_text(gcc + output(
            "dpkg-query", "-Wf", "${Package}: ${source:Package} ${source:Version}\n", *packages))
        shutil.copy(Path(__file__).resolve().parents[2] / "LICENSE", self.root)

    def oldest_glibc(self) -> str:
        files = [each for each in self.binaries() if each.parent.name != "fallback"]
        needed = re.findall(r"GLIBC_2\.(\d+)", output("objdump", "-p", *files))
        return f"2.{max(map(int, needed))}"


def main(build: Path) -> None:
    os.umask(0o022)
    version = output(build / "bin/lightcone-cli", "--version").split()[1]
    name = f"lightcone-{version}-linux-{platform.machine()}"
    with tempfile.TemporaryDirectory() as work:
        archive = Archive(Path(work, name))
        output("cmake", "--install", build, "--prefix", archive.root, "--component", "programs",
               "--strip")
        archive.add_qt()
        archive.add_fonts()
        archive.add_libraries()
        archive.set_run_paths()
        archive.add_licences()
        glibc = archive.oldest_glibc()
        (archive.root / "README.txt").write_text(NOTICE.format(
            version=version, glibc=glibc, system=platform.freedesktop_os_release()["PRETTY_NAME"]))
        file = build / "packages" / f"{name}.tar.gz"
        file.parent.mkdir(exist_ok=True)
        output("tar", "--owner=0", "--group=0", "-czf", file, "-C", work, name)
    print(f"package: {file}, for glibc {glibc} or later")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
