# shellcheck shell=bash
# The functions with which checks state what they expect, on the host and inside a machine.
# They also use `eventually` of Harness/wait.sh, whose default limit suits an emulated processor on a busy host.
# shellcheck disable=SC2034 # That function reads it.
POLL_SECONDS=2

not() { ! "$@"; }
prints() {
    local output
    output=$("${@:2}") || true
    [ "$output" = "$1" ] || { echo "expected '$1', got '$output'"; return 1; }
}
