"""Upgrades real nodes of each protocol one by one, and writes between the steps.

Each write must be acknowledged while the releases are mixed, and be readable at the end.
The programs of an earlier release are not in the repository, so ctest does not run this.

usage: rolling_upgrade.py OLD_BIN NEW_BIN [MODE…]
"""

import contextlib
import itertools
import pathlib
import signal
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "app" / "node"))
from older_disks_storm import MODES, Cluster, until  # noqa: E402


def upgrade(old, new, mode, reverse):
    with contextlib.ExitStack() as stack:
        cluster = Cluster(stack, old, mode)
        numbers = itertools.count(1)
        keys = []

        def write_some():
            until(lambda: cluster.cli("status").returncode == 0, "the cluster is healthy")
            for number in itertools.islice(numbers, 3):
                keys.append(f"key{number:03}")
                assert cluster.write(keys[-1], 30), f"{keys[-1]} was not acknowledged"

        cluster.start(cluster.names)
        write_some()
        cluster.programs = new
        for name in sorted(cluster.names, reverse=reverse):
            cluster.stop([name], signal.SIGTERM)
            cluster.start([name])
            write_some()
        lost = [key for key in keys if not cluster.is_readable(key)]
        assert not lost and not cluster.refused(), f"lost {lost}"
        return len(keys)


def main():
    old, new = (pathlib.Path(each).resolve() for each in sys.argv[1:3])
    for mode, reverse in itertools.product(sys.argv[3:] or MODES, [False, True]):
        order = "last" if reverse else "first"
        print(f"{mode}, from its {order} node: {upgrade(old, new, mode, reverse)} writes are kept",
              flush=True)


main()
