# shellcheck shell=bash
# The functions with which checks state what they expect, on the host and inside a machine.

# The deadline is for an emulated processor on a busy host. `set -e` does not hold in a condition: join its parts by &&.
eventually() {
    local end=$((SECONDS + ${PATIENCE:-300}))
    until "$@"; do
        [ $SECONDS -lt $end ] || { echo "gave up on: $*"; return 1; }
        sleep 2
    done
}
not() { ! "$@"; }
prints() {
    local output
    output=$("${@:2}") || true
    [ "$output" = "$1" ] || { echo "expected '$1', got '$output'"; return 1; }
}
