"""A machine of namespaces, on which Martlet has its default paths, so that its advice can be followed verbatim."""
import contextlib
import enum
import json
import os
import pathlib
import signal
import struct
import subprocess

import network
import registry
from cgroups import Cgroup
from disk import Disk
from system import KIT, WORLD, HarnessError, processes, run, send
from terminal import Terminal
from waiting import wait_for

HERE = pathlib.Path(__file__).parent
DATA = "/var/lib/martlet"
VOLUMES = f"{DATA}/volumes"
OWN_DISK_PATHS = {"store": f"{DATA}/store", "data": DATA}
PATH = "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
HUNG_PROVIDER = {"kind": "CredentialProviderConfig", "providers": [{
    "name": "sleep", "args": ["1000"], "matchImages": ["hung.test"], "defaultCacheDuration": "1h",
    "apiVersion": "credentialprovider.kubelet.k8s.io/v1",
}]}


class Mount(enum.Enum):
    """The state of a machine's second disk."""
    MOUNTED = enum.auto()
    # The node's data are not lost, but lie on the disk, which is not mounted.
    AWAITED = enum.auto()
    # A restore or a join has set the node up while the disk was away.
    GIVEN_UP = enum.auto()


class Machine:
    def __init__(self, name, *, is_control_plane, own_disk, cgroup, configuration, has_own_clock, gibibytes=1):
        self.name = name
        self.number = int(name.removeprefix("node-"))
        self.address = network.address_of(self.number)
        self.is_control_plane = is_control_plane
        self.directory = WORLD / name
        self.system_disk = Disk(self.directory / "system", gibibytes)
        self.own_disk_path = OWN_DISK_PATHS.get(own_disk)
        self.own_disk = self.own_disk_path and Disk(self.directory / "own", gibibytes)
        self.cgroup = Cgroup(f"{cgroup}/{name}")
        # With cgroup v2, the machine's root cannot have processes if its controllers are to be used.
        self.process_cgroup = Cgroup(f"{cgroup}/{name}/init")
        self.configuration = configuration
        self.variables = {"PATH": PATH, "HOME": "/root", "LC_ALL": "C.UTF-8"}
        self.holder = self.pid = None
        # The last `martlet up`, which may wait for other machines.
        self.start = None
        self.is_paused = self.is_partitioned = self.is_lost = False
        self.mount = Mount.MOUNTED
        # True while the machine's service would be enabled: from `up`, `init` or `join` until `leave`.
        self.is_member = False
        self.clock_offset = 0
        (self.directory / "local/bin").mkdir(parents=True)
        for version in ["former", "current"]:
            (self.directory / "local" / version).mkdir()
            run("mount", "--bind", WORLD / version, self.directory / "local" / version)
        if (WORLD / "kubectl").exists():
            (self.directory / "local/bin/kubectl").touch()
            run("mount", "--bind", WORLD / "kubectl", self.directory / "local/bin/kubectl")
        self.install("former")
        (self.directory / "local/clock").write_bytes(bytes(8))
        if has_own_clock:
            run("clang", "-shared", "-fPIC", "-O1", "-o", self.directory / "local/clock.so", HERE / "clock.c")
            self.variables["LD_PRELOAD"] = "/usr/local/clock.so"

    def __str__(self):
        return self.name

    @property
    def disks(self):
        return [disk for disk in [self.system_disk, self.own_disk] if disk]

    @property
    def is_on(self):
        return self.holder is not None

    @property
    def is_awake(self):
        return self.is_on and not self.is_paused

    @property
    def is_starting(self):
        return bool(self.start and self.start.is_running)

    @property
    def lacks_own_disk(self):
        return self.mount != Mount.MOUNTED

    @property
    def has_node(self):
        return self.file(f"{DATA}/pki").exists()

    def disk_of(self, path):
        is_own = self.own_disk and not self.lacks_own_disk and pathlib.Path(path).is_relative_to(self.own_disk_path)
        return self.own_disk if is_own else self.system_disk

    def file(self, path):
        """The path by which this process reaches a file of the running machine."""
        return pathlib.Path(f"/proc/{self.pid}/root{path}")

    def remove_setting(self, name):
        """Takes a section out of the configuration file of the running machine, durably."""
        settings = json.loads(self.configuration)
        del settings[name]
        self.configuration = json.dumps(settings)
        with self.file("/etc/martlet/config.yaml").open("w") as file:
            file.write(self.configuration)
            file.flush()
            os.fsync(file.fileno())

    def link_of(self, command):
        return self.directory / "local/bin" / command

    def install(self, version):
        for name in ["martlet", "mctl"]:
            link = self.link_of(name)
            link.unlink(missing_ok=True)
            link.symlink_to(f"../{version}/{name}")

    def use_program(self, path):
        """Makes the command `martlet` another file of the machine."""
        self.link_of("martlet").unlink()
        self.link_of("martlet").symlink_to(path)

    def install_after_erasure(self):
        """The program that `use_program` has chosen is erased with the disks, so the operator installs one again."""
        if self.link_of("martlet").readlink().is_absolute():
            self.install("current")

    def set_clock(self, offset):
        with (self.directory / "local/clock").open("r+b") as file:
            file.write(struct.pack("q", offset))
        self.clock_offset = offset

    # Power

    def power_on(self):
        for disk in self.disks:
            disk.attach()
        if not (self.system_disk.files / "etc").exists():
            self._write_etc(self.system_disk.files / "etc")
        # An overlay that finds no room for its work directory is mounted read-only, which a real /etc would not be.
        is_full = self.system_disk.is_full
        if is_full:
            self.system_disk.free()
        self.cgroup.make()
        self.process_cgroup.make()
        roots = [word for pair in self.cgroup.directories.items() for word in pair]
        self.holder = subprocess.Popen(
            [*self.cgroup.launcher(), KIT, "boot_machine", "--cgroup", HERE / "boot.sh", self.name, self.directory, *roots],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, env={"PATH": PATH}, start_new_session=True,
        )
        with self.holder.stdout as output:
            if not output.readline():
                raise HarnessError(f"{self} did not boot")
        if is_full:
            self.system_disk.fill()
        self.pid = max(self.pids() - {self.holder.pid})
        for directory in self.process_cgroup.directories.values():
            for pid in [self.holder.pid, self.pid]:
                (directory / "cgroup.procs").write_text(str(pid))
        if self.own_disk and not self.lacks_own_disk:
            self.mount_own_disk()
        network.plug(self.name, self.number, self.pid)
        if self.is_member:
            self.start_martlet()

    def _write_etc(self, etc):
        # These are the upper files of an overlay. The directories hide what a cluster of the host keeps there.
        for name in ["martlet", "cni"]:
            (etc / name).mkdir(parents=True)
            os.setxattr(etc / name, "trusted.overlay.opaque", b"y")
        (etc / "hosts").write_text(f"127.0.0.1 localhost\n{self.address} {self}\n")
        (etc / "resolv.conf").write_text(f"nameserver {network.GATEWAY}\n")
        (etc / "martlet/config.yaml").write_text(self.configuration)
        (etc / "martlet/providers.json").write_text(json.dumps(HUNG_PROVIDER))
        (etc / "martlet/certs.d" / registry.NAME).mkdir(parents=True)
        (etc / "martlet/certs.d" / registry.NAME / "hosts.toml").write_text(f'server = "{registry.URL}"\n')
        self.system_disk.sync()

    def mount_own_disk(self):
        self.file(self.own_disk_path).mkdir(parents=True, exist_ok=True)
        script = 'mkdir /run/disk && mount "$0" /run/disk && mount --bind /run/disk/files "$1" && umount /run/disk'
        run(KIT, "enter_machine", self.pid, "sh", "-c", script, self.own_disk.device, self.own_disk_path)
        self.mount = Mount.MOUNTED

    def start_martlet(self, command="martlet up --detach"):
        self.start = self.terminal(command)

    def power_off(self, *, syncs):
        """Without `syncs` this is a power cut: no peer is told, and what was not synced is lost."""
        self.pause()
        network.unplug(self.name)
        for disk in self.disks:
            if syncs:
                disk.resume()
                disk.sync()
            disk.cut_power()
        if not wait_for(lambda: not self.signal(signal.SIGKILL), 60):
            stats, stacks = processes("stat"), processes("stack")
            left = "".join(f"\n{stats.get(pid, '')[:40]}\n{stacks.get(pid, '')}" for pid in self.pids())
            raise HarnessError(f"processes of {self} do not end:{left}")
        self.holder.wait()
        self.holder = self.pid = self.start = None
        self.is_paused = False
        self.cgroup.remove()
        for disk in self.disks:
            disk.detach()

    # Processes

    def pids(self):
        """The machine's processes, and those that wait for them outside of its PID namespace."""
        ended = {pid for pid, text in processes("stat").items() if text.rpartition(") ")[2].startswith("Z")}
        return {pid for pid, text in processes("cgroup").items() if f"/{self.cgroup.name}" in text} - ended

    def runs(self, *names):
        """True if the machine has a process of each name."""
        commands = processes("comm")
        return {commands.get(pid, "").strip() for pid in self.pids()} >= set(names)

    def threads(self, name):
        """The IDs of the machine's threads that have a name."""
        tasks = [task for pid in self.pids() for task in pathlib.Path(f"/proc/{pid}/task").glob("*")]
        found = []
        for task in tasks:
            # A thread may end meanwhile.
            with contextlib.suppress(OSError):
                found += [task.name] * ((task / "comm").read_text() == f"{name}\n")
        return found

    def signal(self, number):
        pids = self.pids()
        send(number, pids)
        return pids

    def pause(self):
        stopped = set()
        # A process may have started another one before it was stopped.
        while not (pids := self.signal(signal.SIGSTOP)) <= stopped:
            stopped |= pids
        self.is_paused = True

    def resume(self):
        # nsenter stops itself again when it finds its child stopped, so the children go first.
        names = processes("comm")
        send(signal.SIGCONT, sorted(self.pids(), key=lambda pid: names.get(pid) == "nsenter\n"))
        self.is_paused = False

    def set_partitioned(self, is_partitioned):
        if is_partitioned != self.is_partitioned:
            network.set_partitioned(self.name, is_partitioned)
        self.is_partitioned = is_partitioned

    def launcher(self, command):
        """The words that run a command in a root shell on the machine."""
        variables = [f"{name}={value}" for name, value in self.variables.items()]
        entering = [str(KIT), "enter_machine", str(self.pid), "--cgroup", "--wdns=/root"]
        return [*self.process_cgroup.launcher(), *entering, "env", *variables, "sh", "-c", command]

    def terminal(self, command):
        return Terminal(self.launcher(command), {"PATH": PATH})

    def holds_virtual_ip(self):
        return f" {network.VIRTUAL_IP}\n" in pathlib.Path(f"/proc/{self.pid}/net/fib_trie").read_text()
