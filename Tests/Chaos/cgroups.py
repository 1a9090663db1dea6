"""The cgroups of the machines. Namespaces do not separate them, so each machine gets a subtree as its root."""
import os
import pathlib

from waiting import until


def hierarchies():
    """For each mounted hierarchy, its mount point and the directory in which new cgroups are made."""
    own = [line.split(":", 2)[1:] for line in pathlib.Path("/proc/self/cgroup").read_text().splitlines()]
    for line in pathlib.Path("/proc/self/mounts").read_text().splitlines():
        _, target, kind, options = line.split()[:4]
        if kind == "cgroup2" and target.startswith("/sys/fs/cgroup"):
            # In this version, a cgroup that has processes cannot hand its controllers on.
            yield target, pathlib.Path(target)
        elif kind == "cgroup":
            path = next(path for names, path in own if names.split(",")[0] in options.split(","))
            yield target, pathlib.Path(target + path if os.path.isdir(target + path) else target)


class Cgroup:
    """A cgroup of one name in all hierarchies."""

    def __init__(self, name):
        self.name = name
        self.directories = {target: parent / name for target, parent in hierarchies()}

    def make(self):
        for directory in self.directories.values():
            if directory.parent.name.startswith("martlet-chaos-") and (directory.parent / "cgroup.type").exists():
                names = (directory.parent / "cgroup.controllers").read_text().split()
                (directory.parent / "cgroup.subtree_control").write_text(" ".join(f"+{name}" for name in names))
            directory.mkdir()
            # A new cpuset of version 1 has no processors and no memory.
            if (directory / "tasks").exists() and (directory / "cpuset.cpus").exists():
                for file in ["cpuset.cpus", "cpuset.mems"]:
                    (directory / file).write_text((directory.parent / file).read_text())

    def launcher(self):
        """The words that run a command in this cgroup."""
        moves = "".join(f"echo 0 > '{directory}/cgroup.procs' && " for directory in self.directories.values())
        return ["sh", "-c", f'{moves} exec "$@"', "sh"]

    def remove(self):
        def try_to_remove():
            try:
                for directory in self.directories.values():
                    for path, _, _ in os.walk(directory, topdown=False):
                        os.rmdir(path)
            except OSError:
                return False
            return True

        until(try_to_remove, f"the cgroup {self.name} to become empty", 60)
