"""How many compilers fit into the free memory of a made-up machine."""

import os
import pathlib
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
GB = 10**9
VERSION_2 = "30 24 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate"


class Compilers(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, *lines):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text("".join(f"{line}\n" for line in lines))

    def machine(self, gigabytes, groups=(), mounts=()):
        self.write("proc/meminfo", "MemTotal:       60000000 kB", "MemFree:          1000 kB",
                   f"MemAvailable:   {int(gigabytes * GB) // 1024 + 1} kB")
        self.write("proc/self/cgroup", *groups)
        self.write("proc/self/mountinfo", *mounts)

    def ask(self, threads, *options):
        environment = {"PATH": os.environ["PATH"], "OMP_NUM_THREADS": str(threads)}  # for nproc
        return subprocess.run([ROOT / "installer/compilers", *options, self.root], env=environment,
                              capture_output=True, text=True)

    def has_large_heap(self, threads):
        return self.ask(threads, "--large-heap").returncode == 0

    def count(self, threads=16):
        done = self.ask(threads)
        self.remark = done.stderr
        return int(done.stdout)

    def test_each_thread_has_one_where_memory_is_plenty(self):
        self.machine(22)
        self.assertEqual((self.count(threads=2), self.remark), (2, ""))

    def test_free_memory_bounds_them(self):
        for gigabytes, count in (3.9, 1), (7.2, 1), (7.3, 2), (11, 3), (54.9, 16):
            self.machine(gigabytes)
            self.assertEqual(self.count(), count, gigabytes)
        self.machine(11)
        self.count()
        self.assertEqual(self.remark, "compilers: 11.0 GB of memory are free, "
                                      "so the build uses 3 of 16 threads\n")

    def test_one_is_tried_where_none_fits(self):
        self.machine(0.3)
        self.assertEqual(self.count(), 1)
        self.assertIn("0.3 GB of memory are free, but the build may need 3.9 GB", self.remark)

    def test_a_large_heap_makes_a_compiler_larger(self):
        self.machine(11)
        self.assertEqual((self.has_large_heap(16), self.count(16)), (False, 3))
        self.assertEqual((self.has_large_heap(8), self.count(8)), (True, 2))

    def test_the_heap_follows_the_limits_and_not_what_is_free(self):
        self.machine(1, ["0::/"], [VERSION_2])
        self.assertTrue(self.has_large_heap(2))
        self.write("sys/fs/cgroup/memory.max", 3 * GB)
        self.assertFalse(self.has_large_heap(2))

    def test_unknown_memory_bounds_nothing(self):
        self.assertEqual((self.count(), self.remark), (16, ""))

    def test_the_tightest_group_counts_and_its_cached_files_are_free(self):
        self.machine(60, ["0::/user.slice/a b.scope"], [VERSION_2])
        self.write("sys/fs/cgroup/user.slice/a b.scope/memory.max", "max")
        self.assertEqual(self.count(), 16)
        self.write("sys/fs/cgroup/user.slice/memory.max", 16 * GB)
        self.write("sys/fs/cgroup/user.slice/memory.stat", f"anon {3 * GB}", f"file {9 * GB}",
                   f"shmem {2 * GB}", f"anon_thp {GB}")
        self.assertEqual(self.count(), 3)
        self.write("sys/fs/cgroup/user.slice/a b.scope/memory.high", 8 * GB)
        self.assertEqual(self.count(), 2)

    def test_a_group_above_its_limit_leaves_nothing(self):
        self.machine(60, ["0::/"], [VERSION_2])
        self.write("sys/fs/cgroup/memory.high", 4 * GB)
        self.write("sys/fs/cgroup/memory.stat", f"anon {5 * GB}")
        self.assertEqual(self.count(), 1)
        self.assertIn(" 0.0 GB ", self.remark)

    def test_a_container_of_version_1_sees_only_its_own_part(self):
        self.machine(60, ["5:cpu,cpuacct:/other", "4:memory:/docker/1/job", "0::/"],
                     ["8 7 0:3 /other /groups/cpu rw - cgroup cgroup rw,cpu,cpuacct",
                      "9 7 0:4 /docker/1 /groups/memory rw - cgroup cgroup rw,memory"])
        for no_limit in 9223372036854771712, 18446744073709551615:
            self.write("groups/memory/memory.limit_in_bytes", no_limit)
            self.assertEqual(self.count(), 16)
        self.write("groups/memory/memory.stat", f"hierarchical_memory_limit {18 * GB}",
                   f"shmem {2 * GB}", f"total_rss {GB}", f"total_shmem {2 * GB}")
        self.assertEqual(self.count(), 4)
        self.write("groups/memory/job/memory.limit_in_bytes", 8 * GB)
        self.assertEqual(self.count(), 2)


unittest.main()
