# shellcheck shell=bash
# The wait of all shell scripts in Tests. waiting.py is its twin for Python.

# eventually COMMAND: repeats a command until it succeeds, for at most $PATIENCE seconds. The pause grows from 0.1 to
# 0.5 seconds, unless $POLL_SECONDS sets it. `set -e` does not hold in the command, so join its parts by &&.
eventually() {
    local deadline=$((SECONDS + ${PATIENCE:-300})) tries=0
    until "$@"; do
        [ $SECONDS -lt $deadline ] || { echo "timed out: $*"; return 1; }
        sleep "${POLL_SECONDS:-0.$((++tries < 8 ? tries / 2 + 1 : 5))}"
    done
}

# until_true COMMAND: the same without the command's output, which goes to the file $TRIES_LOG if that is set.
until_true() { eventually "$@" > "${TRIES_LOG:-/dev/null}" 2>&1 || timed_out "$@"; }

# timed_out COMMAND: a script replaces this function if it has more to show, or if it must end here.
timed_out() { echo "timed out: $*"; return 1; }
