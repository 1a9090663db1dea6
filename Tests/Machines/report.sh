# shellcheck shell=bash
# The counting of checks. The caller defines MACHINES, and `describe`, whose output is added to the log of a failure.
passed=0 failed=0

# Usage: check DESCRIPTION COMMAND...
check() {
    local began=$SECONDS log=$MACHINES/$((passed + failed + 1)).log
    if "${@:2}" > "$log" 2>&1 < /dev/null; then
        passed=$((passed + 1))
        echo "ok      $1 ($((SECONDS - began)) s)"
        return
    fi
    failed=$((failed + 1))
    echo "FAILED  $1 ($((SECONDS - began)) s): $log"
    tail -n 8 "$log" | sed 's/^/        /'
    describe >> "$log" 2>&1 < /dev/null || true
}

# A check without which the later ones would only wait for their deadlines.
require() {
    local before=$failed
    check "$@"
    [ $failed = $before ] || finish
}

finish() {
    echo "$passed passed, $failed failed"
    exit $((failed > 0))
}
