"""A command at a terminal, where a person answers yes to its questions."""
import contextlib
import os
import pty
import signal
import subprocess
import threading


class Terminal:
    def __init__(self, words, environment):
        self.output = ""
        # The command is killed as soon as it has printed this text.
        self.last_words = None
        own, theirs = pty.openpty()
        self.process = subprocess.Popen(
            words, stdin=theirs, stdout=theirs, stderr=theirs, env=environment, start_new_session=True,
        )
        os.close(theirs)
        self.reader = threading.Thread(target=self._converse, args=[own], daemon=True)
        self.reader.start()

    def _converse(self, descriptor):
        # A read fails once the command has closed its end.
        with open(descriptor, "r+b", buffering=0) as terminal, contextlib.suppress(OSError):
            while text := terminal.read(4096):
                self.output += text.decode(errors="replace").replace("\r", "")
                if self.last_words and self.last_words in self.output:
                    self._signal()
                if self.output.endswith("[y/N]: "):
                    terminal.write(b"y\n")

    @property
    def is_running(self):
        return self.process.poll() is None

    @property
    def has_succeeded(self):
        return self.process.poll() == 0

    @property
    def is_confirmed(self):
        """True if the command has succeeded, or has been answered yes."""
        return self.has_succeeded or "[y/N]: " in self.output

    @property
    def was_refused(self):
        """True if the command has failed, and says that it has changed nothing."""
        return not self.has_succeeded and "nothing was changed" in self.output.lower()

    def wait(self, seconds):
        """Returns true if the command has ended in time."""
        try:
            self.process.wait(seconds)
        except subprocess.TimeoutExpired:
            return False
        self.reader.join(1)
        return True

    def kill(self):
        """Ends the command, but no node that it has started, since that has a session of its own."""
        self._signal()
        self.wait(5)

    def _signal(self):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
