"""The wait of the Python programs in Tests. wait.sh is its twin for the shell."""
import os
import time

# The time limit only ends a test that fails, so it is far longer than a slow machine needs.
PATIENCE_SECONDS = int(os.environ.get("PATIENCE", 120))


class WaitError(Exception):
    """A condition has not come true in time. Unlike TimeoutError, this is not caught as an OSError."""


def wait_for(condition, seconds):
    """Returns the first true answer of `condition`, or its last one if the time is up."""
    start = time.monotonic()
    while not (answer := condition()) and (waited := time.monotonic() - start) < seconds:
        time.sleep(min(0.5, 0.01 + waited / 5))
    return answer


def until(condition, subject, seconds=PATIENCE_SECONDS):
    """Returns the first true answer of `condition`, and raises WaitError if the time is up."""
    if not (answer := wait_for(condition, seconds)):
        raise WaitError(f"timed out waiting for {subject}")
    return answer
