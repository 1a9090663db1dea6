"""The steps that go on while later ones begin."""
import threading

from waiting import wait_for


class Background:
    def __init__(self):
        # The threads of the steps that had not ended when the next one began.
        self.threads = []
        self.failure = None
        # The number of commands that steps have begun, without those that only prepare for one.
        self.commands = 0

    @property
    def is_busy(self):
        return any(thread.is_alive() for thread in self.threads)

    @property
    def has_caller(self):
        return threading.current_thread() is not threading.main_thread()

    def start(self, step, seconds):
        """Calls `step` in a thread. Returns once its command has run for so long, or has ended."""
        def work():
            try:
                step()
            except Exception as failure:
                self.failure = self.failure or failure

        thread, commands = threading.Thread(target=work, daemon=True), self.commands
        thread.start()
        while thread.is_alive() and self.commands == commands:
            thread.join(0.01)
        thread.join(seconds)
        self.threads.append(thread)

    def wait(self, seconds):
        """Returns true if all steps have ended in time. Raises what one of them has raised."""
        has_ended = wait_for(lambda: not self.is_busy, seconds)
        if self.failure:
            raise self.failure
        return has_ended
