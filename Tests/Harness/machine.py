"""The machines on which transcripts run: sets of namespaces for network, mounts, processes, IPC and host name."""
import contextlib
import itertools
import os
import pathlib
import re
import secrets
import select
import subprocess
import time

from transcript import Answer
from waiting import PATIENCE_SECONDS

HARNESS = pathlib.Path(__file__).resolve().parent
KIT = HARNESS / "namespaces.sh"
# This limit only ends a test that fails, so it is far longer than a slow machine needs.
COMMAND_SECONDS = 1500
# On a busy machine kubectl may notice that its WebSocket was closed, and logs that.
NOISE = re.compile(r"^E\d{4} .*websocket: close sent.*\n", re.MULTILINE)


class MachineError(Exception):
    """A command has not ended, or the harness could not prepare or clean a machine."""


class Shell:
    """A bash that runs one command after the other, and keeps its variables, functions and jobs in between."""

    def __init__(self, launcher, directory, variables):
        self.directory = directory
        self.process = subprocess.Popen(
            [*launcher, "bash", HARNESS / "shell.sh"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, bufsize=0, start_new_session=True,
            env={**os.environ, "D": str(directory), "PATIENCE": str(PATIENCE_SECONDS), **variables},
        )

    def run(self, command):
        # Each command gets a new file, so that its background jobs cannot write into a later answer.
        file = pathlib.Path(f"{self.directory}.harness/output")
        file.unlink(missing_ok=True)
        with file.open("w+b") as output:
            with contextlib.suppress(BrokenPipeError):
                self.process.stdin.write(command.encode() + b"\0")
            status = self.await_status()
            text = NOISE.sub("", output.read().decode(errors="backslashreplace")).replace(str(self.directory), "$D")
        if status is None:
            raise MachineError(f"the shell exited, or the command took more than {COMMAND_SECONDS} seconds\n{text}")
        return Answer.of(text, status)

    def await_status(self):
        for _ in range(COMMAND_SECONDS):
            if select.select([self.process.stdout], [], [], 1)[0]:
                line = self.process.stdout.readline()
                return int(line) if line else None
            if self.process.poll() is not None:
                break
        return None

    def require(self, command):
        answer = self.run(command)
        if answer.status:
            raise MachineError("\n".join([f"$ {command}", *answer.text]))

    def play(self, step):
        """Runs the command of a step, again and again if it is a wait, and returns the last answer."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        for tries in itertools.count(1):
            start = time.monotonic()
            seen = self.run("\n".join(step.command))
            if step.answer.admits(seen) or not step.is_repeated or start > deadline:
                return seen
            # A costly command is repeated seldom, since it takes processor time from what it waits for.
            time.sleep(min(1, 0.05 * tries + 2 * (time.monotonic() - start)))

    def kill(self):
        """Ends the shell with its background jobs. Daemons have left its session, and stay."""
        # The launcher must outlive the shell to reap it, or the zombie would keep the PID namespace from ending.
        if self.process.poll() is None:
            subprocess.run(["pkill", "-KILL", "--parent", str(self.process.pid)], check=False)
        self.process.wait()
        subprocess.run(["pkill", "-KILL", "--session", str(self.process.pid)], check=False)


class Machine:
    """All that a test makes in the namespaces goes with them. `remove_machine` in machine.sh takes care of the rest."""

    def __init__(self):
        self.directory = pathlib.Path(f"/tmp/martlet-test-{secrets.token_hex(4)}")
        self.has_cluster = False
        pathlib.Path(f"{self.directory}.harness").mkdir()
        self.init = Shell([KIT, "boot_machine"], self.directory, {})
        self.init.require(f". '{HARNESS}/machine.sh' && prepare_machine")
        self.pid = int(subprocess.check_output(["pgrep", "--parent", str(self.init.process.pid)]))

    @contextlib.contextmanager
    def shell(self, variables):
        shell = Shell([KIT, "enter_machine", str(self.pid)], self.directory, variables)
        try:
            yield shell
        finally:
            shell.kill()

    def processor_seconds(self):
        """The time used by the machine's processes, and by their children that have ended."""
        ticks = 0
        for process in pathlib.Path(f"/proc/{self.pid}/root/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                ticks += sum(map(int, (process / "stat").read_bytes().rpartition(b")")[2].split()[11:15]))
        return ticks / os.sysconf("SC_CLK_TCK")

    def remove(self):
        self.init.process.stdin.close()
        try:
            self.init.process.wait(COMMAND_SECONDS)
        except subprocess.TimeoutExpired:
            self.init.kill()
