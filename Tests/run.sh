#!/bin/bash
# Runs the tests that `make test` has built. Parts run side by side, each in a process and, for root, in namespaces of its
# own, because tests of the node count what is mounted, linked and running on their machine. Harness/report.py judges the
# run. The output of each part goes to a temporary directory, which is kept if the run fails.
# Usage: run.sh [--long] [--unit | PART...]
#   PART    a target, or a pattern for the start of test identifiers such as StoreTests.Auth; by default all targets
#   --unit  the targets that are quick and need no root
#   --long  with the tests and seeds that take minutes
# JOBS says how many parts run at a time, PROGRAMS where the build is, and LOGS a directory that keeps the output.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit
export PATH=$PATH:/usr/sbin:/sbin:/opt/swift/usr/bin PROGRAMS=${PROGRAMS:-.build/debug} time_limit=45m

# The targets that are not for --unit, longest first so that none is left alone at the end. The largest are split by the
# first letter of the suite.
slow=(
    'ClusterTests.[^H-Z]' 'ClusterTests.[H-L]' 'ClusterTests.M' 'ClusterTests.[N-Z]' APIServerTests NodeTests
    'StoreTests.[^M-Z]' 'StoreTests.[M-Z]' StoreSimulationTests
)
# shellcheck disable=SC2010 # The targets' names are identifiers.
mapfile -t unit < <(cd Tests && ls -d -- *Tests | grep -vxF "$(printf '%s\n' "${slow[@]%%.*}")")

[ "${1:-}" != --long ] || { export MARTLET_LONG_TESTS=1 time_limit=6h; shift; }
allowed=()
case ${1:-} in
    '') parts=("${slow[@]}" "${unit[@]}") ;;
    --unit) parts=("${unit[@]}") allowed=('needs root') ;;
    *) parts=("$@") ;;
esac

run_part() {
    local filter="^${1/./\\.}" files=$logs/${1//\//:} apart=() TIMEFORMAT='%R %U %S' LC_NUMERIC=C
    [[ $1 == *.* ]] || filter+='\.'
    [ "$(id -u)" != 0 ] || apart=(unshare --mount --net --pid --fork --mount-proc --kill-child)
    # The shell stays, as the first process of the namespace, to wait for those that lose their parent.
    { time {
        # shellcheck disable=SC2016 # The inner shell expands them.
        timeout --foreground --signal KILL "$time_limit" "${apart[@]}" bash -c '[ "$(id -u)" != 0 ] || ip link set lo up
            "$PROGRAMS/martletPackageTests.xctest" --testing-library swift-testing --no-parallel --filter "$1" \
                --event-stream-version 0 --event-stream-output-path "$2"
            exit $?' bash "$filter" "$files.events" < /dev/null > "$files.log" 2>&1
        echo $? >&2
    }; } 2> "$files.end"
    echo "finished $1"
}
export -f run_part

logs=${LOGS:-$(mktemp -d -t martlet-test-logs.XXXXXX)}
export logs
mkdir -p "$logs" && rm -f "$logs"/*.{log,events,end} || exit 1
echo "output goes to $logs"
# shellcheck disable=SC2016 # The inner shell expands it.
printf '%s\0' "${parts[@]}" | xargs -0 -n 1 -P "${JOBS:-$((2 * $(nproc)))}" bash -c 'run_part "$1"' bash
python3 Tests/Harness/report.py "$logs" "${allowed[@]}" || exit 1
[ -n "${LOGS:-}" ] || rm -rf "$logs"
