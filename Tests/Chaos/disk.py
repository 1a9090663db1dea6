"""A machine's disk: ext4 on a loop device, which can lose unsynced data, fill up and hang."""
import contextlib
import errno
import fcntl
import os
import pathlib
import struct

from system import run
from waiting import until

# These are from linux/fs.h and linux/ext4.h.
FIFREEZE, FITHAW, EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH = 0xC0045877, 0xC0045878, 0x8004587D, 2
# Without the first two, ext4 would save a program that has skipped an fsync, after a rename or within five seconds.
OPTIONS = "noauto_da_alloc,commit=600,noatime,noinit_itable"


def control(directory, request, argument=0):
    descriptor = os.open(directory, os.O_RDONLY)
    try:
        fcntl.ioctl(descriptor, request, struct.pack("I", argument))
    finally:
        os.close(descriptor)


def thaw(directory):
    # The call fails if the file system is not frozen.
    with contextlib.suppress(OSError):
        control(directory, FITHAW)


class Disk:
    """The disk is mounted at `root` while its machine is on, and `root / "files"` is what the machine sees."""

    def __init__(self, root, gibibytes):
        self.root = root
        self.bytes = gibibytes << 30
        self.files = root / "files"
        self.image = root.with_suffix(".img")
        self.device = None
        self.is_full = self.is_hung = False
        root.mkdir(parents=True)
        self.erase()

    def erase(self):
        with self.image.open("wb") as file:
            file.truncate(self.bytes)
        run("mkfs.ext4", "-q", "-m", 0, "-J", "size=8", "-E", "lazy_itable_init,lazy_journal_init", self.image)
        self.is_full = False

    def attach(self):
        # The kernel releases a loop device that mount has set up with the last mount, even if this tool is killed.
        run("mount", "-o", f"loop,{OPTIONS}", self.image, self.root)
        self.device = run("findmnt", "-no", "SOURCE", self.root).strip()
        if not self.files.exists():
            self.files.mkdir(mode=0o755)
            self.sync()

    def sync(self):
        run("sync", "--file-system", self.root)

    def cut_power(self):
        """From now on nothing reaches the device, not even the journal."""
        control(self.root, EXT4_IOC_SHUTDOWN, EXT4_GOING_FLAGS_NOLOGFLUSH)
        self.resume()

    def detach(self):
        # This number changes with the device's file. The file's name would not do, since other sequences use it too.
        sequence = pathlib.Path(f"/sys/block/{os.path.basename(self.device)}/diskseq")
        attached = sequence.read_text()
        run("umount", "--lazy", self.root)
        # Another mount of the same device would find the old page cache, with all that was not synced.
        until(lambda: sequence.read_text() != attached, f"{self.device} to be released", 60)
        self.device = None

    def hang(self):
        control(self.root, FIFREEZE)
        self.is_hung = True

    def resume(self):
        thaw(self.root)
        self.is_hung = False

    def fill(self):
        with (self.root / "ballast").open("ab") as file:
            size = self.bytes
            while size >= 4096:
                try:
                    os.posix_fallocate(file.fileno(), os.fstat(file.fileno()).st_size, size)
                except OSError as error:
                    if error.errno != errno.ENOSPC:
                        raise
                    size //= 2
            os.fsync(file.fileno())
        self.is_full = True

    def free(self):
        (self.root / "ballast").unlink()
        self.sync()
        self.is_full = False
